/** Structure of the sentences that describe events. */

/**
 * A sentence about an event. `actor` is the subject, `text` gives the action and its reason, and
 * `rule` cites a source such as `Raft §5.2`.
 */
export interface FactSentence {
  readonly actor: string;
  readonly text: string;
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

/** The same citations in Chinese. */
export const CHINESE_RULE: Readonly<Record<keyof typeof RULE, string>> = {
  ...RULE,
  commit: 'Raft §5.3，§5.4.2',
  checkQuorum: 'Raft 博士论文 §6.2',
  preVote: 'Raft 博士论文 §9.6',
  persistence: 'Raft §5，图 2',
  transfer: 'Raft 博士论文 §3.10',
  readIndex: 'Raft 博士论文 §6.4',
};

const CHINESE_END = /\p{Script=Han}$/u;
const CHINESE_START = /^\p{Script=Han}/u;

/** Returns no separator between two Chinese characters, and a space next to a Latin name. */
export const chineseSpace = (actor: string, text: string): string =>
  CHINESE_END.test(actor) && CHINESE_START.test(text) ? '' : ' ';

export const chineseSentence = (actor: string, text: string): string =>
  `${actor}${chineseSpace(actor, text)}${text}`;
