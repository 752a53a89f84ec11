/** Checks that the caption and the default Events list say what became of a user's actions. */

import { elementAt } from '#base/assert.ts';
import { english } from '#i18n/en/page.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { isRequestRecord } from '#protocol/request-record.ts';
import { isTrueFailure, reachesMajority } from '#runtime/explain/testing/failure-claims.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { captionText, FRAME_MICROS, type Narration } from './fault-page.ts';
import type { Outcome } from './log-record.ts';
import { namesFault } from './named-faults.ts';
import type { Click, PlayedCase } from './play-case.ts';
import { entryLabel, type SentRequest } from './sent-request.ts';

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
const OUTCOMES: readonly (readonly [Outcome['type'], said: RegExp])[] = [
  ['committed', /was committed/],
  ['lost', /was lost/],
  ['unlogged', /never entered a log/],
];
const WAITING = / is waiting$/;
const RESUMED = / is connected/;
/** Obstacles that a serializable read does not face, since one member answers it alone. */
const QUORUM_REASONS = /majority|quorum|leader|cut-off|forward/;

const textOf = (item: FeedItem): string => shortEventText(item, english);
/** Returns a sentence without its reason. */
const headOf = (text: string): string => elementAt(text.split(': '), 0);

const endOf = ({ requests }: PlayedCase): Narration =>
  elementAt(requests, requests.length - 1).after;

function isAbout({ input }: SentRequest, text: string): boolean {
  const value = input.method === 'put' ? ` ${input.value}` : '';
  const method = input.method === 'watch' ? 'watch on' : input.method;
  return text.startsWith(`Your ${method} ${input.key}${value} `);
}

/** Returns the ending that must have been reported by a time, if the request has one. */
function endingBy({ exit, stderr, isStale }: SentRequest, at: number): RegExp | undefined {
  if (exit === undefined || exit.at > at) return undefined;
  if (exit.code === 0) return isStale === true ? /returned stale data/ : /succeeded|stale data/;
  return ENDINGS.find(([error]) => error.test(stderr))?.[1] ?? /failed/;
}

/** Returns the outcome that must have been reported by a time. Only a failed write has one. */
function outcomeBy(
  { exit, outcome, isInDoubt, mayHaveCopy }: SentRequest,
  at: number,
): SentRequest['outcome'] {
  if (exit === undefined || !isInDoubt || outcome === undefined) return undefined;
  if (mayHaveCopy && outcome.type !== 'committed') return undefined;
  const due = Math.max(exit.at, outcome.dueAt);
  return due <= at ? { ...outcome, at: outcome.type === 'unlogged' ? exit.at : due } : undefined;
}

const outcomeIn = (text: string): Outcome['type'] | undefined =>
  OUTCOMES.find(([, said]) => said.test(headOf(text)))?.[0];

const rowsAbout = (request: SentRequest, { rows }: Narration): readonly FeedItem[] =>
  rows.filter((row) => isAbout(request, textOf(row)));

/** Checks a sentence about a request against the facts at the time when it is shown. */
function* sentenceProblems(request: SentRequest, shown: string, at: number): Generator<Problem> {
  if (!isAbout(request, shown)) return;
  const { exit, outcome, isStale } = request;
  const [head, ending] = [headOf(shown), endingBy(request, at)];
  const certain = ending && outcome && outcome.at <= at ? outcome.type : undefined;
  if (outcomeIn(shown) !== undefined && outcomeIn(shown) !== certain)
    yield { rule: 'an outcome must be certain at the time shown', shown };
  // A success is reported when the member responds, just before the client exits.
  const isFalse = FAILURE.test(head)
    ? ending?.test(head) !== true
    : /succeeded|stale data/.test(head) && exit?.code !== 0;
  if (isFalse) yield { rule: 'an ending must be true at the time shown', shown };
  if (RESUMED.test(head) && (request.watchedAt ?? Infinity) > at)
    yield { rule: 'a watch must be established before it is called connected', shown };
  if (isStale === false && /(?<!may have) returned stale data/.test(head))
    yield { rule: 'a current value must not be called stale', shown };
}

