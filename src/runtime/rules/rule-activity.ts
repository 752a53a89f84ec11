/** Finds the applied rules in the retained trace. Nothing is read until the page asks. */

import { nodeId } from '#base/brand.ts';
import type { RuleActivity, RuleQuery } from '#protocol/explain/rule-activity.ts';
import { isRoutine, RAFT_RULES, type AppliedRule, type RaftRule } from '#protocol/raft-rules.ts';
import { nameOf, simMemberNamed, type ExplainContext } from '#runtime/explain/context.ts';
import type { EventIndex, IndexedEvent, TraceOf } from '#runtime/explain/event-index.ts';
import { RuleTracker } from '#runtime/rules/rule-tracker.ts';

const RECENT_HEARTBEATS = 20;

interface TimedRule extends AppliedRule {
  readonly at: number;
  /** The last entry that it was applied to, if the rule is about entries. */
  readonly upTo: number | undefined;
}

/** Mutable. It grows with its index, so each event is read once. */
interface RuleHistory {
  readonly trackers: Map<number, RuleTracker>;
  readonly rules: TimedRule[];
  end: number;
}

const histories = new WeakMap<EventIndex, RuleHistory>();

const headerOf = ({ message, to, term, index, reject, entries }: TraceOf<'message-sent'>) => ({
  type: message,
  to: nodeId(to),
  term,
  index,
  reject,
  entries: { length: entries },
});

function rulesOf(
  { index, run }: ExplainContext,
  tracker: RuleTracker,
  known: IndexedEvent,
): readonly RaftRule[] {
  const { raft, trace } = known;
  if (raft !== undefined) {
    const rules = tracker.event(raft);
    return index.isForced(known) ? [] : rules;
  }
  if (trace.type === 'message-sent') return tracker.sent(headerOf(trace));
  if (trace.type === 'snapshot-taken') return ['take-snapshot'];
  if (trace.type !== 'message-delivered') return [];
  if (index.lastChoice(known.place + 1, (each) => each.known === known)?.does === 'ignore')
    return [];
  const sent = index.get(trace.sent)?.trace;
  const from = [...run.sim.core.slotById].findLast(([, { actor }]) => actor === trace.from)?.[0];
  if (sent?.type !== 'message-sent' || from === undefined) return [];
  return tracker.received({ ...headerOf(sent), from });
}

function lastEntryOf({ raft }: IndexedEvent): number | undefined {
  if (raft?.type === 'entries-appended') return raft.last;
  return raft?.type === 'applied' ||
    raft?.type === 'commit-advanced' ||
    raft?.type === 'entries-durable'
    ? raft.index
    : undefined;
}

function historyOf(context: ExplainContext): readonly TimedRule[] {
  const { index, end, run, actorNames } = context;
  const history: RuleHistory = histories.get(index) ?? { trackers: new Map(), rules: [], end: 0 };
  histories.set(index, history);
  for (const event of index.between(history.end, end)) {
    const actor = event.trace?.type === 'message-delivered' ? event.trace.to : event.actor;
    if (actor < 1 || actor > actorNames.members) continue;
    const tracker = history.trackers.get(actor) ?? new RuleTracker(run.sim.options.broken);
    history.trackers.set(actor, tracker);
    for (const rule of rulesOf(context, tracker, event))
      history.rules.push({
        rule,
        member: nameOf(context, actor),
        at: event.at,
        upTo: lastEntryOf(event),
      });
  }
  history.end = Math.max(history.end, end);
  return history.rules;
}

const distinct = (rules: readonly TimedRule[]): readonly AppliedRule[] => [
  ...new Map(rules.map(({ rule, member }) => [`${rule} ${member}`, { rule, member }])).values(),
];

function aboutEntry(rules: readonly TimedRule[], entry: RuleQuery['entry']): readonly TimedRule[] {
  if (entry === undefined) return rules;
  const newest = new Map<RaftRule, number>();
  for (const { rule, upTo = 0 } of rules) newest.set(rule, Math.max(upTo, newest.get(rule) ?? 0));
  return rules.filter(
    ({ rule, upTo }) =>
      upTo === undefined || (entry === 'newest' ? upTo === newest.get(rule) : upTo >= entry),
  );
}

export function ruleActivity(context: ExplainContext, query: RuleQuery): RuleActivity {
  const {
    now,
    actorNames: { heartbeatMicros },
  } = context;
  const { since = now - RECENT_HEARTBEATS * heartbeatMicros, among = RAFT_RULES } = query;
  const recent = aboutEntry(
    historyOf(context).filter(({ at, rule }) => since <= at && at <= now && among.includes(rule)),
    query.entry,
  );
  const latest = recent.findLast(({ at, rule }) => at === now || !isRoutine(rule));
  // An idle cluster shows its whole last round, so that the two rules do not flicker.
  const applied =
    latest === undefined
      ? recent
          .filter(({ at }) => at > now - 2 * heartbeatMicros)
          .filter(({ member }) => simMemberNamed(context, member)?.life === 'up')
          .sort((a, b) => (a.rule < b.rule ? -1 : 1))
      : recent.filter(({ at }) => at === latest.at);
  return { applied: distinct(applied), recent: distinct(recent) };
}
