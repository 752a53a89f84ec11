/** Ways to find the code behind a fact in the trace of its call. */

import type { Effect } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Blame, Site } from '#protocol/build-raft/trace.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

export interface Evidence {
  readonly call: HandlerRan;
  readonly values: Fact['values'];
  /** The calls of all members in the whole run. */
  readonly calls: readonly HandlerRan[];
}

export type Finder = (evidence: Evidence) => Blame | undefined;

/**
 * The parts that can be wrong: a statement's value, also the decision to run it, or also the
 * decision of its callers to accept the message.
 */
type Doubt = 'value' | 'decision' | 'acceptance';

export const sortedLines = (lines: readonly number[]): number[] =>
  [...new Set(lines)].sort((a, b) => a - b);

export function blameSite(
  { id: event, member }: HandlerRan,
  { line, inputs, conditions, approach }: Site,
  doubt: Doubt,
  note: Pick<Blame, 'action' | 'subject' | 'value'>,
): Blame {
  const lines = sortedLines([
    line,
    ...inputs,
    ...(doubt === 'value' ? [] : conditions),
    ...(doubt === 'acceptance' ? approach : []),
  ]);
  return { event, member, line, lines, ...note };
}

/** Finds the last write to a path, in which `{member}` stands for the fact's value of that name. */
export const wrote =
  (template: string, doubt: Doubt = 'decision'): Finder =>
  ({ call, values }) => {
    const path = template.replace(/\{(\w+)\}/, (_, name: string) => String(values[name]));
    const write = call.trace?.writes?.findLast((one) => one.path === path);
    const subject = path.slice(path.indexOf('.') + 1);
    return write && blameSite(call, write, doubt, { action: 'set', subject, value: write.value });
  };

/** Adds the lines of further finders to those of the first. */
export const together =
  (main: Finder, ...others: readonly Finder[]): Finder =>
  (evidence) => {
    const blame = main(evidence);
    const more = others.flatMap((other) => other(evidence)?.lines ?? []);
    return blame && { ...blame, lines: sortedLines([...blame.lines, ...more]) };
  };

/** Finds every write to a path, because the first one may have cleared the way for the last. */
export const everyWrite =
  (path: string): Finder =>
  (evidence) => {
    const blame = wrote(path)(evidence);
    const writes = evidence.call.trace?.writes?.filter((one) => one.path === path) ?? [];
    const lines = sortedLines(writes.flatMap((one) => [...one.inputs, ...one.conditions]));
    return blame && { ...blame, lines };
  };

/** Finds the statements that cut the log to fit a snapshot. */
export const cutLog: Finder = (evidence) => {
  const writes = evidence.call.trace?.writes?.filter(({ path }) =>
    path.startsWith('persistent.log.'),
  );
  const blame = wrote('persistent.snapshot.index')(evidence);
  const lines = writes?.flatMap((one) => [...one.inputs, ...one.conditions]) ?? [];
  return blame && { ...blame, lines: sortedLines([blame.line, ...lines]) };
};

export const wroteEntry =
  (doubt: Doubt): Finder =>
  (evidence) => {
    const { before, after } = evidence.call;
    const offset = before.persistent.snapshot?.index ?? 0;
    // Compaction moves every entry, so a position no longer identifies one.
    if (offset !== (after.persistent.snapshot?.index ?? 0)) return undefined;
    const index = Number(evidence.values['index']);
    const path = `persistent.log.${index - offset}`;
    const blame = together(wrote(path, doubt), everyWrite(path))(evidence);
    const action = blame?.value === undefined ? 'removed' : 'stored';
    return blame && { ...blame, action, subject: String(index), value: undefined };
  };

export const caused =
  (
    matches: (effect: Effect, values: Fact['values']) => boolean,
    doubt: Doubt = 'decision',
  ): Finder =>
  ({ call, values }) => {
    const at = call.effects.findLastIndex((effect) => matches(effect, values));
    const [effect, site] = [call.effects[at], call.trace?.effects?.[at]];
    if (effect === undefined || site === undefined) return undefined;
    return effect.type === 'send'
      ? blameSite(call, site, doubt, { action: 'sent', subject: effect.message.type })
      : blameSite(call, site, doubt, { action: 'called', subject: `ctx.${effect.type}` });
  };

export const skipped =
  (field: string): Finder =>
  ({ call }) => {
    const site = call.trace?.skips?.find((one) => one.field === field);
    const subject = field === 'leader' ? 'role' : field;
    return site && blameSite(call, site, 'value', { action: 'skipped', subject });
  };

/** Looks at the same member's latest call that fits, instead of the cited one. */
export const inLatest =
  (fits: (call: HandlerRan, values: Fact['values']) => boolean, find: Finder): Finder =>
  (evidence) => {
    const call = evidence.calls.findLast(
      (one) =>
        one.at <= evidence.call.at &&
        one.member === evidence.call.member &&
        fits(one, evidence.values),
    );
    return call && find({ ...evidence, call });
  };
