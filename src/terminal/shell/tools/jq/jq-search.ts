/** jq's regex functions. */

import { regexOf, type Regex, type Match, type Span } from '#terminal/shell/regex/regex.ts';
import type { FilterRunner } from '#terminal/shell/tools/jq/jq-functions.ts';
import type { JqNode } from '#terminal/shell/tools/jq/jq-parse.ts';
import {
  first,
  JqUndefinedError,
  lengthOf,
  textOf,
  type JqResults,
} from '#terminal/shell/tools/jq/jq-values.ts';
import type { JqValue } from '#terminal/shell/tools/jq/json-text.ts';

export const REGEX_FUNCTIONS = /^(?:test|match|capture|scan|splits?|g?sub)$/;

/** Returns the named captures as an object. */
const namedGroups = ({ names }: Regex, { groups }: Match): JqValue =>
  new Map(
    names.flatMap((name, i) =>
      name === undefined ? [] : [[name, groups[i]?.text ?? null] as const],
    ),
  );

function matchObject({ names }: Regex, match: Match, text: string): JqValue {
  const place = (span: Span | undefined): readonly (readonly [string, JqValue])[] => [
    ['offset', span === undefined ? -1 : lengthOf(text.slice(0, span.at))],
    ['length', lengthOf(span?.text ?? '')],
    ['string', span?.text ?? null],
  ];
  const captures = match.groups.map(
    (group, i) => new Map([...place(group), ['name', names[i] ?? null]]),
  );
  return new Map([...place(match), ['captures', captures.slice(1)]]);
}

export function* callRegexFunction(
  name: string,
  [pattern, second, third]: readonly JqNode[],
  input: JqValue,
  run: FilterRunner,
): JqResults {
  if (pattern === undefined) throw new JqUndefinedError(`${name}/0 is not defined`);
  const text = textOf(input);
  const [by, given] = name.endsWith('sub') ? [second, third] : [undefined, second];
  const flags = given === undefined ? '' : textOf(first(run(given)) ?? '');
  if (/[^gism]/.test(flags))
    throw new JqUndefinedError(`the flags ${flags} are not supported here (g, i, m and s are)`);
  const limit = flags.includes('g') || name === 'gsub' || name === 'scan' ? Infinity : 1;
  for (const source of Array.from(run(pattern), textOf)) {
    if (name === 'split' && second === undefined) {
      yield text === '' ? [] : text.split(source);
      continue;
    }
    // In jq, `m` makes the dot match a newline, and `s` is already the default behavior.
    const regex = regexOf(source, 'perl', flags.replace('s', '').replace('m', 's'));
    if (name === 'test') yield regex.test(text);
    else if (name === 'split') yield regex.split(text);
    else if (name === 'splits') yield* regex.split(text);
    else if (by !== undefined)
      yield regex.replace(
        text,
        (match) => textOf(first(run(by, namedGroups(regex, match)))),
        limit,
      );
    else
      for (const match of [...regex.all(text)].slice(0, limit)) {
        if (name === 'scan')
          yield match.groups.length === 1
            ? match.text
            : match.groups.slice(1).map((group) => group?.text ?? null);
        else yield name === 'match' ? matchObject(regex, match, text) : namedGroups(regex, match);
      }
  }
}
