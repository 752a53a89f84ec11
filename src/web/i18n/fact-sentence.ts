/** What a sentence about a fact consists of. */

/** Someone (`actor`) did something and why (`text`); `rule` is where the rule is written, such as `Raft §5.2`. */
export interface FactSentence {
  readonly actor: string;
  readonly text: string;
  readonly rule?: string;
}

/** Where the rules that the sentences cite are written. */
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

/** The same places for a Chinese sentence. */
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

/** Between two Chinese characters there is no space, beside a Latin name there is one. */
export const chineseSpace = (actor: string, text: string): string =>
  CHINESE_END.test(actor) && CHINESE_START.test(text) ? '' : ' ';

export const chineseSentence = (actor: string, text: string): string =>
  `${actor}${chineseSpace(actor, text)}${text}`;
