/**
 * Checks the v2 API's guarantees on each response as it arrives (etcd's v2 API documentation:
 * modifiedIndex, X-Etcd-Index, quorum=true):
 * - Writes are ordered by index, consistently with real time.
 * - A quorum read reflects that order.
 * - A local read returns some past state.
 * - The indexes one client sees from one member never decrease.
 */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import type { ClientCallEvent } from '#sim/state/sim-state.ts';
import { KnownChanges } from '#analysis/checker/live/known-changes.ts';
import type { SavedBlock, SavedMap } from '#analysis/checker/report/block-queue.ts';
import { BoundedMap } from '#analysis/checker/report/bounded-map.ts';
import type { Description } from '#analysis/checker/live/description.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import type { ViolationMessage } from '#protocol/violation-messages.ts';

/** Maximum number of writes and sessions to remember. The oldest are evicted. */
const REMEMBERED_MAX = 5000;
const PATH = '/v2/keys';

interface Floor {
  readonly index: number;
  readonly by: string;
}

interface OpenRequest {
  readonly name: string;
  readonly session: string;
  readonly method: string;
  readonly target: string;
  readonly isQuorum: boolean;
  readonly invokedAt: number;
  readonly floor: Floor;
  status: number;
  index: number;
  body: string;
}

interface V2Node {
  readonly key?: unknown;
  readonly value?: unknown;
  readonly dir?: unknown;
  readonly modifiedIndex?: unknown;
}

interface V2NodeResponse {
  readonly action: string;
  readonly key: string;
  /** Undefined for a deleted key or a directory. */
  readonly value: string | undefined;
  readonly isDirectory: boolean;
  readonly modified: number;
}

export interface SavedV2Checks {
  readonly open: readonly OpenRequest[];
  readonly known: SavedMap;
  readonly writers: SavedMap;
  readonly sessions: SavedMap;
  readonly newest: Floor;
}

/** The v2 checks for one cluster. */
export class V2Checks {
  readonly #tracker: PropertyTracker;
  readonly #open = new Map<string, OpenRequest>();
  readonly #known = new KnownChanges();
  readonly #writers = new BoundedMap<number, string>(REMEMBERED_MAX);
  readonly #sessions = new BoundedMap<
    string,
    { readonly index: number; readonly returnedAt: number; readonly by: string }
  >(REMEMBERED_MAX);
  #newest: Floor = { index: 0, by: '' };

  constructor(tracker: PropertyTracker) {
    this.#tracker = tracker;
  }

  /** Discards all state when the store is replaced. */
  forget(): void {
    this.#known.clear();
    this.#writers.clear();
    this.#sessions.clear();
    this.#open.clear();
    this.#newest = { index: 0, by: '' };
  }

