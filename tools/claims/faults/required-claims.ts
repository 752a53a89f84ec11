/** Checks that the caption and the default Events list say what became of a user's actions. */

import { elementAt } from '#base/assert.ts';
import { english } from '#i18n/en/page.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { isTrueFailure, reachesMajority } from '#runtime/explain/testing/failure-claims.ts';
import type { Witness } from '#runtime/explain/testing/witness.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { captionText, type Narration } from './fault-page.ts';
import { entryLabel, type Click, type PlayedCase, type SentRequest } from './play-case.ts';

export interface Problem {
  readonly rule: string;
  /** The text that the page shows instead. */
  readonly shown: string;
}

/** Events that may replace the result of the user's action in the caption. */
const NEWS: ReadonlySet<FeedEvent['type']> = new Set([
  'became-leader',
  'stepped-down',
  'crashed',
  'crash-point',
  'violated',
]);
/** A click's commands are applied in consecutive microseconds. */
const CLICK_MICROS = 20;
/** Virtual time that the caption may take to show an event. */
const LAG_MICROS = 1_000_000;

/** The ending that each of etcdctl's errors calls for. The first match applies. */
const ENDINGS: readonly (readonly [stderr: RegExp, said: RegExp])[] = [
  [/watch (was|is) canceled/, /was canceled/],
  [/connection refused/, /was refused|timed out/],
  [/deadline exceeded|timed out/, /timed out|a timeout/],
  [/transport is closing|EOF|connection reset/, /lost (its )?connection/],
  [/etcdserver: |raft proposal dropped/, /was rejected/],
];
const FAILURE = /timed out|was (refused|rejected|canceled)|lost its connection|failed/;
const FATE = /was (committed|lost)/;

const textOf = (item: FeedItem): string => shortEventText(item, english);
/** Returns a sentence without its reason. */
const headOf = (text: string): string => elementAt(text.split(': '), 0);

function isAbout({ input }: SentRequest, text: string): boolean {
  const value = input.method === 'put' ? ` ${input.value}` : '';
  const method = input.method === 'watch' ? 'watch on' : input.method;
  return text.startsWith(`Your ${method} ${input.key}${value} `);
}

/** Returns the ending that must have been reported by a time, if the request has one. */
function endingBy({ exit, stderr }: SentRequest, at: number): RegExp | undefined {
  if (exit === undefined || exit.at > at) return undefined;
  if (exit.code === 0) return /succeeded/;
  return ENDINGS.find(([error]) => error.test(stderr))?.[1] ?? /failed/;
}

/** Returns the fate that must have been reported by a time. Only a failed write has one. */
function fateBy({ exit, fate }: SentRequest, at: number): SentRequest['fate'] {
  if (exit === undefined || exit.code === 0 || fate === undefined) return undefined;
  const due = Math.max(exit.at, fate.dueAt);
  return due <= at ? { ...fate, at: due } : undefined;
}

const fateIn = (text: string): string | undefined => FATE.exec(headOf(text))?.[1];

function* listProblems(request: SentRequest, { at, rows, caption }: Narration): Generator<Problem> {
  const said = rows.map(textOf).filter((text) => isAbout(request, text));
  const shown = said.join(' | ');
  const [ending, fate] = [endingBy(request, at), fateBy(request, at)?.type];
  if (ending !== undefined && !said.some((text) => ending.test(text)))
    yield { rule: `Events must say "${ending.source}"`, shown };
  if (fate !== undefined && !said.some((text) => fateIn(text) === fate))
    yield { rule: `Events must say that the write was ${fate}`, shown };
  const fates = said.filter((text) => fateIn(text) !== undefined).length;
  if (fates > 1 || said.length - fates > 1)
    yield { rule: 'Events must list one ending and one follow-up at most', shown };
  const certain = ending && request.fate && request.fate.at <= at ? request.fate.type : undefined;
  for (const text of [...said, captionText(caption, english)]) {
    if (!isAbout(request, text)) continue;
    if (fateIn(text) !== undefined && fateIn(text) !== certain)
      yield { rule: 'a fate must be certain at the time shown', shown: text };
    // A success is reported when the member responds, just before the client exits.
    const isFalse = FAILURE.test(headOf(text))
      ? ending?.test(text) !== true
      : text.includes('succeeded') && request.exit?.code !== 0;
    if (isFalse) yield { rule: 'an ending must be true at the time shown', shown: text };
  }
}

