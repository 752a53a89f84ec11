/** Follows a value back to an earlier call: through the state, a message, a timer or a snapshot. */

import {
  blameSite,
  callsUpTo,
  caused,
  together,
  wroteSnapshot,
  type Doubt,
  type Finder,
} from '#analysis/build-raft/blame/finders.ts';
import { messageOf } from '#analysis/build-raft/rules/causes/history.ts';
import type { Effect } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import { interleave, type Write } from '#protocol/build-raft/trace.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const EARLIER_WRITES = 4;
const LINES_PER_WRITE = 2;
const QUEUE_LINES = 3;

/** Whether a write changed the solution's own bookkeeping, in a part that has one of the names. */
export function feeds({ path, keys }: Write, names: readonly string[]): boolean {
  const [, field = '', key = ''] = path.split('.');
  if (field === 'nextIndex' || field === 'matchIndex') return names.includes(field);
  if (field !== 'extra' || !names.includes(key)) return false;
  return keys.length === 0 || keys.some((one) => names.includes(one));
}

/** A start sets every field, but only the values that it computes can be wrong. */
const isInitial = ({ value = '' }: Write, { event }: HandlerRan): boolean =>
  value === '0' || (event.type === 'start' && ['null', 'false', '[]', '{}'].includes(value));

/** Adds the statements that last wrote the bookkeeping on which a result depended. */
export const withHistory =
  (find: Finder): Finder =>
  (evidence) => {
    const blame = find(evidence);
    const last = evidence.calls.find(({ id }) => id === blame?.event);
    if (blame === undefined || last === undefined) return blame;
    const writers = new Map<number, readonly number[]>();
    for (const call of callsUpTo({ ...evidence, call: last }).toReversed()) {
      if (call.member !== last.member) continue;
      for (const write of call.trace?.writes?.toReversed() ?? []) {
        const isNew = !writers.has(write.line) && !blame.lines.includes(write.line);
        if (isNew && !isInitial(write, call) && feeds(write, blame.names))
          writers.set(write.line, write.inputs.slice(0, LINES_PER_WRITE));
      }
      if (call.event.type === 'start' || writers.size >= EARLIER_WRITES) break;
    }
    const history = interleave(...[...writers.values()].slice(0, EARLIER_WRITES));
    return { ...blame, lines: interleave(blame.lines, history) };
  };

/** Finds the latest statement that put together a message or a snapshot. */
function draftIn(calls: readonly HandlerRan[], subject: string) {
  for (const call of calls.toReversed()) {
    const site = call.trace?.drafts?.findLast((one) => one.subject === subject);
    if (site !== undefined) return { call, site };
  }
  return undefined;
}

type Send = Extract<Effect, { type: 'send' }>;

/** Finds a message's `ctx.send`, or its creation if a helper or a queue passed it on. */
export const sent =
  (doubt: Doubt, matches: (send: Send, values: Fact['values']) => boolean = () => true): Finder =>
  (evidence) => {
    const isMatch = (effect: Effect): boolean =>
      effect.type === 'send' && matches(effect, evidence.values);
    const blame = caused(isMatch, doubt)(evidence);
    const { call } = evidence;
    const site = call.trace?.effects?.[call.effects.findLastIndex(isMatch)];
    if (blame === undefined || site === undefined) return undefined;
    const own = callsUpTo(evidence).filter(({ member }) => member === call.member);
    const { action, subject } = blame;
    const draft = draftIn(own, subject);
    if (draft === undefined || draft.site.line === site.line) return blame;
    const created = blameSite(draft.call, draft.site, doubt, { action, subject });
    if (site.inputs.includes(draft.site.line)) return created;
    return { ...created, lines: interleave(created.lines, blame.lines.slice(0, QUEUE_LINES)) };
  };

/** Looks at the call that sent the message which the cited call handled. */
export const inSender =
  (find: Finder): Finder =>
  (evidence) => {
    const call = evidence.calls.find(({ id }) => id === evidence.call.cause);
    return messageOf(evidence.call) && call && find({ ...evidence, call });
  };

/** Finds the statement that sent the message which the cited call handled. */
export const received =
  (doubt: Doubt, widen: (find: Finder) => Finder = (find) => find): Finder =>
  (evidence) => {
    const handled = messageOf(evidence.call);
    const { member } = evidence.call;
    const find = sent(doubt, ({ to, message }) => to === member && message.type === handled?.type);
    return inSender(widen(find))(evidence);
  };

/** Finds the `setTimer` behind a call. A long run may leave it out, but then has others like it. */
export const expiredTimer: Finder = (evidence) => {
  const { event, cause, before } = evidence.call;
  if (event.type !== 'timer') return undefined;
  const sets = (effect: Effect): boolean =>
    effect.type === 'setTimer' && effect.name === event.name;
  const call =
    evidence.calls.find(({ id }) => id === cause) ??
    evidence.calls.findLast(
      ({ after, effects }) => after.volatile.role === before.volatile.role && effects.some(sets),
    );
  return call && caused(sets, 'value')({ ...evidence, call });
};

/** Finds a call's assignments to nextIndex, including those that left it as it was. */
export const nextIndex: Finder = ({ call }) => {
  const sites = call.trace?.drafts?.filter(({ subject }) => subject === 'nextIndex') ?? [];
  const [site] = sites;
  if (site === undefined) return undefined;
  const write = call.trace?.writes?.findLast(({ line }) => line === site.line);
  const action = write === undefined ? 'skipped' : 'set';
  const blame = blameSite(call, site, 'value', {
    action,
    subject: 'nextIndex',
    value: write?.value,
  });
  return { ...blame, lines: interleave(...sites.map(({ inputs }) => inputs)) };
};

const dumped: Finder = ({ call }) => {
  const site = draftIn([call], 'ctx.dump')?.site;
  return site && blameSite(call, site, 'value', { action: 'called', subject: 'ctx.dump' });
};

/** Finds the code that took the snapshot which the cited call stored, sent or restored. */
export const snapshotOrigin: Finder = (evidence) => {
  const call = draftIn(callsUpTo(evidence), 'ctx.dump')?.call;
  return call && together(dumped, wroteSnapshot('value'))({ ...evidence, call });
};
