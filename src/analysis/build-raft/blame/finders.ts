/** Ways to find the code behind a fact in the trace of its call, and to combine the results. */

import type { Effect } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import { interleave, type Blame, type Site, type Skippable } from '#protocol/build-raft/trace.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** A blame whose lines are ranked, with the most suspicious first, and not yet limited. */
export interface Suspects extends Blame {
  /** The variables and properties that the main statement depended on. */
  readonly names: readonly string[];
  readonly site: Site;
}

interface Evidence {
  readonly call: HandlerRan;
  readonly values: Fact['values'];
  /** The calls of all members in the whole run. */
  readonly calls: readonly HandlerRan[];
  /** Finds the code behind the facts that come before this one. */
  readonly earlier: () => Suspects | undefined;
}

export type Finder = (evidence: Evidence) => Suspects | undefined;

const NEIGHBORS = 2;
const CALLERS = 2;

/** The lines to suspect, for each part of a statement that can be wrong. */
const DOUBTS = {
  value: ({ inputs }) => inputs,
  /** Its value, or the decision to run it. */
  decision: ({ inputs, conditions }) => interleave(inputs, conditions),
  /** Also the decision of its callers to accept the message. */
  acceptance: ({ inputs, conditions, approach }) => interleave(inputs, conditions, approach),
  /** Only the moment at which it runs. */
  occasion: ({ callers, conditions, approach }) =>
    interleave(callers.slice(0, CALLERS), conditions, approach.slice(0, CALLERS)),
  /** A statement that is missing next to it, or next to the call of its function. */
  omission: ({ callers, neighbors }) =>
    interleave(callers.slice(0, 1), neighbors.slice(0, NEIGHBORS)),
  /** A statement that is missing anywhere in its function. */
  reset: ({ neighbors }) => neighbors,
} satisfies Record<string, (site: Site) => readonly number[]>;

export type Doubt = keyof typeof DOUBTS;

export function blameSite(
  { id: event, member }: HandlerRan,
  site: Site,
  doubt: Doubt,
  note: Pick<Blame, 'action' | 'subject' | 'value'>,
): Suspects {
  const { line, helpers, names } = site;
  const lines = [...new Set([line, ...DOUBTS[doubt](site)])];
  return {
    event,
    member,
    line,
    site,
    lines: lines.length > 1 ? lines : [line, ...helpers],
    names: [
      ...(doubt === 'occasion' ? [] : names.inputs),
      ...(doubt === 'value' ? [] : names.conditions),
    ],
    ...note,
  };
}

/** Combines all results. The first one provides the main line. */
export const allOf =
  (...finders: readonly Finder[]): Finder =>
  (evidence) => {
    const found = finders.flatMap((find) => find(evidence) ?? []);
    return found[0] && { ...found[0], lines: interleave(...found.map(({ lines }) => lines)) };
  };

/** Adds the lines of further finders to those of the first, if it has any. */
export const together =
  (main: Finder, ...others: readonly Finder[]): Finder =>
  (evidence) => {
    const blame = main(evidence);
    return blame && allOf(() => blame, ...others)(evidence);
  };

export const either =
  (first: Finder, second: Finder): Finder =>
  (evidence) =>
    first(evidence) ?? second(evidence);

/** Keeps the most suspicious lines of a secondary suspect. */
export const top =
  (count: number, find: Finder): Finder =>
  (evidence) => {
    const blame = find(evidence);
    return blame && { ...blame, lines: blame.lines.slice(0, count) };
  };

/** Leaves the choice to the facts before this one. */
export const context: Finder = ({ earlier }) => earlier();

/**
 * Finds the last write to a path, in which `{member}` stands for the fact's value of that name.
 * A path that ends with a period stands for everything below it.
 */
export const wrote =
  (template: string, doubt: Doubt = 'decision'): Finder =>
  ({ call, values }) => {
    const path = template.replace(/\{(\w+)\}/, (_, name: string) => String(values[name]));
    const write = call.trace?.writes?.findLast((one) =>
      path.endsWith('.') ? one.path.startsWith(path) : one.path === path,
    );
    const subject = write?.path.slice(path.indexOf('.') + 1) ?? '';
    return write && blameSite(call, write, doubt, { action: 'set', subject, value: write.value });
  };

