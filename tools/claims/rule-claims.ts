/** Checks that each member on a rule's badge did what the rule says. */

import type { RaftEventType } from '#etcd/raft/event.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { lastBetween, type RecordedRaftEvent } from '#runtime/explain/testing/witness.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { fieldChecker } from './checks.ts';
import type { Evidence } from './evidence.ts';

export interface RuleBadge {
  readonly rule: RaftRule;
  readonly members: readonly string[];
  /** The start of the period that the badge describes, in virtual µs. */
  readonly since: number;
  /** The entry that the picture points at beside the badge, if any. */
  readonly entry: number | undefined;
}

type RuleCheck = (member: SimMember, run: Evidence, since: number) => boolean;

const did =
  <K extends RaftEventType>(
    type: K,
    holds?: (event: RecordedRaftEvent<K>['event']) => boolean,
  ): RuleCheck =>
  (member, run, since) =>
    run.lastCore(member, type, holds, since) !== undefined;

const sent =
  (message: string): RuleCheck =>
  ({ actor }, run, since) =>
    lastBetween(run.witness.sentBy(actor, message), since, run.at, () => true) !== undefined;

const received =
  (message: string): RuleCheck =>
  ({ actor }, run, since) =>
    run.lastTrace(
      'message-delivered',
      ({ event }) => {
        const origin = run.witness.get(event.sent)?.event;
        return event.to === actor && origin?.type === 'message-sent' && origin.message === message;
      },
      since,
    ) !== undefined;

const either =
  (...checks: readonly RuleCheck[]): RuleCheck =>
  (member, run, since) =>
    checks.some((check) => check(member, run, since));

const committed = did('commit-advanced', ({ reason }) => reason === 'quorum');
const timedOut = did('election-started', ({ reason }) => reason !== 'transfer');
const refused = (why: string): RuleCheck => did('vote-rejected', ({ reason }) => reason === why);
/** The simulated members never apply these rules, so no badge may name one for them. */
const never: RuleCheck = () => false;

const RULES: Readonly<Record<RaftRule, RuleCheck>> = {
  'higher-term': did('became-follower', ({ reason }) => reason === 'higher-term'),
  'lower-term': either(
    did('lower-term-ignored'),
    did('lower-term-rejected'),
    refused('lower-term'),
    sent('MsgAppResp'),
  ),
  persist: either(did('entries-durable'), sent('MsgVoteResp')),
  restart: did('raft-started', ({ term }) => term > 0),
  apply: did('applied'),
  'election-timeout': timedOut,
  campaign: did('became-candidate'),
  win: did('became-leader'),
  yield: did('became-follower', ({ reason }) => reason === 'leader-of-this-term'),
  'retry-election': timedOut,
  'one-vote': refused('voted-for-other'),
  'up-to-date': refused('log-not-up-to-date'),
  'grant-vote': did('vote-cast', ({ message }) => message === 'MsgVote'),
  'take-office': did('became-leader'),
  heartbeat: sent('MsgHeartbeat'),
  'append-command': did('entries-appended', ({ proposed }) => proposed),
  replicate: sent('MsgApp'),
  'record-match': received('MsgAppResp'),
  'back-up': did('append-rejection-received'),
  'commit-majority': committed,
  'commit-own-term': either(committed, received('MsgAppResp')),
  'reset-timer': either(received('MsgHeartbeat'), did('leader-found'), sent('MsgHeartbeatResp')),
  'check-previous': either(
    did('append-rejected'),
    did('entries-appended', (each) => !each.proposed),
  ),
  truncate: did('conflict-found'),
  'append-new': did('entries-appended', ({ proposed }) => !proposed),
  'follow-commit': did('commit-advanced', ({ reason }) => reason === 'told-by-leader'),
  'take-snapshot': (member, run, since) =>
    run.lastTrace('snapshot-taken', ({ actor }) => actor === member.actor, since) !== undefined,
  'send-snapshot': did('snapshot-sent'),
  'snapshot-chunks': never,
  'keep-log': did('snapshot-ignored'),
  'install-snapshot': did('snapshot-restored'),
  forward: either(sent('MsgProp'), sent('MsgReadIndex')),
  'no-op': either(did('became-leader'), did('read-postponed')),
  'confirm-read': did('read-confirmed'),
  deduplicate: never,
  'one-change': did('conf-change-ignored'),
  'joint-majority': committed,
  learner: either(did('unpromotable'), received('MsgAppResp')),
};

/** How far a member has come in the log, for the rules that a reader relates to the shown entry. */
const PROGRESS: Partial<Record<RaftRule, 'applied' | 'commit' | 'lastIndex'>> = {
  apply: 'applied',
  'follow-commit': 'commit',
  'commit-majority': 'commit',
  'append-new': 'lastIndex',
  'append-command': 'lastIndex',
};

export const checkBadge = fieldChecker<RuleBadge>('rule badges', {
  members: ({ rule, members, since }, { run }) =>
    members.every((name) => {
      const member = run.member(name);
      return member !== undefined && RULES[rule](member, run, since);
    }),
  entry: ({ rule, members, entry }, { run }) => {
    const field = PROGRESS[rule];
    if (entry === undefined || field === undefined) return undefined;
    const reached = members.map((name) => (run.member(name)?.status?.[field] ?? 0) >= entry);
    // If none of them has reached the entry, the badge is about an earlier one.
    return new Set(reached).size < 2;
  },
  rule: 'subject',
  since: 'subject',
});
