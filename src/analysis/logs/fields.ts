/** Reads values from JSON text without parsing it, because it is often cut off at either end. */

/** Copies a substring. JavaScript engines otherwise keep the whole chunk that it came from. */
export const detach = (text: string): string => ` ${text}`.slice(1);

/** Returns the index of the closing quote, or -1. */
export function quoteEnd(text: string, from: number): number {
  for (let at = text.indexOf('"', from); at >= 0; at = text.indexOf('"', at + 1)) {
    let slashes = 0;
    while (text[at - 1 - slashes] === '\\') slashes++;
    if (slashes % 2 === 0) return at;
  }
  return -1;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '' };

/** Resolves the escapes in the contents of a JSON or Go string. */
export function unescaped(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\(?:u[\da-fA-F]{4}|["\\/ntr])/g, (escape) =>
    escape.length > 2
      ? String.fromCharCode(Number.parseInt(escape.slice(2), 16))
      : (ESCAPES[escape.charAt(1)] ?? escape.charAt(1)),
  );
}

/** Returns the index at which a field's value starts, or -1. */
export function valueStart(fields: string, name: string): number {
  // Searching for the opening quote as well is much slower, because quotes are so frequent.
  for (let at = fields.indexOf(name); at >= 0; at = fields.indexOf(name, at + 1)) {
    let end = at + name.length;
    if (fields[at - 1] !== '"' || fields[end++] !== '"') continue;
    if (fields[end] === ' ') end++;
    if (fields[end++] === ':') return fields[end] === ' ' ? end + 1 : end;
  }
  return -1;
}

/** Returns a string field's value, or as much of it as remains if the line is cut off. */
export function partialField(fields: string, name: string): string | undefined {
  const from = valueStart(fields, name);
  if (from < 0 || fields[from] !== '"') return undefined;
  const end = quoteEnd(fields, from + 1);
  return unescaped(fields.slice(from + 1, end < 0 ? undefined : end));
}

function listAt(fields: string, from: number): string | undefined {
  const items: string[] = [];
  for (let at = from + 1; at < fields.length; at++) {
    if (fields[at] === ']') return items.join(',');
    if (fields[at] !== '"') continue;
    const end = quoteEnd(fields, at + 1);
    if (end < 0) break;
    items.push(unescaped(fields.slice(at + 1, end)));
    at = end;
  }
  return undefined;
}

/**
 * Returns a field's value as text, unless it is cut off. A list of strings is joined with commas,
 * as in etcd's flags.
 */
export function field(fields: string, name: string): string | undefined {
  const from = valueStart(fields, name);
  if (from < 0) return undefined;
  let value: string | undefined;
  if (fields[from] === '"') {
    const end = quoteEnd(fields, from + 1);
    value = end < 0 ? undefined : unescaped(fields.slice(from + 1, end));
  } else if (fields[from] === '[') value = listAt(fields, from);
  else value = /^[\w.+-]+/.exec(fields.slice(from, from + 40))?.[0];
  return value === undefined ? undefined : detach(value);
}

/** Rewrites the `name=value` pairs of logfmt or a bracketed log as zap fields. */
export function pairsToFields(text: string): string {
  const pairs: string[] = [];
  const names = /(?:^|[ [])([\w-]{1,60})=/g;
  for (let found = names.exec(text); found !== null; found = names.exec(text)) {
    const from = names.lastIndex;
    const isQuoted = text[from] === '"';
    const end = isQuoted ? quoteEnd(text, from + 1) + 1 : from + text.slice(from).search(/[ \]]|$/);
    const value = text.slice(from, end === 0 ? undefined : end);
    pairs.push(`"${found[1]}":${isQuoted ? value : `"${value}"`}`);
    if (end === 0) break;
    names.lastIndex = end;
  }
  return pairs.join(',');
}