function* listProblems(request: SentRequest, narration: Narration): Generator<Problem> {
  const { at, caption } = narration;
  const said = rowsAbout(request, narration).map(textOf);
  const shown = said.join(' | ');
  const [ending, outcome] = [endingBy(request, at), outcomeBy(request, at)?.type];
  if (ending !== undefined && !said.some((text) => ending.test(text)))
    yield { rule: `Events must say "${ending.source}"`, shown };
  if (outcome !== undefined && !said.some((text) => outcomeIn(text) === outcome))
    yield { rule: `Events must say that the write was ${outcome}`, shown };
  const results = said.filter(
    (text) => ![WAITING, RESUMED].some((wait) => wait.test(headOf(text))),
  );
  const outcomes = results.filter((text) => outcomeIn(text) !== undefined).length;
  if (outcomes > 1 || results.length - outcomes > 1)
    yield { rule: 'Events must list one ending and one follow-up at most', shown };
  yield* sentenceProblems(request, captionText(caption, english), at);
  for (const text of said) yield* sentenceProblems(request, text, at);
}

/** Checks the outcome of a write at the end of the case. */
function* outcomeProblems(request: SentRequest, played: PlayedCase): Generator<Problem> {
  const { outcome, isInDoubt, isStored, mayHaveCopy } = request;
  const said = rowsAbout(request, endOf(played)).map(textOf);
  const shown = said.join(' | ');
  const reported = said.map(outcomeIn).find((each) => each !== undefined);
  if (played.isRepaired && isInDoubt && !mayHaveCopy && reported === undefined)
    yield { rule: 'a failed write must have an outcome after the repair', shown };
  if (isStored === undefined) return;
  if (reported !== undefined && isStored !== (reported === 'committed'))
    yield { rule: 'an outcome must match the repaired store', shown };
  if (isStored !== (outcome?.type === 'committed'))
    yield { rule: 'the logs must match the repaired store', shown };
}

function* waitingProblems(request: SentRequest, played: PlayedCase): Generator<Problem> {
  const { input, openedAt, exit, watchedAt, after } = request;
  if (input.method !== 'watch' || openedAt === undefined) return;
  const due = openedAt + LAG_MICROS;
  if (Math.min(exit?.at ?? Infinity, watchedAt ?? Infinity, after.at) <= due) return;
  const isWaiting = (text: string): boolean => isAbout(request, text) && WAITING.test(headOf(text));
  const shown = captionText(after.caption, english);
  if (!after.rows.some((row) => row.at <= due && isWaiting(textOf(row))))
    yield { rule: 'Events must say within a second that a watch is waiting', shown };
  const isCaptioned = [...played.captions].some(
    ([caption, at]) => at <= due + FRAME_MICROS && isWaiting(captionText(caption, english)),
  );
  if (!isCaptioned)
    yield { rule: 'the caption must say within a second that a watch is waiting', shown };
}

function* reasonProblems(
  request: SentRequest,
  row: FeedItem,
  { witness, onlyFault, clicks }: PlayedCase,
): Generator<Problem> {
  const shown = textOf(row);
  const { fact } = row;
  if (!isRequestRecord(fact)) return;
  if (!isTrueFailure(fact, row, witness))
    yield { rule: 'a record and its reason must be true', shown };
  if (fact.type === 'read-stale') return;
  const { input, member, sentAt, exit } = request;
  const { reason } = fact;
  const isEvident = [sentAt, exit?.at ?? row.at].every((at) =>
    witness.stills(at).every((still) => !reachesMajority(still, member)),
  );
  const isSerializable = input.method === 'get' && input.serializable === true;
  if (isEvident && !isSerializable && reason === undefined)
    yield { rule: 'an evident reason must be given', shown };
  if (isSerializable && reason && (QUORUM_REASONS.test(reason.type) || 'isLeader' in reason))
    yield { rule: 'a serializable read must not need a majority', shown };
  const hasMajority = [sentAt, exit?.at ?? row.at].some((at) =>
    witness
      .stills(at)
      .some((still) => still.slots.some(({ name }) => reachesMajority(still, name))),
  );
  if (reason?.type === 'cut-off' && !hasMajority)
    yield { rule: 'a member can be cut off only from a majority that exists', shown };
  const repairedAt = elementAt(clicks, clicks.length - 1).at;
  const isUnderFault = Math.min(row.at, exit?.at ?? Infinity) <= repairedAt;
  if (onlyFault !== undefined && isUnderFault && !namesFault(reason, onlyFault))
    yield { rule: 'the reason must name the fault', shown: `${shown} [${reason?.type}]` };
}

