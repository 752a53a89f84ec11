/** Finds the differences between two answers to the same call. */

import { fact, type WordedFact } from '#analysis/build-raft/rules/fact.ts';
import { compacted } from '#protocol/build-raft/compacted.ts';
import type { Effect, RaftState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import { shorten } from '#base/text/shorten.ts';

const SHOWN_CHARACTERS = 300;

interface Difference {
  readonly field: string;
  readonly first: unknown;
  readonly second: unknown;
}

const isContainer = (value: unknown): value is object =>
  typeof value === 'object' && value !== null;

/** Returns the first place where plain data differs. The order of keys does not count. */
function findDifference(first: unknown, second: unknown, field: string): Difference | undefined {
  if (first === second) return undefined;
  if (!isContainer(first) || !isContainer(second) || Array.isArray(first) !== Array.isArray(second))
    return { field, first, second };
  const ours = new Map<string, unknown>(Object.entries(first));
  const theirs = new Map<string, unknown>(Object.entries(second));
  for (const key of new Set([...ours.keys(), ...theirs.keys()])) {
    const step = Array.isArray(first) ? `[${key}]` : `.${key}`;
    const found = findDifference(ours.get(key), theirs.get(key), field + step);
    if (found !== undefined) return found;
  }
  return undefined;
}

function show(value: unknown): string {
  const text = value === undefined ? 'undefined' : JSON.stringify(value);
  return shorten(text, SHOWN_CHARACTERS);
}

function targetOf(effect: Effect): string {
  switch (effect.type) {
    case 'send':
      return `member ${effect.to}`;
    case 'setTimer':
    case 'cancelTimer':
      return `timer ${effect.name}`;
    case 'reply':
      return `client ${effect.clientId}`;
    case 'apply':
    case 'restore':
      return 'state machine';
    case 'persist':
    case 'persistLater':
    case 'debug':
      return effect.type;
  }
}

/**
 * Only the order of effects on the same target counts. A Go program that loops over a map sends to
 * its peers in a different order each time.
 */
function effectsDiffer(call: HandlerRan, repeated: readonly Effect[]): WordedFact[] {
  for (const target of new Set([...call.effects, ...repeated].map(targetOf))) {
    if (target === 'debug') continue;
    const first = call.effects.filter((effect) => targetOf(effect) === target);
    const second = repeated.filter((effect) => targetOf(effect) === target);
    const at = [...first, undefined].findIndex(
      (effect, index) => findDifference(effect, second[index], '') !== undefined,
    );
    if (at < 0) continue;
    if (first[at] === undefined) return [fact('effect-added', call, { second: show(second[at]) })];
    if (second[at] === undefined) return [fact('effect-missing', call, { first: show(first[at]) })];
    return [fact('effect-differs', call, { first: show(first[at]), second: show(second[at]) })];
  }
  return [];
}

/** Returns the first difference in the state and the first in the effects, or no facts. */
export function compareAnswers(
  call: HandlerRan,
  repeated: { readonly state: RaftState; readonly effects: readonly Effect[] },
): WordedFact[] {
  const effects = effectsDiffer(call, repeated.effects);
  const found = findDifference(compacted(call.after), repeated.state, 'state');
  if (found === undefined) return effects;
  const values = { field: found.field, first: show(found.first), second: show(found.second) };
  return [fact('state-differs', call, values), ...effects];
}
