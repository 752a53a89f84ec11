/** Checks the status line above the cluster and the narration below it. */

import type { ClusterSummary } from '#i18n/cluster-summary.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isFeedItemTrue } from '#runtime/explain/testing/feed-claims.ts';
import { Moment } from '#runtime/explain/testing/moment.ts';
import { isTrueHeadline, leads } from '#runtime/explain/testing/page-claims.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { CaptionEvent } from '#web/features/cluster/newest-event.ts';
import { fieldChecker, type UnionChecks } from './checks.ts';
import { isTrueMessage } from './cluster-claims.ts';
import { hasQuorum, isAlive, type Evidence } from './evidence.ts';
import { isRemoved, isUnlinked } from './member-claims.ts';

function all(
  names: readonly string[],
  run: Evidence,
  holds: (member: SimMember) => boolean,
): boolean | undefined {
  if (names.length === 0) return undefined;
  return (
    run.members.filter((each) => names.includes(each.name) && holds(each)).length === names.length
  );
}

export const checkStatus = fieldChecker<ClusterSummary>('status line', {
  headline: ({ headline }, { run }) => {
    const working = run.members.filter((each) => hasQuorum(each, run.still));
    const isNamed =
      headline.type === 'leader'
        ? working.some(({ name }) => name === headline.leader)
        : working.length === 0;
    return isNamed && isTrueHeadline(headline, run);
  },
  isHalted: ({ isHalted }, { run }) =>
    isHalted ? run.members.every(({ life }) => life !== 'up') : undefined,
  broken: ({ broken }, { run }) =>
    broken === undefined
      ? run.run.violations.length === 0
      : broken.at <= run.at && run.run.violations.includes(broken.property),
  claims: ({ claims, headline }, { run }) =>
    claims === undefined
      ? headline.type === 'leader' ||
        run.members.every(({ life, status }) => life !== 'up' || status?.role !== 'leader')
      : all(
          [claims.name],
          run,
          (each) => leads(each, claims.term) && claims.isFrozen === (each.life === 'frozen'),
        ),
  rivals: ({ rivals }, { run }) =>
    all(rivals, run, ({ life, status }) => life === 'up' && status?.role === 'leader'),
  removed: ({ removed }, { run }) => all(removed, run, (each) => isRemoved(each, run)),
  dead: ({ dead }, { run }) => all(dead, run, ({ life }) => life === 'dead'),
  crashed: ({ crashed }, { run }) => all(crashed, run, ({ life }) => life === 'crashed'),
  frozen: ({ frozen }, { run }) => all(frozen, run, ({ life }) => life === 'frozen'),
  unlinked: ({ unlinked }, { run }) => all(unlinked, run, (each) => isUnlinked(each, run)),
  cutOff: ({ cutOff }, { run }) =>
    all(
      cutOff,
      run,
      (each) => isAlive(each) && run.members.some((other) => run.isAcross(each, other)),
    ),
});

function isTrueItem(item: FeedItem, run: Evidence): boolean {
  if (item.at > run.at) return false;
  // With a broken rule, a member can win or commit without the quorum that these checks expect.
  if (!run.isSound && (item.fact.type === 'committed' || item.fact.type === 'became-leader'))
    return run.witness.get(item.id)?.at === item.at;
  // Members can have different IDs by now.
  const then = new Moment(run.witness, item.at, undefined, () => Promise.resolve(undefined));
  return isFeedItemTrue(item, run) || isFeedItemTrue(item, then);
}

export const CAPTIONS: UnionChecks<CaptionEvent, Evidence> = {
  fact: ({ item }, run) => isTrueItem(item, run),
  outcome: ({ entry, isCommitted, lacking, member }, run) => {
    const has = (each: SimMember): boolean | undefined => {
      const cell = run.entry(each, entry.index);
      if (typeof cell !== 'string') return cell.term === entry.term && cell.label === entry.label;
      return cell === 'absent' ? false : undefined;
    };
    const source = run.member(member);
    const holders = run.members.filter((each) => has(each) === true);
    // A member that is no longer in the cluster may lack the entry without being listed.
    const others = source ? run.votersOf(source).filter(({ name }) => !lacking.includes(name)) : [];
    return (
      holders.some((each) => each === source) &&
      isCommitted === holders.some(({ status }) => (status?.commit ?? 0) >= entry.index) &&
      holders.every(({ name }) => !lacking.includes(name)) &&
      others.every((each) => has(each) !== false || isRemoved(each, run))
    );
  },
  sent: ({ message }, run) => isTrueMessage(message, run),
  arrived: ({ message }, run) => {
    const sent = run.witness.get(message.id);
    const hasArrived =
      sent?.event.type === 'message-sent'
        ? run.endOf(sent)?.event.type === 'message-delivered'
        : message.arrivesAt <= run.at;
    return hasArrived && isTrueMessage(message, run);
  },
};
