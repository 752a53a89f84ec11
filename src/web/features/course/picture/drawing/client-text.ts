/** Decides which clients a lesson's picture shows, and summarizes their requests. */

import type { ClientView, Frame } from '#protocol/frame.ts';
import {
  shownClientName,
  type GuidedView,
  type TranscriptEntry,
} from '#protocol/lesson-picture.ts';
import type { PictureMessages } from '#i18n/en/picture.ts';
import { isGenericClient } from '#i18n/user.ts';
import type { PictureWords } from '#web/features/course/picture/drawing/member-text.ts';
import { isEndpoint, type DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';

const CLIENTS_MAX = 4;

type ClientFrame = Pick<Frame, 'now' | 'clients' | 'members'>;

/** Returns an etcdctl command without the program name and flags, as in `put x fig`. */
export function requestOf(line: string): string | undefined {
  const words = /\b(?:etcdctl|curl) ([^|;>&)]*)/.exec(line)?.[1]?.trim().split(/\s+/);
  const isFormat = (word: string, at: number): boolean => word === '-w' || words?.[at - 1] === '-w';
  return words?.filter((word, at) => !word.startsWith('--') && !isFormat(word, at)).join(' ');
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');

/** Returns the gist of a command's output so far, or undefined if it has printed nothing. */
export function resultOf(
  { line, output }: TranscriptEntry,
  now: number,
  words: PictureMessages['client'],
): { readonly text: string; readonly isError: boolean } | undefined {
  const printed = output.filter(({ at, text }) => at <= now && text.trim() !== '');
  const last = printed.at(-1);
  if (last === undefined) return undefined;
  const lines = linesOf(printed.map(({ text }) => text).join(''));
  const error = last.isError
    ? linesOf(last.text).findLast((each) => each.startsWith('Error'))
    : undefined;
  if (error !== undefined)
    return { text: error.replace(/^.*(?::|desc =) (?!EOF$)/, ''), isError: true };
  const [verb] = requestOf(line)?.split(' ') ?? [];
  const text =
    verb === 'watch'
      ? lines
          .slice(
            Math.max(
              0,
              lines.findLastIndex((each) => /^(PUT|DELETE)$/.test(each)),
            ),
          )
          .join(' ')
      : verb === 'txn'
        ? lines[0]
        : lines.length === 1 ||
            (verb === 'get' && lines.length === 2 && !line.includes('--keys-only'))
          ? lines.at(-1)
          : undefined;
  // Tables, JSON and bare counts make sense only in the transcript.
  const isReadable = text !== undefined && !/^[+{[]/.test(text) && verb !== 'del';
  if (!isReadable) return { text: words.done, isError: false };
  // Requests are drawn without flags, but this one explains a stale value.
  const isSerializable = /--consistency[= ]s\b/.test(line);
  return { text: isSerializable ? words.serializable(text) : text, isError: false };
}

const isBusy = ({ activity, frozen }: ClientView): boolean => frozen || activity !== undefined;

/** Returns the name of the lock that a command has acquired, even if it has since lost it. */
function acquiredLock(entry: TranscriptEntry, { now, clients }: ClientFrame): string | undefined {
  const [verb, name] = requestOf(entry.line)?.split(' ') ?? [];
  if (verb !== 'lock' || entry.at > now) return undefined;
  // Once it has the lock, `etcdctl lock` prints its key or starts the command that it was given.
  const hasPrinted = entry.output.some(({ at, isError }) => at <= now && !isError);
  const activity = clients.find((each) => each.name === entry.client)?.activity;
  return hasPrinted || activity?.startsWith('lock ') === false ? name : undefined;
}

/** Returns whether a command has acquired a lock that no later command has taken over. */
function holdsLock(
  entry: TranscriptEntry,
  requests: readonly TranscriptEntry[],
  frame: ClientFrame,
): boolean {
  const name = acquiredLock(entry, frame);
  const latest = requests.findLast((each) => acquiredLock(each, frame) === name);
  return name !== undefined && latest === entry;
}

function clientText(
  id: string,
  requests: readonly TranscriptEntry[],
  frame: ClientFrame,
  { page, picture: { client: words } }: PictureWords,
): DrawnClient {
  const { now, clients, members } = frame;
  const entries = requests.filter(({ client }) => client === id);
  const title = isGenericClient(id) ? words.name : id;
  const busy = clients.findLast((each) => shownClientName(each.name) === id && isBusy(each));
  const started = entries.filter(({ at }) => at <= now);
  // An earlier result would look like the response to a request that this step has yet to send.
  const isAboutToSend = busy === undefined && entries.some((each) => each.isCurrent);
  const entry = started.findLast((each) => each.isCurrent || !isAboutToSend);
  const request = (entry && requestOf(entry.line)) ?? busy?.activity;
  const result = entry && resultOf(entry, now, words);
  // A client that is about to send already stands on its member's side of a partition.
  const endpoint = busy?.endpoint ?? (entry ?? entries.find((each) => each.isCurrent))?.member;
  const member = members.find((each) => members.length === 1 || isEndpoint(each, endpoint))?.name;
  const base = { name: id, title, request, member };
  if (busy?.frozen === true) return { ...base, state: 'frozen', result: page.lives.frozen };
  if ((entry?.killedAt ?? Infinity) <= now)
    return { ...base, state: 'failed', result: words.crashed };
  if (result?.isError === true) return { ...base, state: 'failed', result: result.text };
  // A client can stay busy with an earlier command after this request has its response.
  const isAnswered = result !== undefined && /^(get|put|del|txn)\b/.test(request ?? '');
  if (busy !== undefined && !isAnswered) {
    if (entry !== undefined && holdsLock(entry, requests, frame))
      return { ...base, state: 'idle', result: words.holdsLock };
    if (request?.startsWith('watch') === true)
      return { ...base, state: 'pending', result: result?.text ?? words.watching };
    const isBackground =
      result !== undefined ||
      entry === undefined ||
      request?.includes('keep-alive') === true ||
      acquiredLock(entry, frame) !== undefined;
    return { ...base, state: 'pending', result: isBackground ? words.running : page.stage.waiting };
  }
  const isEmptyRead = entry !== undefined && entry.at < now && request?.startsWith('get ') === true;
  return {
    ...base,
    state: 'idle',
    result: result?.text ?? (isEmptyRead ? words.notFound : undefined),
  };
}

type ClientStep = Pick<GuidedView, 'transcript' | 'highlights'>;

const isRequest = ({ line }: TranscriptEntry): boolean => requestOf(line) !== undefined;

/** Returns the clients that are active, or that the step uses or points at. */
function shownClients(
  frame: ClientFrame,
  { transcript, highlights }: ClientStep,
): readonly string[] {
  const wanted = new Set([
    ...highlights.flatMap(({ kind, name }) => (kind === 'client' ? (name ?? []) : [])),
    ...transcript.filter((each) => each.isCurrent && isRequest(each)).map(({ client }) => client),
    ...frame.clients.filter(isBusy).map(({ name }) => shownClientName(name)),
  ]);
  return [...wanted].slice(0, CLIENTS_MAX);
}

/** Describes the shown clients from left to right. */
export function clientTexts(
  frame: ClientFrame,
  step: ClientStep,
  words: PictureWords,
): readonly DrawnClient[] {
  const requests = step.transcript.filter(isRequest);
  // Members run clockwise, so the last ones are on the left. This order keeps links from crossing.
  const rank = (id: string): number => {
    const first = requests.find(({ client }) => client === id);
    const at = frame.members.findIndex(({ name }) => name === first?.member);
    return at <= 0 ? frame.members.length / 2 : at;
  };
  // A client without a request in the transcript started before the first step, and gets -1.
  const arrival = (id: string): number => requests.findIndex(({ client }) => client === id);
  const byArrival = (a: string, b: string): number => arrival(a) - arrival(b) || a.localeCompare(b);
  return shownClients(frame, step)
    .toSorted((a, b) => rank(b) - rank(a) || byArrival(a, b))
    .map((id) => clientText(id, requests, frame, words));
}