  save(blocks: SavedBlock[]): SavedV2Checks {
    return {
      open: [...this.#open.values()],
      known: this.#known.save(blocks),
      writers: this.#writers.save(blocks),
      sessions: this.#sessions.save(blocks),
      newest: this.#newest,
    };
  }

  load(saved: SavedV2Checks, blocks: readonly SavedBlock[]): void {
    for (const request of saved.open) this.#open.set(request.name, request);
    this.#known.load(saved.known, blocks);
    this.#writers.load(saved.writers, blocks);
    this.#sessions.load(saved.sessions, blocks);
    this.#newest = saved.newest;
  }

  /**
   * Handles one event of a client call.
   * @param at virtual time in µs
   */
  hear(client: string, call: number, event: ClientCallEvent, at: number): void {
    if (event.type === 'open' ? event.target === undefined : this.#open.size === 0) return;
    const name = `${client}#${call}`;
    if (event.type === 'open') {
      const { target } = event;
      if (
        target === undefined ||
        !target.startsWith(PATH) ||
        /[?&](?:wait|recursive)=true/.test(target)
      )
        return;
      const isQuorum = event.method !== 'GET' || /[?&]quorum=true/.test(target);
      const common = {
        name,
        session: `${client} ${event.member}`,
        method: event.method,
        target,
        isQuorum,
        invokedAt: at,
      };
      this.#open.set(name, { floor: this.#newest, status: 0, index: 0, body: '', ...common });
      return;
    }
    const request = this.#open.get(name);
    if (request === undefined) return;
    if (event.type === 'http-head') {
      request.status = event.status;
      request.index = Number(
        event.headers.find(([header]) => header.toLowerCase() === 'x-etcd-index')?.[1] ?? 0,
      );
    } else if (event.type === 'http-body') {
      request.body += textOf(event.body);
      if (!event.last) return;
      this.#open.delete(name);
      if (request.index > 0) this.#close(request, at);
    } else if (event.type !== 'message') this.#open.delete(name);
  }

  #report(
    { name }: OpenRequest,
    at: number,
    message: ViolationMessage,
    ...events: readonly Description[]
  ): void {
    this.#tracker.violated({
      property: 'v2-order',
      members: [name],
      index: 0,
      at: simTime(at),
      message,
      events: events.map(String),
    });
  }

  #close(request: OpenRequest, at: number): void {
    this.#tracker.checked('v2-order', at);
    const answer = request.status < 300 ? parseNodeResponse(request.body) : undefined;
    const text = `${request.name}, ${(request.invokedAt / 1000).toFixed(3)} ms to ${(at / 1000).toFixed(3)} ms: ${request.method} ${request.target} → ${request.status}, index ${request.index}${answer === undefined ? '' : `, modified ${answer.modified}`}`;
    this.#checkSession(request, at, text);
    if (answer !== undefined && request.method !== 'GET')
      this.#takeWrite(request, answer, at, text);
    else if (request.method === 'GET') this.#checkRead(request, answer, at, text);
  }

  #checkSession(request: OpenRequest, at: number, text: string): void {
    const { session, index, invokedAt } = request;
    const before = this.#sessions.get(session);
    if (before !== undefined && index < before.index) {
      if (before.returnedAt < invokedAt)
        this.#report(
          request,
          at,
          { kind: 'v2IndexDecreased', values: { index, before: before.index } },
          before.by,
          text,
        );
      return;
    }
    this.#sessions.set(session, { index, returnedAt: at, by: text });
  }

  #takeWrite(
    request: OpenRequest,
    { key, value, modified, isDirectory }: V2NodeResponse,
    at: number,
    text: string,
  ): void {
    const other = this.#writers.get(modified);
    if (other !== undefined)
      this.#report(
        request,
        at,
        { kind: 'v2IndexReused', values: { index: modified } },
        other,
        text,
      );
    this.#writers.set(modified, text);
    if (modified <= request.floor.index)
      this.#report(
        request,
        at,
        { kind: 'v2StaleWrite', values: { index: modified, floor: request.floor.index } },
        request.floor.by,
        text,
      );
    if (!isDirectory) this.#learn(request, key, modified, value, at, text);
    this.#raise(Math.max(modified, request.index), text);
  }

  #raise(index: number, by: string): void {
    if (index > this.#newest.index) this.#newest = { index, by };
  }

  #learn(
    request: OpenRequest,
    key: string,
    revision: number,
    value: string | undefined,
    at: number,
    text: string,
  ): void {
    const known = this.#known.learn({ key, revision, value, whole: undefined, by: text });
    if (known !== undefined)
      this.#report(
        request,
        at,
        { kind: 'v2ValueChanged', values: { key, index: revision } },
        known.by,
        text,
      );
  }

  #checkRead(
    request: OpenRequest,
    answer: V2NodeResponse | undefined,
    at: number,
    text: string,
  ): void {
    const { index, isQuorum, floor } = request;
    if (isQuorum && index < floor.index)
      this.#report(
        request,
        at,
        { kind: 'v2StaleQuorumRead', values: { index, floor: floor.index } },
        floor.by,
        text,
      );
    if (isQuorum) this.#raise(index, text);
    if (answer === undefined || answer.isDirectory) return;
    const last = this.#known.lastAt(answer.key, index);
    if (last !== undefined && last.revision > answer.modified)
      this.#report(
        request,
        at,
        {
          kind: 'v2StaleRead',
          values: { key: answer.key, modified: answer.modified, index, changed: last.revision },
        },
        last.by,
        text,
      );
    this.#learn(request, answer.key, answer.modified, answer.value, at, text);
  }
}

const textOf = (body: Bytes): string => fromUtf8(body);

/** Parses a successful response body. Returns undefined unless it describes a single node. */
function parseNodeResponse(body: string): V2NodeResponse | undefined {
  let parsed: { readonly action?: unknown; readonly node?: V2Node } | null;
  try {
    parsed = JSON.parse(body) as typeof parsed; // Each field is validated below.
  } catch {
    return undefined;
  }
  const { action, node } = parsed ?? {};
  if (
    typeof action !== 'string' ||
    typeof node?.key !== 'string' ||
    typeof node.modifiedIndex !== 'number'
  )
    return undefined;
  const isGone = action === 'delete' || action === 'compareAndDelete' || action === 'expire';
  const value = isGone || typeof node.value !== 'string' ? undefined : node.value;
  return {
    action,
    key: node.key,
    value,
    isDirectory: node.dir === true,
    modified: node.modifiedIndex,
  };
}