/** Returns whether the caption shows news, or a request's ending or outcome, since a time. */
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
    const { openedAt = Infinity, watchedAt = Infinity } = request;
    if (input.method !== 'watch' || openedAt > after.at - LAG_MICROS) return true;
    if (watchedAt <= after.at - LAG_MICROS && WAITING.test(headOf(text))) return false;
    return text.includes(`watch on ${input.key}`) || showsNews(after, sentAt, played);
  }
  const outcome = outcomeBy(request, after.at - LAG_MICROS);
  // A command can go on after a success, so news can precede its exit.
  const success = after.rows.findLast(
    ({ at, fact }) =>
      fact.type === 'answered' && fact.ok && exit.code === 0 && sentAt < at && at <= exit.at,
  );
  if (!isAbout(request, text))
    return showsNews(after, outcome?.at ?? success?.at ?? exit.at, played);
  return outcomeIn(text) !== undefined || (outcome === undefined && ending.test(text));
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

const isFault = (fact: FeedEvent): boolean =>
  ['crashed', 'crash-point', 'stopped', 'violated'].includes(fact.type) ||
  (fact.type === 'action' && fact.kind === 'unrepaired');

/** Returns the write that had failed before a successful repair, if it is the latest request. */
function failedWriteBefore(click: Click, played: PlayedCase): SentRequest | undefined {
  if (click !== played.clicks.at(-1) || !played.isRepaired) return undefined;
  const request = played.requests.at(-2);
  if (request?.exit === undefined || request.exit.code === 0) return undefined;
  return ['put', 'del'].includes(request.input.method) ? request : undefined;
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
  const outcome = outcomeBy(elementAt(played.requests, 0), after.at - LAG_MICROS);
  const failed = failedWriteBefore(click, played);
  const isFailureShown = failed !== undefined && isAbout(failed, shown);
  const hasOtherFault = after.rows.some(
    ({ at: time, fact }) => time > (failed?.exit?.at ?? at) && isFault(fact),
  );
  if (failed !== undefined && !isFailureShown && !hasOtherFault)
    yield { rule: 'a repair must not hide a failed write', shown };
  if (outcome !== undefined && outcome.at > at) {
    if (!showsNews(after, outcome.at, played))
      yield { rule: 'the caption must rest on the follow-up', shown };
  } else if (rows.length > 0 && !showsNews(after, at, played) && !showsEffect(click, played))
    if (!isFailureShown && (caption?.type !== 'fact' || !isOwn(caption.item)))
      yield { rule: `the caption must rest on ${action} or on news`, shown };
}

/** Returns the first breach of each rule. */
export function problemsOf(played: PlayedCase): readonly Problem[] {
  const { clicks, requests, rewinds, captions } = played;
  const problems = clicks.flatMap((click) => [...clickProblems(click, played)]);
  for (const request of requests) {
    for (const { after } of [...clicks, ...requests])
      problems.push(...listProblems(request, after));
    for (const [caption, at] of captions)
      problems.push(...sentenceProblems(request, captionText(caption, english), at));
    for (const { rule, shown } of rewinds.flatMap((each) => [...listProblems(request, each)]))
      problems.push({ rule: `after a rewind, ${rule}`, shown });
    for (const row of rowsAbout(request, endOf(played)))
      problems.push(
        ...sentenceProblems(request, textOf(row), row.at),
        ...reasonProblems(request, row, played),
      );
    problems.push(...outcomeProblems(request, played), ...waitingProblems(request, played));
    if (!restsOnRequest(request, played))
      problems.push({
        rule: 'the caption must rest on the request',
        shown: captionText(request.after.caption, english),
      });
  }
  return problems.filter(({ rule }, at) => problems.findIndex((one) => one.rule === rule) === at);
}
