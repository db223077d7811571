/**
 * Web pages that a proxy sends in place of a service, as during maintenance. The AWS SDK takes any 200 to a PUT for success.
 *
 * Invariants:
 * - What a service signs with a request id is no page, nor is an empty answer: some call all of theirs HTML.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { RequestHandler } from './trickling.ts';

/** Tells whether these are the headers of a page. */
export function isProxyPage(headers: IncomingHttpHeaders): boolean {
  const isHtml = headers['content-type']?.startsWith('text/html') === true;
  return isHtml && headers['content-length'] !== '0' && headers['x-amz-request-id'] === undefined;
}

/** Lets a request of `handler` fail, as one whose connection broke, if it gets a 200 with a page; unless that may be what it asks for. */
export function refuseProxyPages(
  handler: RequestHandler,
  mayWantPage: (request: Pick<IncomingMessage, 'method' | 'headers'>) => boolean = () => false,
): void {
  const handle = handler.handle.bind(handler);
  handler.handle = async (request, options) => {
    const answer = await handle(request, options);
    const body = answer.response.body as IncomingMessage;
    if (body.statusCode !== 200 || !isProxyPage(body.headers) || mayWantPage(request)) return answer;
    body.destroy();
    throw Object.assign(new Error('a web page came in place of the answer of the service'), {
      code: 'EPROTO',
    });
  };
}
