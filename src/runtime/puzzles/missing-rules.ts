/** The rules that a puzzle can remove, and how to recognize a member that is applying one. */

import { NO_NODE } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { RaftEvent, RaftEventType } from '#etcd/raft/event.ts';
import { quorumIndex } from '#etcd/raft/replication/commit.ts';
import type { Reaction } from '#runtime/manual/member.ts';
import { memberName } from '#runtime/manual/names.ts';

/** Returns undefined if the reaction does not show the rule. */
type Fact = (reaction: Reaction) => string | number | undefined;

export interface MissingRule {
  readonly name: BrokenRule;
  /** The placeholders that a puzzle's `defense:` text can use. */
  readonly facts: Readonly<Record<string, Fact>>;
  /** For a rule that acts unseen, recognizes the later reaction in which its effect shows. */
  readonly showsIn?: (reaction: Reaction) => boolean;
  /** Whether a member makes the same decision again and again. The replay stops at the first. */
  readonly isRepeated?: true;
}

type EventOf<T> = Extract<RaftEvent, { type: T }>;

const eventIn = <T extends RaftEventType>({ events }: Reaction, type: T): EventOf<T> | undefined =>
  events.find((event): event is EventOf<T> => event.type === type);

const peerIn =
  (type: 'vote-rejected' | 'append-rejected' | 'higher-term-received'): Fact =>
  (reaction) => {
    const event = eventIn(reaction, type);
    return event && memberName(event.peer);
  };

/** A member that follows a leader refuses other candidates, even if it never voted. */
const choice: Fact = ({ member }) => {
  const { vote, lead } = member.node.core;
  return memberName(vote === NO_NODE ? lead : vote);
};

const indexOnMajority: Fact = ({ member }) => {
  const { core } = member.node;
  return core.role.type === 'leader' ? quorumIndex(core, core.role) : undefined;
};

const rule = (name: BrokenRule, facts: MissingRule['facts'] = {}): MissingRule => ({
  name,
  facts: { member: ({ member }) => member.name, term: ({ member }) => member.term, ...facts },
});

export const MISSING_RULES: readonly MissingRule[] = [
  rule('vote-twice', { peer: peerIn('vote-rejected'), choice }),
  {
    ...rule('forget-vote-on-restart', { choice }),
    showsIn: (reaction) => eventIn(reaction, 'vote-rejected')?.reason === 'voted-for-other',
  },
  rule('vote-for-outdated-log', { peer: peerIn('vote-rejected') }),
  rule('lead-into-higher-term', { peer: peerIn('higher-term-received') }),
  rule('commit-without-majority', { index: ({ member }) => member.log.length }),
  { ...rule('commit-older-term', { index: indexOnMajority }), isRepeated: true },
  rule('keep-conflicting', { index: (reaction) => eventIn(reaction, 'conflict-found')?.index }),
  rule('skip-log-matching', {
    peer: peerIn('append-rejected'),
    index: (reaction) => eventIn(reaction, 'append-rejected')?.index,
  }),
  rule('read-without-quorum'),
  rule('many-conf-changes', {
    index: (reaction) => eventIn(reaction, 'conf-change-ignored')?.pendingIndex,
  }),
];

export const PLACEHOLDER = /\{(\w+)\}/g;
