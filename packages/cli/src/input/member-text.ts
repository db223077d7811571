/** A member of a JSON object as it was written: a reviver of `JSON.parse` could tell, but is called for every value of the object. */

/** Returns the text of the last member `name` of `json`, which is a valid object; empty if it has none. */
export function memberText(json: string, name: string): string {
  const marks = /["{}[\]:]|,(?=\s*")/g;
  let found = '';
  let depth = 0;
  let lastString = '';
  /** Where the value of a member of that name has begun. */
  let start: number | undefined;
  for (let mark = marks.exec(json); mark !== null; mark = marks.exec(json)) {
    const { 0: sign, index } = mark;
    if (sign === '"') {
      marks.lastIndex = endOfString(json, index);
      lastString = json.slice(index, marks.lastIndex);
    } else if (sign === '{' || sign === '[') depth += 1;
    else if (sign === ':') {
      if (depth === 1 && JSON.parse(lastString) === name) start = index + 1;
    } else {
      if (depth === 1 && start !== undefined) [found, start] = [json.slice(start, index).trim(), undefined];
      if (sign !== ',') depth -= 1;
    }
  }
  return found;
}

/** Returns where the string that begins at `quote` is over. */
function endOfString(json: string, quote: number): number {
  let at = quote + 1;
  while (json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at + 1;
}