/** Finds every write to a path, because the first one may have cleared the way for the last. */
export const everyWrite =
  (path: string, doubt: Doubt = 'decision'): Finder =>
  (evidence) => {
    const blame = wrote(path, doubt)(evidence);
    const writes = evidence.call.trace?.writes?.filter((one) =>
      path.endsWith('.') ? one.path.startsWith(path) : one.path === path,
    );
    const lines = (writes ?? []).map((one) => [one.line, ...DOUBTS[doubt](one)]).reverse();
    return blame && { ...blame, lines: interleave(...lines) };
  };

export const wroteSnapshot = (doubt: Doubt): Finder =>
  either(wrote('persistent.snapshot.index', doubt), wrote('persistent.snapshot.', doubt));

export const wroteEntry =
  (doubt: Doubt): Finder =>
  (evidence) => {
    const { before, after } = evidence.call;
    const offset = before.persistent.snapshot?.index ?? 0;
    const index = Number(evidence.values['index']);
    // An entry that a call changed before it compacted its log is still at its old position.
    if (index <= offset) return undefined;
    const path = `persistent.log.${index - offset}`;
    const blame = everyWrite(path, doubt)(evidence);
    const action = after.persistent.log[index] === undefined ? 'removed' : 'stored';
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

export const called = (method: Effect['type'], doubt: Doubt = 'decision'): Finder =>
  caused(({ type }) => type === method, doubt);

/** Finds the last condition that kept a call from a step. */
export const skipped =
  (field: Skippable, doubt: Doubt = 'value'): Finder =>
  ({ call }) => {
    const site = call.trace?.skips?.findLast((one) => one.field === field);
    const subject = field === 'leader' ? 'role' : field;
    return site && blameSite(call, site, doubt, { action: 'skipped', subject });
  };

/** Finds the first condition that kept a call from a step after another statement had run. */
export const skippedAfter =
  (
    subject: Skippable,
    find: Finder,
    fits: (skip: Site, first: Site) => boolean = () => true,
  ): Finder =>
  (evidence) => {
    const { call } = evidence;
    const first = find(evidence)?.site;
    const site =
      first &&
      call.trace?.skips?.find(
        (one) => one.field === subject && one.order > first.order && fits(one, first),
      );
    return site && blameSite(call, site, 'value', { action: 'skipped', subject });
  };

/** Presents a result as the place where a step is missing. */
export const lacking =
  (subject: Skippable, find: Finder): Finder =>
  (evidence) => {
    const blame = find(evidence);
    return blame && { ...blame, action: 'skipped', subject, value: undefined };
  };

export type CallTest = (call: HandlerRan, values: Fact['values']) => boolean;

/** Looks at the same member's latest call that fits, instead of the cited one. */
export const inLatest =
  (fits: CallTest, find: Finder): Finder =>
  (evidence) => {
    const call = callsUpTo(evidence).findLast(
      (one) => one.member === evidence.call.member && fits(one, evidence.values),
    );
    return call && find({ ...evidence, call });
  };

/** Looks at the first call that fits from the cited one on, on any member. */
export const inNext =
  (fits: CallTest, find: Finder): Finder =>
  (evidence) => {
    const call = evidence.calls
      .slice(evidence.calls.indexOf(evidence.call))
      .find((one) => fits(one, evidence.values));
    return call && find({ ...evidence, call });
  };

/** Looks at the last call of the run that fits, on any member. */
export const inLast =
  (fits: CallTest, find: Finder): Finder =>
  (evidence) => {
    const call = evidence.calls.findLast((one) => fits(one, evidence.values));
    return call && find({ ...evidence, call });
  };

export const callsUpTo = ({ call, calls }: Evidence): readonly HandlerRan[] =>
  calls.slice(0, calls.indexOf(call) + 1);

/**
 * The reasons for a fact to have no finder, so that the fact before it decides:
 * - `context`: it only describes the circumstances of that fact.
 * - `summary`: it describes a whole run or a symptom, and the facts after it name the call.
 * - `several-members`: it results from the code of several members, and no one call stands out.
 * - `untraced`: the call did not finish or cannot be repeated, so it has no trace.
 */
type Unmarked = 'context' | 'summary' | 'several-members' | 'untraced';

/** A new kind of fact does not compile until it has a finder or a reason to have none. */
export type FinderTable<Facts> = Readonly<Record<keyof Facts, Finder | Unmarked>>;
