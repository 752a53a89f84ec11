/** Lists an example's requests with their outcomes, and the faults between them. */

import type { PictureMessages } from '#i18n/en/picture.ts';
import type { FaultRow, RequestRow } from '#protocol/examples.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { shownClientName, type TranscriptEntry } from '#protocol/lesson-picture.ts';
import type { DrawnClient } from '#web/features/cluster/drawing/cluster-data.ts';
import {
  outputBlocks,
  transcriptAt,
  txnParts,
} from '#web/features/course/panels/transcript-view.ts';
import { requestOf, resultOf } from '#web/features/course/picture/drawing/client-text.ts';

type Words = PictureMessages['client'] & { readonly waiting: string };

/** The flags that change what a request returns. */
const SIGNIFICANT_FLAGS = / --(?:rev|consistency|learner)\S*/g;
const FAULTS: ReadonlySet<FaultRow['kind']> = new Set([
  'crash',
  'restart',
  'freeze',
  'thaw',
  'cut',
  'heal',
]);

/**
 * Hides shell variables, whose values the transcript lacks. `$ETCD_3` holds the ID of etcd-3. The
 * revision, member or lease that is a command's only argument is left to its result.
 */
const withoutVariables = (request: string): string =>
  request
    .replaceAll(/\$ETCD_(\d)\b/g, 'etcd-$1')
    .replace(/^(compact|move-leader|lease \S+) \$\w+$/, '$1');

/** Returns undefined for lines such as assignments, whose output is not etcd's response. */
function requestText(entry: TranscriptEntry): string | undefined {
  if (entry.exact !== undefined) return entry.exact.request;
  const [, variable, count, body] =
    /^for (\w+) in \$\(seq (\d+)\); do ([^;]*); done$/.exec(entry.line) ?? [];
  const line = body ?? entry.line;
  if (!/^(?:etcdctl|curl) [^|]*$/.test(line)) return undefined;
  const path = /^curl .*?:\d+(\/[^\s']*)/.exec(line)?.[1];
  const compares = txnParts(entry)?.find(({ name }) => name === 'compares')?.lines ?? [];
  const request =
    path === undefined
      ? [requestOf(line.replace(/ -- .*/, '')), ...compares].join(' ')
      : `${/ -X(\w+)/.exec(line)?.[1] ?? 'curl'} ${path}`;
  const flags = line.match(SIGNIFICANT_FLAGS) ?? [];
  const inner = requestOf(/ -- sh -c '([^']*)/.exec(line)?.[1] ?? '');
  if (inner !== undefined) return `${request}; ${inner}`;
  const text = `${withoutVariables(request)}${flags.join('')}`;
  if (count === undefined) return text;
  // A word with the loop's variable becomes its first and last value, as in `k1…k16`.
  const counter = new RegExp(String.raw`\$(?:${variable}\b|\{${variable}\})`, 'g');
  const asRange = (word: string): string =>
    [...new Set(['1', count].map((value) => word.replaceAll(counter, value)))].join('…');
  return `${count} × ${text.replaceAll(/\S+/g, asRange)}`;
}

/** Returns the gist of a command's output. There is room for more of it than on a client. */
function outcomeOf(entry: TranscriptEntry, words: Words): ReturnType<typeof resultOf> {
  const printed = outputBlocks(entry)
    .map(({ text }) => text)
    .join('');
  const [, canceled, rejected] =
    /^watch was canceled \((.*)\)|^\{"errorCode":\d+,"message":"([^"]*)/m.exec(printed) ?? [];
  const error = canceled ?? rejected;
  if (error !== undefined) return { text: error.replace(/^.*: /, ''), isError: true };
  const brief = resultOf(entry, Infinity, words);
  if (brief === undefined || brief.isError) return brief;
  const events = [...printed.matchAll(/^PUT\n.*\n(.*)|^(DELETE)$|"mod_revision":"(\d+)"/gm)].map(
    ([, value, deletion, revision]) => value ?? deletion ?? `revision ${revision}`,
  );
  if (/\bwatch\b/.test(requestOf(entry.line) ?? ''))
    return events.length === 0 ? undefined : { text: events.join(', '), isError: false };
  const [, field, number] = /"(revision|Version)" ?: ?(\d+)/.exec(printed) ?? [];
  if (field !== undefined) return { text: `${field} ${number}`, isError: false };
  const transfer = /^Leadership transferred (.*)/.exec(printed)?.[1];
  if (transfer !== undefined) return { text: transfer, isError: false };
  // These print IDs, or the alarms that they have cleared.
  const isAdministrative = /^etcdctl (?:member|alarm disarm|snapshot)/.test(entry.line);
  return isAdministrative ? { text: words.done, isError: false } : brief;
}

