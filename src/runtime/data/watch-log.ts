/**
 * Remembers the latest events that each watcher's client received. Members cannot report them: a
 * watch that reconnects is a new watcher to them, and compaction erases the changes.
 */

import type {
  RecordedWatchResponse,
  Watch,
  WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { keyToBytes, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import { WATCHER_EVENTS_MAX, type ReceivedEvent } from '#protocol/data/data.ts';
import { terminalOf } from '#runtime/frame/actor-names.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { bytesStart } from '#base/text/shorten.ts';

/** Every checkpoint includes the log. Watches in a terminal are logged beyond this limit. */
const WATCHES_MAX = 100;
/** The page reads the rest of a value from the store, until it is compacted. */
const VALUE_BYTES = 128;

type WatcherId = Pick<Watch, 'client' | 'call' | 'id'>;

export interface LoggedWatch extends WatcherId {
  readonly process: string;
  readonly range: ByteKeyRange;
  /** The first revision that the process watched, on this stream or an earlier one. */
  since: number;
  hasEnded: boolean;
  /** Newest first. */
  events: readonly ReceivedEvent[];
}

const idOf = ({ client, call, id }: WatcherId): string => `${client} ${call} ${id}`;

function receivedEvent({ type, kv }: WatchedEvent): ReceivedEvent {
  const isTruncated = kv.value.length > VALUE_BYTES;
  const start = keyToBytes(kv.value.slice(0, VALUE_BYTES));
  const value = isTruncated ? bytesStart(start, VALUE_BYTES) : start;
  return {
    key: keyToBytes(kv.key),
    revision: kv.mod,
    value: type === 'delete' ? undefined : value,
    isTruncated,
  };
}

/** Mutable. One per run. */
export class WatchLog {
  readonly #watches: Map<string, LoggedWatch>;
  readonly #clientNamed: (name: string) => ClientActor | undefined;

  constructor(
    clientNamed: (name: string) => ClientActor | undefined,
    saved: readonly LoggedWatch[] = [],
  ) {
    this.#clientNamed = clientNamed;
    this.#watches = new Map(saved.map((watch) => [idOf(watch), watch]));
  }

  save(): readonly LoggedWatch[] {
    return [...this.#watches.values()];
  }

  find(watcher: WatcherId): LoggedWatch | undefined {
    return this.#watches.get(idOf(watcher));
  }

  watched(watch: Watch, answer: RecordedWatchResponse | undefined): void {
    if (answer === undefined) return this.#created(watch);
    const [logged, first] = [this.find(watch), answer.events[0]];
    if (logged === undefined || first === undefined) return;
    // etcdctl resumes an idle watch at the revision of its creation, not after it.
    logged.since = Math.min(logged.since, first.kv.mod);
    const newest = answer.events.slice(-WATCHER_EVENTS_MAX).map(receivedEvent).toReversed();
    logged.events = [...newest, ...logged.events].slice(0, WATCHER_EVENTS_MAX);
  }

  ended(watch: Watch): void {
    const logged = this.find(watch);
    if (logged !== undefined) logged.hasEnded = true;
  }

  #created({ client, call, id, range, startRevision, createdRevision }: Watch): void {
    const process = this.#clientNamed(client)?.calls.get(call)?.process;
    if (process === undefined) return;
    const ended = this.save().filter(({ hasEnded }) => hasEnded);
    const resumed = ended.find(
      (each) =>
        startRevision > 0 &&
        each.client === client &&
        each.process === process &&
        each.call !== call &&
        each.range.start === range.start &&
        each.range.end === range.end,
    );
    for (const each of ended)
      if (each === resumed || !this.#canResume(each)) this.#watches.delete(idOf(each));
    if (this.#watches.size >= WATCHES_MAX && terminalOf(process) === '') return;
    const { since = startRevision || createdRevision + 1, events = [] } = resumed ?? {};
    const logged = { client, call, id, process, range, since, hasEnded: false, events };
    this.#watches.set(idOf(logged), logged);
  }

  /** A watch whose stream is still open was canceled on its own, and does not come back. */
  #canResume({ client, process, call }: LoggedWatch): boolean {
    const actor = this.#clientNamed(client);
    return actor?.processes.has(process) === true && actor.calls.get(call) === undefined;
  }
}
