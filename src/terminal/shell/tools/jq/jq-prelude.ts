/** jq builtins that are defined in jq itself. */

import type { JqScope } from '#terminal/shell/tools/jq/jq-eval.ts';
import { parseJq } from '#terminal/shell/tools/jq/jq-parse.ts';

const scope: JqScope = { variables: new Map(), functions: new Map(), inputs: undefined };

/** Each takes one filter, `f`. */
const TEXTS = {
  INDEX: 'map({key: (f | tostring), value: .}) | from_entries',
  isempty: '[first(f)] == []',
  recurse: '., (f | recurse(f))',
};

const FILTERS: JqScope['functions'] = new Map(
  Object.entries(TEXTS).map(([name, text]) => {
    const body = parseJq(text);
    if (typeof body === 'string') throw new TypeError(`${name}: ${body}`);
    return [`${name}/1`, { parameters: ['f'], body, scope }] as const;
  }),
);

/** @param now Unix time in seconds. */
export const preludeFunctions = (now: number): JqScope['functions'] =>
  new Map([
    ...FILTERS,
    ['now/0', { parameters: [], body: { type: 'literal', value: now }, scope }],
  ]);