function* reasonProblems(request: SentRequest, row: FeedItem, run: Witness): Generator<Problem> {
  const shown = textOf(row);
  const { fact } = row;
  if (fact.type !== 'request-failed' && fact.type !== 'write-settled') return;
  if (!isTrueFailure(fact, row, run))
    yield { rule: 'a failure and its reason must be true', shown };
  const isEvident = [request.sentAt, row.at].every((at) =>
    run.stills(at).every((still) => !reachesMajority(still, request.member)),
  );
  if (isEvident && isAbout(request, shown) && headOf(shown) === shown)
    yield { rule: 'an evident reason must be given', shown };
}

/** Returns whether the caption shows news, or a request's ending or fate, since a time. */
function showsNews({ caption }: Narration, since: number, { requests }: PlayedCase): boolean {
  if (caption?.type !== 'fact' || caption.item.at < since) return false;
  const { item } = caption;
  return NEWS.has(item.fact.type) || requests.some((each) => isAbout(each, textOf(item)));
}

function restsOnRequest(request: SentRequest, played: PlayedCase): boolean {
  const { after, input, exit, sentAt } = request;
  const { caption } = after;
  const text = captionText(caption, english);
  const ending = endingBy(request, after.at - LAG_MICROS);
  if (caption?.type === 'outcome')
    return exit?.code === 0 && caption.isCommitted && caption.entry.label === entryLabel(input);
  if (ending === undefined || exit === undefined) {
    const isOpen = played.witness
      .trace('watch-created')
      .some(({ at }) => at >= sentAt && at <= after.at - LAG_MICROS);
    return !isOpen || text.includes(`watch on ${input.key}`) || showsNews(after, sentAt, played);
  }
  const fate = fateBy(request, after.at - LAG_MICROS);
  if (!isAbout(request, text)) return showsNews(after, fate?.at ?? exit.at, played);
  return fateIn(text) !== undefined || (fate === undefined && ending.test(text));
}

/** Returns whether the caption shows a later effect of a click, which is also its result. */
function showsEffect({ at, line, after }: Click, { requests, witness }: PlayedCase): boolean {
  const { caption } = after;
  const { input, exit } = elementAt(requests, 0);
  // A repaired member has caught up on the user's latest write.
  if (caption?.type === 'outcome')
    return (
      exit?.code === 0 &&
      caption.entry.label === entryLabel(input) &&
      witness
        .trace('applied')
        .some((each) => each.at > at && each.event.index === caption.entry.index)
    );
  if (caption?.type !== 'fact' || caption.item.at <= at) return false;
  const { type } = caption.item.fact;
  return type === 'watch-created' || (type === 'vote-refused' && line.startsWith('play timeout'));
}

function* clickProblems(click: Click, played: PlayedCase): Generator<Problem> {
  const { at, after } = click;
  const action = click === played.clicks.at(-1) ? 'the repair' : 'a fault';
  const isOwn = (item: FeedItem): boolean => item.at > at && item.at <= at + CLICK_MICROS;
  // A member can react in the same microsecond, as when it is thawed or cannot restart.
  const rows = after.rows.filter(isOwn);
  const direct = rows.filter(
    ({ id, fact }) => played.witness.get(id)?.actor === 0 && fact.type !== 'crashed',
  );
  if (direct.length > 1 || (rows.length === 0 && !click.line.startsWith('play heal')))
    yield { rule: `${action} must be one row`, shown: rows.map(textOf).slice(0, 3).join(' | ') };
  if (!click.hasRested) return;
  const { caption } = after;
  const shown = captionText(caption, english);
  const fate = fateBy(elementAt(played.requests, 0), after.at - LAG_MICROS);
  if (fate !== undefined && fate.at > at) {
    if (!showsNews(after, fate.at, played))
      yield { rule: 'the caption must rest on the follow-up', shown };
  } else if (rows.length > 0 && !showsNews(after, at, played) && !showsEffect(click, played))
    if (caption?.type !== 'fact' || !isOwn(caption.item))
      yield { rule: `the caption must rest on ${action} or on news`, shown };
}

/** Returns the first breach of each rule. */
export function problemsOf(played: PlayedCase): readonly Problem[] {
  const { clicks, requests, rewinds, witness } = played;
  const problems = clicks.flatMap((click) => [...clickProblems(click, played)]);
  const { rows } = elementAt(requests, requests.length - 1).after;
  for (const request of requests) {
    for (const { after } of [...clicks, ...requests])
      problems.push(...listProblems(request, after));
    for (const { rule, shown } of rewinds.flatMap((each) => [...listProblems(request, each)]))
      problems.push({ rule: `after a rewind, ${rule}`, shown });
    for (const row of rows) problems.push(...reasonProblems(request, row, witness));
    if (!restsOnRequest(request, played))
      problems.push({
        rule: 'the caption must rest on the request',
        shown: captionText(request.after.caption, english),
      });
  }
  return problems.filter(({ rule }, at) => problems.findIndex((one) => one.rule === rule) === at);
}
