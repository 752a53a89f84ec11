/** Citations and spacing for Chinese sentences. */

import { RULE } from '#i18n/fact-sentence.ts';

/** Sources cited by event sentences. */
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

/** Joins words and names, with spaces only next to Latin names. */
export const chineseJoin = (...parts: readonly string[]): string =>
  parts.reduce((start, part) => chineseSentence(start, part));
