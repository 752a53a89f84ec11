/** Structure of the sentences that describe events. */

/**
 * A sentence about an event. `actor` is the subject, `text` gives the action and its reason, and
 * `rule` cites a source such as `Raft §5.2`.
 */
export interface FactSentence {
  readonly actor: string;
  readonly text: string;
  /** A whole sentence without its period, for the caption and the feed, if `text` is too long. */
  readonly short?: string | undefined;
  readonly rule?: string;
}

/** Sources cited by event sentences. */
export const RULE = {
  terms: 'Raft §5.1',
  election: 'Raft §5.2',
  replication: 'Raft §5.3',
  upToDate: 'Raft §5.4.1',
  commit: 'Raft §5.3, §5.4.2',
  compaction: 'Raft §7',
  clients: 'Raft §8',
  checkQuorum: 'Dissertation §6.2',
  preVote: 'Dissertation §9.6',
  persistence: 'Raft §5, figure 2',
  ownTerm: 'Raft §5.4.2',
  transfer: 'Dissertation §3.10',
  readIndex: 'Dissertation §6.4',
  publish: 'etcd, server/etcdserver: publish',
} as const;

/** An explanation and the source of the rule behind it. */
export interface WhySentence {
  readonly text: string;
  readonly rule?: string | undefined;
}