/** Returns the requests that have started by the frame's time, oldest first. */
export function requestRows(
  transcript: readonly TranscriptEntry[],
  { now, clients, members }: Pick<Frame, 'now' | 'clients' | 'members'>,
  words: Words,
): readonly RequestRow[] {
  const started = transcriptAt(transcript, now);
  const nameOf = (id: string): string => members.find((each) => each.id === id)?.name ?? id;
  return started.flatMap((entry) => {
    const request = requestText(entry);
    if (request === undefined) return [];
    const { at: sentAt, client, member } = entry;
    const outcome = outcomeOf(entry, words);
    const isBusy = clients.some(
      ({ name, activity }) => shownClientName(name) === client && activity !== undefined,
    );
    const isLatest = !started.some((each) => each.client === client && each.at > sentAt);
    // A client such as `admin` can have several requests open, as `admin_1` and `admin_2`.
    const hasReplyToCome = transcript.some(
      (each) =>
        each.at === sentAt && each.line === entry.line && each.output.some(({ at }) => at > now),
    );
    const isPending =
      outcome === undefined &&
      (entry.exact === undefined
        ? (isLatest || hasReplyToCome) && (isBusy || sentAt === now)
        : entry.exact.state === 'running');
    const pending = /\bwatch\b/.test(request)
      ? words.watching
      : request.includes(';')
        ? words.running
        : words.waiting;
    const ended = request.startsWith('get ') ? words.notFound : words.done;
    const silent = (entry.exact?.state ?? 'done') === 'done' ? ended : words.stopped;
    const result =
      outcome?.text.replaceAll(/\b[\da-f]{15,16}\b/g, nameOf) ?? (isPending ? pending : silent);
    const state = isPending ? 'pending' : outcome?.isError === true ? 'failed' : 'idle';
    const at = (outcome && entry.output.at(-1)?.at) ?? sentAt;
    return { type: 'request', at, sentAt, client, member, request, result, state };
  });
}

/**
 * Returns each client once, with its latest request and the outcome, even after it has ended.
 * @param splitAt the start of the current partition. Inside it, an earlier OK would look like a
 * write that a minority has committed.
 */
export function clientsWithOutcomes(
  clients: readonly DrawnClient[],
  requests: readonly RequestRow[],
  splitAt = 0,
): readonly DrawnClient[] {
  const byName = new Map(clients.map((client) => [shownClientName(client.name), client]));
  return [...byName].map(([name, process]) => {
    const client = { ...process, title: shownClientName(process.title) };
    const latest = requests.findLast((each) => each.client === name);
    if (latest === undefined || client.state === 'frozen') return client;
    const { request, result, state, member } = latest;
    if (result === 'OK' && latest.at < splitAt) return client;
    // The user may have sent a different request since. A lock runs other commands itself.
    const [verb = ''] = request.replace(/^curl/, 'http').split(' ');
    if (verb !== 'lock' && client.request?.startsWith(verb) === false) return client;
    return { ...client, request, result, state, member: client.member ?? member };
  });
}

/** Returns the faults up to `now`. One that hits several members at once is listed once. */
export function faultRows(timeline: readonly TimelineItem[], now: number): readonly FaultRow[] {
  const rows = new Map<string, FaultRow>();
  for (const item of timeline) {
    if (item.type !== 'mark' || item.at > now || !FAULTS.has(item.kind)) continue;
    if (item.kind === 'heal' && ![...rows.values()].some(({ kind }) => kind === 'cut')) continue;
    const key = `${Math.round(item.at / 1000)} ${item.kind} ${item.isRemoved}`;
    const labels = new Set([...(rows.get(key)?.label.split(', ') ?? []), item.label]);
    rows.set(key, { ...item, label: [...labels].join(', ') });
  }
  return [...rows.values()];
}
