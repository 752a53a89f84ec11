/** Recognizes the rules on the rule card in the events and messages of one member. */

import type { NodeId } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { RaftEvent, RaftEventFields, RaftEventType } from '#etcd/raft/event.ts';
import type { Configuration } from '#etcd/raft/membership/configuration.ts';
import { jointCommitted } from '#etcd/raft/membership/quorum.ts';
import { RULE_BROKEN_BY, type RaftRule } from '#protocol/raft-rules.ts';

/** The part of a Raft message that the trace records too. */
export interface MessageHeader {
  readonly type: string;
  readonly term: number;
  readonly index?: number;
  readonly reject?: boolean;
  readonly entries?: { readonly length: number };
}

/** Events that mean the same in any context. */
const RULES_OF_EVENT: Partial<Record<RaftEventType, readonly RaftRule[]>> = {
  'lower-term-ignored': ['lower-term'],
  'lower-term-rejected': ['lower-term'],
  'entries-durable': ['persist'],
  applied: ['apply'],
  'became-candidate': ['campaign'],
  'became-leader': ['win', 'take-office'],
  'progress-decreased': ['back-up'],
  'leader-found': ['reset-timer'],
  'append-rejected': ['check-previous'],
  'conflict-found': ['truncate'],
  'snapshot-sent': ['send-snapshot'],
  'snapshot-ignored': ['keep-log'],
  'snapshot-restored': ['install-snapshot'],
  'read-confirmed': ['confirm-read'],
  'read-postponed': ['no-op'],
  'conf-change-ignored': ['one-change'],
};

const RULES_OF_REJECTION = {
  'voted-for-other': ['one-vote'],
  'log-not-up-to-date': ['up-to-date'],
  'lower-term': ['lower-term'],
  'follows-a-leader': [],
} as const;

const when = (holds: boolean, rule: RaftRule): readonly RaftRule[] => (holds ? [rule] : []);

/** Mutable. An event alone does not tell a no-op from a write, or a first election from a retry. */
export class RuleTracker {
  broken: readonly BrokenRule[];
  #isCandidate = false;
  #config: Configuration | undefined;
  #commit = 0;
  #leaderTerm: number | undefined;
  /** The index of the first entry of the term that this member leads, if it is known. */
  #termStart = 0;
  readonly #matches = new Map<NodeId, number>();
  readonly #peerTerms = new Map<NodeId, number>();

  /** @param broken the rules that the member lacks, which are never reported */
  constructor(broken: readonly BrokenRule[] = []) {
    this.broken = broken;
  }

  /** Takes each event of the member's core, in order. */
  event(event: RaftEvent): readonly RaftRule[] {
    const rules = this.#rulesOf(event);
    this.#record(event);
    // The switch for this rule affects only leaders.
    const steppedDown = event.type === 'became-follower' && event.reason === 'higher-term';
    return steppedDown ? ['higher-term'] : this.#intact(rules);
  }

  sent(message: MessageHeader & { readonly to: NodeId }): readonly RaftRule[] {
    const { type, to, term, index, reject, entries } = message;
    // The election may be older than the retained trace.
    if (type === 'MsgHeartbeat') this.#leaderTerm ??= term;
    const isPeerBehind = (this.#peerTerms.get(to) ?? term) < term;
    return this.#intact([
      ...when(type === 'MsgHeartbeat', 'heartbeat'),
      ...when(type === 'MsgHeartbeatResp', 'reset-timer'),
      ...when(type === 'MsgApp' && entries?.length !== 0, 'replicate'),
      ...when(type === 'MsgProp' || type === 'MsgReadIndex', 'forward'),
      ...when(type === 'MsgVoteResp' && reject === false, 'persist'),
      ...when(
        type === 'MsgAppResp' && index === 0 && reject !== true && isPeerBehind,
        'lower-term',
      ),
    ]);
  }

  /** Takes a message from a peer, before the events that it causes. */
  received(
    message: MessageHeader & { readonly from: NodeId; readonly to: NodeId },
  ): readonly RaftRule[] {
    const { type, from, to, term, index = 0, reject } = message;
    if (type === 'MsgApp' || type === 'MsgHeartbeat') this.#peerTerms.set(from, term);
    const isAcknowledgment = type === 'MsgAppResp' && reject === false && term === this.#leaderTerm;
    if (!isAcknowledgment || index <= (this.#matches.get(from) ?? 0)) return [];
    this.#matches.set(from, index);
    return this.#intact([
      ...when(this.#isHoldingBack(to), 'commit-own-term'),
      ...when(this.#config?.learners.includes(from) === true, 'learner'),
      'record-match',
    ]);
  }

  #intact(rules: readonly RaftRule[]): readonly RaftRule[] {
    return rules.filter((rule) => this.broken.every((each) => RULE_BROKEN_BY[each] !== rule));
  }

  /** The core emits no event when it declines to commit an earlier term's entry (Figure 8). */
  #isHoldingBack(self: NodeId): boolean {
    if (this.#config === undefined) return false;
    const { voters, outgoing } = this.#config;
    const stored = jointCommitted(voters, outgoing, (id) =>
      id === self ? this.#termStart : this.#matches.get(id),
    );
    return this.#commit < stored && stored < this.#termStart;
  }

  #rulesOf(event: RaftEvent): readonly RaftRule[] {
    switch (event.type) {
      case 'raft-started':
        return when(event.term > 0, 'restart');
      case 'election-started':
        if (event.reason === 'transfer') return [];
        return [this.#isCandidate ? 'retry-election' : 'election-timeout'];
      case 'became-follower':
        return when(event.reason === 'leader-of-this-term', 'yield');
      case 'vote-cast':
        return when(event.message === 'MsgVote', 'grant-vote');
      case 'vote-rejected':
        return RULES_OF_REJECTION[event.reason];
      case 'entries-appended':
        if (!event.proposed) return ['append-new', 'check-previous'];
        // The core appends the no-op before it reports that it has become the leader.
        return [this.#isCandidate ? 'no-op' : 'append-command'];
      case 'commit-advanced':
        return this.#rulesOfCommit(event);
      case 'unpromotable':
        return when(event.reason === 'learner', 'learner');
      default:
        return RULES_OF_EVENT[event.type] ?? [];
    }
  }

  #rulesOfCommit({ reason, previous }: RaftEventFields<'commit-advanced'>): readonly RaftRule[] {
    if (reason !== 'quorum') return when(reason === 'told-by-leader', 'follow-commit');
    return [
      'commit-majority',
      ...when(previous + 1 < this.#termStart, 'commit-own-term'),
      ...when((this.#config?.outgoing.length ?? 0) > 0, 'joint-majority'),
    ];
  }

  #record(event: RaftEvent): void {
    switch (event.type) {
      case 'became-follower':
      case 'became-pre-candidate':
      case 'became-candidate':
        this.#isCandidate = event.type !== 'became-follower';
        this.#leaderTerm = 0;
        this.#termStart = 0;
        this.#matches.clear();
        break;
      case 'became-leader':
        this.#isCandidate = false;
        this.#leaderTerm = event.term;
        break;
      case 'vote-requested':
        // A leader may skip its no-op.
        this.#termStart = event.index + 1;
        break;
      case 'entries-appended':
        if (this.#isCandidate) this.#termStart = event.first;
        break;
      case 'switched-to-configuration':
        this.#config = event.config;
        break;
      case 'raft-started':
      case 'snapshot-restored':
        this.#commit = event.commit;
        break;
      case 'commit-advanced':
        this.#commit = event.index;
        break;
      default:
    }
  }
}
