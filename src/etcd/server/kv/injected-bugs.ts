/**
 * Deliberate client-visible bugs that prove each guarantee is checked: wrong watch and read
 * responses, and bit rot in the store. Each is a rule in `#base/broken-rule.ts`, and none is active
 * in a normal run.
 */

import type {
  RangeRequest,
  RangeResponse,
  ResponseHeader,
  WatchResponse,
} from '#etcd/api/gen/rpc.ts';
import { utf8 } from '#base/bytes.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { toEventMessage } from '#etcd/server/responses/kv-messages.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { rangeIn } from '#etcd/server/kv/put-range-delete.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';

type PartialWatchResponse = Partial<WatchResponse> & Pick<WatchResponse, 'events'>;

/** Returns the corrupted responses to send in place of a watch response. */
export function corruptWatchResponse(
  server: ServerState,
  answer: PartialWatchResponse,
): readonly PartialWatchResponse[] {
  const revision = Number(answer.header?.revision ?? 0n);
  const { events } = answer;
  if (events.length === 0)
    return isRuleDisabled(server.config, 'watch-early-bookmark')
      ? [{ ...answer, header: laterBy(answer.header, 5n) }]
      : [answer];
  if (isRuleDisabled(server.config, 'watch-lose') && revision % 7 === 0) return [];
  if (isRuleDisabled(server.config, 'watch-repeat') && revision % 5 === 0) return [answer, answer];
  if (isRuleDisabled(server.config, 'watch-reorder'))
    return [{ ...answer, events: [...events, ...earlierEvents(server, revision - 1)] }];
  if (isRuleDisabled(server.config, 'watch-split'))
    return events.map((event) => ({ ...answer, events: [event] }));
  if (isRuleDisabled(server.config, 'watch-wrong-prev'))
    return [{ ...answer, events: events.map((event) => ({ ...event, prevKv: event.kv })) }];
  if (isRuleDisabled(server.config, 'watch-wrong-create')) {
    const spoil = ({ kv, ...event }: (typeof events)[number]) => ({
      ...event,
      kv: kv === undefined ? undefined : { ...kv, createRevision: kv.modRevision, version: 1n },
    });
    return [{ ...answer, events: events.map(spoil) }];
  }
  return [answer];
}

const laterBy = (header: ResponseHeader | undefined, by: bigint): ResponseHeader | undefined =>
  header === undefined ? undefined : { ...header, revision: header.revision + by };

const earlierEvents = ({ machine: { kv } }: ServerState, revision: number) =>
  kv.changesBetween(revision, revision).map((change) =>
    toEventMessage({
      type: change.tombstone ? 'delete' : 'put',
      kv: change,
    }),
  );

/** Corrupts a range response with wrong values or data from an earlier revision. */
export function corruptRangeResponse(
  server: ServerState,
  request: RangeRequest,
  response: RangeResponse,
  call: number,
): RangeResponse {
  if (isRuleDisabled(server.config, 'read-other-value'))
    return { ...response, kvs: response.kvs.map((kv) => ({ ...kv, value: utf8('rotten') })) };
  const { kv } = server.machine;
  const past = Math.max(1, kv.compactRevision + 1, kv.currentRevision - STALE_BY);
  if (
    !isRuleDisabled(server.config, 'revision-back') ||
    !request.serializable ||
    request.revision !== 0n ||
    call % 2 === 0
  )
    return response;
  const stale = rangeIn(kv, { ...request, revision: BigInt(past) }, versionRules(server.config));
  const header = {
    clusterId: server.clusterId,
    memberId: server.self,
    raftTerm: BigInt(server.machine.appliedTerm),
    revision: BigInt(past),
  };
  return stale.ok ? { ...stale.response, header } : response;
}
const STALE_BY = 20;

/**
 * Deliberately reintroduces etcd issue 17529. A compacted watcher whose stream is too full for the
 * cancellation skips to the latest revision. It receives neither the missed events nor the
 * cancellation.
 */
export function skipCompactedWatchers({ machine: { kv } }: ServerState): void {
  for (const watcher of kv.unsyncedWithoutRoom()) {
    if (watcher.minRevision >= kv.compactRevision) continue;
    watcher.minRevision = kv.currentRevision + 1;
    // The next sync pass will find it ahead of the store.
    watcher.restored = true;
  }
}

/** Age of the value to corrupt, in revisions. */
const ROT_AGE = 20;

/** Corrupts a historical value in one member's store. Reads at newer revisions do not show it. */
export function corruptHistory(server: ServerState): void {
  if (!isRuleDisabled(server.config, 'rot-history') || !server.config.name.endsWith('2')) return;
  const { kv } = server.machine;
  const [old] = kv.changesBetween(kv.currentRevision - ROT_AGE, kv.currentRevision - ROT_AGE);
  if (old === undefined || old.tombstone || (kv.get(old.key)?.modRevision ?? 0) === old.modRevision)
    return;
  kv.corrupt(old, utf8('rotten'));
}
