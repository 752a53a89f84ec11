/** Opens the answer to "Why is there no leader?" with the fault behind the outage. */

import { isPlainStop } from '#protocol/request-record.ts';
import type { WhyReason } from '#protocol/explain/why.ts';
import { kindOf, rulesOutQuorum } from '#runtime/explain/arrange-reasons.ts';
import { electionMicrosOf, simMemberNamed, type ExplainContext } from '#runtime/explain/context.ts';
import { troubleSince } from '#runtime/explain/election-win.ts';
import { whyCampaignsFailed } from '#runtime/explain/failed-campaigns.ts';
import { leadershipsUpTo, whyLeaderLost, type Leadership } from '#runtime/explain/leader-loss.ts';
import { processFaultAt } from '#runtime/explain/observed-faults.ts';
import { campaignsIn } from '#runtime/feed/campaigns.ts';

/** How far back to look for failed attempts, in election timeouts. */
const RECENT_TIMEOUTS = 5;

/** Each run's last cause, because the page repeats its queries. */
const remembered = new WeakMap<
  ExplainContext['run'],
  { readonly at: number; readonly cause: WhyReason | undefined }
>();

async function causeOf(
  context: ExplainContext,
  previous: Leadership,
): Promise<WhyReason | undefined> {
  const { to: at = Infinity } = previous;
  if (at > context.now) return whyLeaderLost(context, previous);
  const last = remembered.get(context.run);
  if (last?.at === at) return last.cause;
  const since = troubleSince(context, at, previous);
  const isRetained = context.end > 0 && context.index.since <= since;
  const then = isRetained ? context : await context.earlier(at, since);
  const cause = whyLeaderLost(then ?? context, previous);
  remembered.set(context.run, { at, cause });
  return cause;
}

/** Says why the voters are not running, unless they were simply killed. */
function withProcessFaults(context: ExplainContext, reason: WhyReason): WhyReason {
  const { fact } = reason;
  if (fact.type !== 'alive') return reason;
  const faults = fact.down.flatMap((name) => {
    const slot = simMemberNamed(context, name);
    return (slot && processFaultAt(context, slot.actor, context.end)) ?? [];
  });
  const isPlain = faults.length < fact.down.length || faults.every(isPlainStop);
  return isPlain ? reason : { ...reason, fact: { ...fact, faults } };
}

/** The symptoms that a cause replaces. */
const SYMPTOMS: ReadonlySet<string> = new Set([
  'silent',
  'leader-lost',
  'quorum-check',
  'stepped-down',
  'message-lost',
]);

/** Returns the latest attempts that a fault defeated. */
function recentFailures(context: ExplainContext, since: number): readonly WhyReason[] {
  const { index, now, end } = context;
  const from = Math.max(since, now - RECENT_TIMEOUTS * electionMicrosOf(context));
  const campaigns = campaignsIn(index.itemsBetween(index.endAt(from), end));
  return whyCampaignsFailed(context, campaigns, { at: now, place: end }).flatMap(
    (reason): WhyReason[] => {
      const { fact } = reason;
      if (fact.type !== 'campaigns-failed' || !(fact.faults || fact.wasCut)) return [];
      const isSample = from > since || fact.terms.length > 1;
      return [isSample ? { ...reason, fact: { ...fact, isSample } } : reason];
    },
  );
}

/** @param state the reasons that describe the cluster at the displayed time */
export async function whyOutage(
  context: ExplainContext,
  state: readonly WhyReason[],
): Promise<readonly WhyReason[]> {
  if (state.some(rulesOutQuorum)) return state.map((each) => withProcessFaults(context, each));
  const previous = leadershipsUpTo(context, context.now).at(-1);
  const failures = recentFailures(context, previous?.from ?? 0);
  const cause = previous && (await causeOf(context, previous));
  if (cause === undefined) return [...failures, ...state];
  const how = cause.fact.type === 'leader-lost' ? cause.fact.how : undefined;
  // In an ordinary failover, the state already says what became of the leader.
  const isStated = state.some(({ fact, event }) => fact.type === 'silent' && event === cause.event);
  if (isStated && (how === 'killed' || how === 'frozen')) return [...state, ...failures];
  return [cause, ...failures, ...state.filter((reason) => !SYMPTOMS.has(kindOf(reason)))];
}
