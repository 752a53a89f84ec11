/** Migrates the user's requests from format 1, which had no records. */

import type { FeedItem } from '#protocol/feed.ts';
import type { PanelRequest, RequestProgress } from '#protocol/panel-request.ts';
import type {
  FailureKind,
  Obstacle,
  OutdatedRead,
  RecordedRequest,
  RequestRecord,
  WriteResult,
} from '#protocol/request-record.ts';
import type { Attempt } from '#runtime/requests/attempt.ts';
import type { FollowedWrite } from '#runtime/requests/follow-write.ts';
import type { SavedRequests } from '#runtime/client-panel/saved-requests.ts';
import type { SavedRecords } from '#runtime/requests/request-records.ts';
import type { RunningRequest } from '#runtime/requests/running-request.ts';

interface Fact1 {
  readonly label: string;
  readonly kind: FailureKind;
  /** `down` had no cause. */
  readonly reason: Obstacle | undefined;
  readonly fate?: 'committed' | 'lost' | undefined;
  readonly entry?: WriteResult['entry'];
}

interface Request1 extends Omit<PanelRequest, 'progress'> {
  readonly progress?: RequestProgress & { readonly outdated?: OutdatedRead };
  readonly failure?: Omit<RecordedRequest, 'fact'> & { readonly kind: FailureKind };
  readonly fate?: Fact1['fate'];
}

interface Write1 extends Pick<FollowedWrite, 'client' | 'call' | 'mayHaveCopy' | 'supersededAt'> {
  readonly request?: bigint;
  readonly appended?: { readonly leader: number; readonly term: number; readonly index?: number };
  readonly appliedIn?: number;
}

interface Attempt1 extends Pick<
  Attempt,
  'client' | 'call' | 'member' | 'opened' | 'end' | 'error'
> {
  readonly write: Write1 | undefined;
}

interface Running1 extends Pick<RunningRequest, 'label' | 'hasTimedOut'> {
  readonly attempts: readonly Attempt1[];
}

interface Ending1 extends Omit<RecordedRequest, 'fact' | 'at'> {
  readonly process: string;
  readonly fact: Fact1;
}

export interface SavedRequests1 extends Omit<
  SavedRequests,
  'format' | 'requests' | 'typed' | 'records'
> {
  readonly format: 1;
  readonly requests: readonly (readonly [process: string, request: Request1])[];
  readonly typed?: { readonly process: string; readonly request?: Request1 } | null;
  readonly endings?: {
    readonly running: readonly (readonly [process: string, request: Running1])[];
    readonly unsettled: readonly { readonly ending: Ending1; readonly write: Write1 }[];
    readonly endedAt: number | undefined;
  };
}

export type FeedItem1 = Omit<FeedItem, 'fact'> & { readonly fact: Fact1 };

const failureOf = ({ label, kind, reason }: Fact1): RequestRecord & { type: 'request-failed' } => ({
  type: 'request-failed',
  label,
  kind,
  reason: reason?.type === 'down' ? { ...reason, cause: 'stopped' } : reason,
});

function factOf(fact: Fact1): RequestRecord {
  const { fate, entry } = fact;
  return fate === undefined
    ? failureOf(fact)
    : { ...failureOf(fact), type: 'write-settled', result: { type: fate, entry } };
}

export const migrateFeedItem = (item: FeedItem1): FeedItem => ({
  ...item,
  fact: factOf(item.fact),
});

function requestOf(old: Request1, feed: readonly FeedItem[]): PanelRequest {
  const { failure, fate, ...request } = old;
  const label = `${old.input.method} ${old.input.key}`;
  const { member, outdated } = old.progress ?? {};
  const unlisted = { member, id: 0, at: 0 };
  if (outdated !== undefined && member !== undefined) {
    const fact = { type: 'read-stale', label, member, reason: undefined, ...outdated } as const;
    return { ...request, record: { ...unlisted, fact } };
  }
  // Releases before `failure` was added kept only the output.
  const hasTimedOut = /deadline exceeded|timed out/.test(old.stderr);
  const ending = failure ?? (hasTimedOut ? { ...unlisted, kind: 'timed-out' as const } : undefined);
  if (ending === undefined) return request;
  const { kind, ...place } = ending;
  const listed = feed.find(({ id, fact }) => id === place.id && fact.type === 'request-failed');
  const reason = listed?.fact.type === 'request-failed' ? listed.fact.reason : undefined;
  return { ...request, record: { ...place, fact: factOf({ label, kind, reason, fate }) } };
}

function writeOf({ client, call, request, appended, supersededAt, ...old }: Write1): FollowedWrite {
  return {
    client,
    call,
    place: { type: 'unknown' },
    requests: request === undefined ? [] : [request],
    // What applying it did was not recorded, so an applied write must not be settled as lost.
    mayHaveCopy: old.mayHaveCopy || old.appliedIn !== undefined,
    appended: appended && { actor: appended.leader, term: appended.term, index: appended.index },
    supersededAt,
  };
}

function runningOf({ label, hasTimedOut, attempts }: Running1): RunningRequest {
  const isWatch = label.startsWith('watch');
  return {
    label,
    hasTimedOut,
    isSingleWrite: attempts.some(({ write }) => write !== undefined),
    sampledAt: 0,
    attempts: attempts.map(({ write, ...attempt }) => ({
      ...attempt,
      method: isWatch ? '/etcdserverpb.Watch/Watch' : '',
      needsQuorum: !isWatch && !label.includes('--consistency=s'),
      term: undefined,
      write: write && writeOf(write),
      stage: isWatch ? 'answering' : 'accepted',
    })),
  };
}

/** @param feed the migrated feed, which has the reasons */
export function migrateRequests(
  { endings, typed, ...saved }: SavedRequests1,
  feed: readonly FeedItem[],
): SavedRequests {
  const records: SavedRecords = {
    running: (endings?.running ?? []).map(([process, old]) => [process, runningOf(old)]),
    unsettled: (endings?.unsettled ?? []).map(({ ending, write }) => ({
      update: { ...ending, at: 0, fact: failureOf(ending.fact) },
      write: writeOf(write),
    })),
    endedAt: endings?.endedAt,
  };
  return {
    ...saved,
    format: 2,
    requests: saved.requests.map(([process, old]) => [process, requestOf(old, feed)]),
    ...(typed !== undefined && {
      typed: typed && { ...typed, request: typed.request && requestOf(typed.request, feed) },
    }),
    records,
  };
}
