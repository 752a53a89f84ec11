/**
 * Reads a remote cluster's recent changes, including deletions, by watching from a past revision.
 */

import { KVService, WatchService } from '#etcd/api/rpc.ts';
import type { WatchResponse } from '#etcd/api/gen/rpc.ts';
import {
  VALUE_BYTES_MAX,
  type ChangesQueryResult,
  type ChangesQuery,
  type KeyRange,
  type StoredChange,
} from '#protocol/data/data.ts';
import {
  baseDataResponse,
  callMember,
  fromJson,
  gatewayPathOf,
  toJson,
} from '#runtime/remote/call.ts';
import { readPermitted, type Failed } from '#runtime/remote/readable-ranges.ts';
import type { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { changedValues } from '#protocol/data/stored-value.ts';

/** Each revision has at least one change, and a watch returns full values. */
const REVISIONS_MAX = 100;
const DELETED = 1;
const RESULT = /^\{"result":(.*)\}$/;

function readLine(line: string): WatchResponse | undefined {
  const json = RESULT.exec(line.trim())?.[1];
  return json === undefined ? undefined : fromJson(WatchService.Watch, json);
}

type Watched = Pick<ChangesQueryResult, 'changes' | 'compactRevision'>;
type Revisions = Watched & Pick<ChangesQueryResult, 'revision' | 'more'>;

export async function readRevisions(
  reader: RemoteClusterReader,
  query: ChangesQuery,
): Promise<ChangesQueryResult> {
  const { member, key, rangeEnd } = query;
  const { result } = await readPermitted(reader, member, { key, rangeEnd }, (parts) =>
    readParts(reader, query, parts),
  );
  if ('trouble' in result)
    return {
      type: 'changes',
      revision: 0,
      compactRevision: 0,
      more: false,
      changes: [],
      ...baseDataResponse(member, result.trouble),
    };
  return { type: 'changes', ...result, ...baseDataResponse(member) };
}

async function readParts(
  reader: RemoteClusterReader,
  query: ChangesQuery,
  parts: readonly KeyRange[],
): Promise<Revisions | Failed> {
  const { member, before, from = 0 } = query;
  const limit = Math.max(1, query.limit);
  const now = await callMember(reader, member, KVService.Range, {
    key: parts[0]?.key ?? query.key,
    countOnly: true,
    serializable: true,
  });
  if ('trouble' in now) return now;
  const revision = Number(now.answer.header?.revision ?? 0n);
  const last = before === 0 ? revision : Math.min(before - 1, revision);
  const first = Math.max(2, from, last - Math.min(REVISIONS_MAX, limit) + 1);
  const changes: StoredChange[] = [];
  let compactRevision = 0;
  for (const found of await Promise.all(
    parts.map((part) => watchRevisions(reader, { member, ...part, first, last })),
  )) {
    if ('trouble' in found)
      return found.trouble.kind === 'too-large' && first < last
        ? readParts(reader, { ...query, from: last - Math.floor((last - first) / 10) }, parts)
        : found;
    changes.push(...found.changes.slice(0, limit + 1));
    compactRevision = Math.max(compactRevision, found.compactRevision);
  }
  const more = changes.length > limit || (compactRevision === 0 && first > 2);
  return {
    revision,
    compactRevision,
    more,
    changes: changes.toSorted((a, b) => b.modRevision - a.modRevision).slice(0, limit),
  };
}

interface RevisionRange extends Pick<ChangesQuery, 'member' | 'key' | 'rangeEnd'> {
  /** Inclusive range of main revisions. */
  readonly first: number;
  readonly last: number;
}

async function watchRevisions(
  reader: RemoteClusterReader,
  { member, key, rangeEnd, first, last }: RevisionRange,
): Promise<Watched | Failed> {
  if (first > last) return { changes: [], compactRevision: 0 };
  const request = { key, rangeEnd, startRevision: BigInt(first), prevKv: true };
  const create = {
    ...WatchService.Watch.request.create({}),
    requestUnion: { type: 'createRequest', value: request },
  };
  const answer = await reader.listen(
    member,
    gatewayPathOf(WatchService.Watch.path) ?? '',
    toJson(WatchService.Watch, create),
    (line) => {
      const response = readLine(line);
      return (
        response === undefined ||
        response.canceled ||
        response.events.some(({ kv }) => Number(kv?.modRevision ?? 0n) >= last)
      );
    },
  );
  if (answer.type === 'trouble') return { trouble: answer };
  const lines = answer.text.split('\n').flatMap((line) => readLine(line) ?? []);
  const ended = lines.find(({ canceled }) => canceled);
  const compactRevision = Number(ended?.compactRevision ?? 0n);
  if (compactRevision > first) {
    const rest = await watchRevisions(reader, {
      member,
      key,
      rangeEnd,
      first: compactRevision,
      last,
    });
    return 'trouble' in rest ? rest : { ...rest, compactRevision };
  }
  if (ended !== undefined)
    return { trouble: { type: 'trouble', kind: 'said', detail: ended.cancelReason } };
  const changes = lines
    .flatMap(({ events }) => events)
    .flatMap(({ type, kv, prevKv }): readonly StoredChange[] => {
      if (kv === undefined || Number(kv.modRevision) > last) return [];
      return [
        {
          key: kv.key,
          createRevision: Number(kv.createRevision),
          modRevision: Number(kv.modRevision),
          version: Number(kv.version),
          lease: kv.lease === 0n ? '' : BigInt.asUintN(64, kv.lease).toString(16),
          tombstone: type === DELETED,
          ...changedValues(prevKv?.value, kv.value, VALUE_BYTES_MAX),
        },
      ];
    });
  return { changes: changes.toReversed(), compactRevision };
}
