/** Words the waiting messages, and the facts that decide how their receivers respond. */

import { elementAt } from '#base/assert.ts';
import type { englishManual } from '#i18n/en/manual.ts';
import type { ManualView, MessageAddress, WaitingMessage } from '#protocol/manual-run.ts';
import type { PictureWords } from '#web/features/course/picture/drawing/member-text.ts';
import { entryLabel } from '#web/shared/drawing/entry-chip.ts';

export interface ManualWords extends PictureWords {
  readonly manual: typeof englishManual;
}

export const isSameAddress = (a: MessageAddress, b: MessageAddress): boolean =>
  a.from === b.from && a.to === b.to && a.family === b.family && a.position === b.position;

function namesOf(
  { address: { family }, kind }: WaitingMessage,
  { manual: { names } }: ManualWords,
): readonly string[] {
  if (family === 'vote-reply') return kind === 'vote-grant' ? names.granted : names.refused;
  if (family === 'append-reply') return kind === 'append-ack' ? names.accepted : names.rejected;
  return names[family];
}

export const shortName = (message: WaitingMessage, words: ManualWords): string =>
  elementAt(namesOf(message, words), 1);

/** Returns a message's name. An AppendEntries is named after the entries that it carries. */
export function messageName(message: WaitingMessage, words: ManualWords): string {
  const { carried = [], entries } = message;
  const entry = carried.find(({ kind }) => kind !== 'empty') ?? carried[0];
  if (entry === undefined) return elementAt(namesOf(message, words), 0);
  const label = entryLabel(entry, words.page.log);
  return words.manual.append(entries > 1 ? `${label} +${entries - 1}` : label);
}

export const messageTitle = (message: WaitingMessage, words: ManualWords): string =>
  words.manual.list([
    words.manual.message(messageName(message, words), message.from, message.to),
    words.picture.term(message.term),
  ]);

function contentFacts(
  { kind, from, fields, carried = [], entries }: WaitingMessage,
  { manual: { facts, list }, page }: ManualWords,
): readonly string[] {
  const field = (name: string): number => Number(fields.find(([key]) => key === name)?.[1] ?? 0);
  if (kind === 'vote') return [facts.last(from, field('index'), field('logTerm'))];
  if (kind === 'heartbeat') return [facts.commit(field('commit'))];
  if (kind === 'append-nack') return [facts.mismatch(from, field('index'))];
  if (kind === 'append-ack') return [facts.matches(from, field('index'))];
  if (kind !== 'append') return [];
  const listed = carried.map((each) =>
    facts.entry(
      each.kind === 'conf-change' ? facts.removal(each.label.slice(1)) : entryLabel(each, page.log),
      each.index,
      each.term,
    ),
  );
  return [
    facts.carries(
      list(entries > listed.length ? [...listed, `+${entries - listed.length}`] : listed),
    ),
    facts.previous(field('index'), field('logTerm')),
    facts.commit(field('commit')),
  ];
}

function receiverFacts(
  { kind, from, to, term }: WaitingMessage,
  { members, links }: ManualView,
  { manual: { facts } }: ManualWords,
): readonly string[] {
  const receiver = members.find(({ name }) => name === to);
  if (receiver?.life !== 'up') return [facts.down(to)];
  if (links.some((link) => link.cut && link.from === from && link.to === to)) return [facts.cut];
  const last = facts.last(to, receiver.lastIndex, receiver.lastTerm);
  if (kind === 'vote') return [last, facts.vote(to, receiver.term, receiver.vote)];
  return [
    ...(kind === 'append' ? [last] : []),
    ...(receiver.term === term ? [] : [facts.term(to, receiver.term)]),
  ];
}

/** Returns a paragraph on the message's content, and one on its receiver. */
export const messageFacts = (
  message: WaitingMessage,
  view: ManualView,
  words: ManualWords,
): readonly string[] =>
  [contentFacts(message, words), receiverFacts(message, view, words)]
    .map(words.manual.sentences)
    .filter((text) => text !== '');
