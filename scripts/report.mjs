/** Reads what a run of tests left behind: a report of vitest, or totals that `scripts/check.mjs` wrote. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';

/**
 * How many passed and failed, and the failed ones by name, each with the first line of what it said and the seed of a
 * property. A report that was never written counts nothing: whoever ran the tests knows by their exit code that they failed.
 */
export function readReport(path) {
  let report;
  try {
    report = JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return { passed: 0, failed: 0, failures: [] };
  }
  return {
    passed: report.passed ?? report.numPassedTests,
    failed: report.failed ?? report.numFailedTests,
    failures: report.failures ?? (report.testResults ?? []).flatMap(failuresOfFile),
  };
}

function failuresOfFile({ name, status, message, assertionResults }) {
  const file = relative(process.cwd(), name);
  const failed = assertionResults.filter((test) => test.status === 'failed');
  // A file that could not be loaded has no tests.
  if (failed.length === 0 && status === 'failed') return [`${file}: ${gist(message)}`];
  return failed.map((test) => `${file} > ${test.fullName}: ${gist(test.failureMessages[0])}`);
}

/** The end of a log may be all that is kept of it, and a property cannot be replayed without its seed and path. */
function gist(text = '') {
  const [first, ...others] = text.split('\n');
  return [first, ...others.filter((line) => line.startsWith('{ seed: '))].join(' ');
}
