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

/** Each run's last cause that needed a replay, because the page repeats its queries. */
const replayed = new WeakMap<
  ExplainContext['run'],
  { readonly at: number; readonly cause: WhyReason | undefined }
>();

async function causeOf(
  context: ExplainContext,
  previous: Leadership,
): Promise<WhyReason | undefined> {
  const { to: at = Infinity } = previous;
  const since = troubleSince(context, Math.min(at, context.now), previous);
  if ((context.end > 0 && context.index.since <= since) || at > context.now)
    return whyLeaderLost(context, previous);
  const last = replayed.get(context.run);
  if (last?.at === at) return last.cause;
  const cause = whyLeaderLost((await context.earlier(at, since)) ?? context, previous);
  replayed.set(context.run, { at, cause });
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
  'last-heard',
  'leader-lost',
  'quorum-check',
  'stepped-down',
]);

/** @param state the reasons that describe the cluster at the displayed time */
export async function whyOutage(
  context: ExplainContext,
  state: readonly WhyReason[],
): Promise<readonly WhyReason[]> {
  if (state.some(rulesOutQuorum)) return state.map((each) => withProcessFaults(context, each));
  const { index, now, end } = context;
  const previous = leadershipsUpTo(context, now).at(-1);
  const recent = now - RECENT_TIMEOUTS * electionMicrosOf(context);
  const items = index.itemsBetween(index.endAt(Math.max(recent, previous?.from ?? 0)), end);
  const failures = whyCampaignsFailed(context, campaignsIn(items), { at: now, place: end }).filter(
    ({ fact }) => fact.type === 'campaigns-failed' && (fact.faults !== undefined || fact.wasCut),
  );
  const cause = previous && (await causeOf(context, previous));
  if (cause === undefined) return [...failures, ...state];
  const how = cause.fact.type === 'leader-lost' ? cause.fact.how : undefined;
  // In an ordinary failover, the state already says what became of the leader.
  const isStated = state.some(({ fact, event }) => fact.type === 'silent' && event === cause.event);
  if (isStated && (how === 'killed' || how === 'frozen')) return [...state, ...failures];
  return [cause, ...failures, ...state.filter((reason) => !SYMPTOMS.has(kindOf(reason)))];
}
