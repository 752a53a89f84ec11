/**
 * History of a remote cluster: one sample per response, plus the changes between consecutive
 * samples. The state between samples is unknown.
 */

import type { RemoteClusterView, RemoteMemberView } from '#protocol/remote.ts';
import { leaderOf, memberDisplayName } from '#web/features/remote/remote-frame.ts';

export interface Sample {
  /** Unix milliseconds. */
  readonly at: number;
  readonly cluster: RemoteClusterView;
}

export type ClusterChange =
  | { readonly type: 'leader'; readonly member: string; readonly term: number }
  | {
      readonly type: 'no-leader' | 'silent' | 'answers' | 'joined' | 'left';
      readonly member: string;
    }
  | { readonly type: 'alarm' | 'alarm-over'; readonly member: string; readonly alarm: string }
  | { readonly type: 'version'; readonly member: string; readonly version: string };

/** A change and the timestamp of the first sample that shows it. */
export interface ObservedChange {
  readonly at: number;
  readonly change: ClusterChange;
}

export interface SampleHistory {
  /** Oldest first. */
  readonly samples: readonly Sample[];
  readonly changes: readonly ObservedChange[];
}

/** Stores samples across reloads. */
export interface SampleStore {
  /** Returns the samples stored for the same endpoints, oldest first. */
  earlier(cluster: RemoteClusterView): Promise<readonly Sample[]>;
  keep(sample: Sample): Promise<void>;
}

export const EMPTY_SAMPLE_HISTORY: SampleHistory = { samples: [], changes: [] };

/** Three hours at one sample every two seconds. The oldest samples are dropped. */
export const SAMPLES_MAX = 5400;

function changesOf(
  before: RemoteMemberView,
  after: RemoteMemberView,
  member: string,
): readonly ClusterChange[] {
  const changes: ClusterChange[] = [];
  if (before.status !== undefined && after.status === undefined)
    changes.push({ type: 'silent', member });
  if (before.status === undefined && after.status !== undefined)
    changes.push({ type: 'answers', member });
  if (
    before.status !== undefined &&
    after.status !== undefined &&
    before.status.version !== after.status.version
  )
    changes.push({ type: 'version', member, version: after.status.version });
  for (const alarm of after.alarms)
    if (!before.alarms.includes(alarm)) changes.push({ type: 'alarm', member, alarm });
  for (const alarm of before.alarms)
    if (!after.alarms.includes(alarm)) changes.push({ type: 'alarm-over', member, alarm });
  return changes;
}

/**
 * Returns the changes between two samples. Membership changes are not reported if either sample had
 * no responses.
 */
export function changesBetween(
  before: RemoteClusterView,
  after: RemoteClusterView,
): readonly ClusterChange[] {
  const changes: ClusterChange[] = [];
  const [old, now] = [leaderOf(before), leaderOf(after)];
  if (now !== undefined && (old?.id !== now.id || old.term !== now.term))
    changes.push({ type: 'leader', member: now.name, term: now.term });
  if (old !== undefined && now === undefined) changes.push({ type: 'no-leader', member: '' });
  const areListed = before.members.length > 0 && after.members.length > 0;
  for (const member of after.members) {
    const earlier = before.members.find(({ id }) => id === member.id);
    const name = memberDisplayName(after, member);
    if (earlier !== undefined) changes.push(...changesOf(earlier, member, name));
    else if (areListed) changes.push({ type: 'joined', member: name });
  }
  for (const member of before.members) {
    if (after.members.some(({ id }) => id === member.id)) continue;
    const name = memberDisplayName(before, member);
    if (areListed) changes.push({ type: 'left', member: name });
    else if (member.status !== undefined) changes.push({ type: 'silent', member: name });
  }
  return changes;
}

const changesFrom = (before: Sample, { at, cluster }: Sample): readonly ObservedChange[] =>
  changesBetween(before.cluster, cluster).map((change) => ({ at, change }));

export function withSample({ samples, changes }: SampleHistory, sample: Sample): SampleHistory {
  const last = samples.at(-1);
  const kept = [...samples, sample].slice(-SAMPLES_MAX);
  const since = kept[0]?.at ?? 0;
  return {
    samples: kept,
    changes: [
      ...changes.filter(({ at }) => at >= since),
      ...(last === undefined ? [] : changesFrom(last, sample)),
    ],
  };
}

/**
 * Prepends samples recorded before the page loaded, skipping those of a different cluster at the
 * same endpoints.
 */
export function withEarlierSamples(
  { samples }: SampleHistory,
  earlier: readonly Sample[],
): SampleHistory {
  const first = samples[0]?.at ?? Infinity;
  const all = [...earlier.filter(({ at }) => at < first), ...samples].slice(-SAMPLES_MAX);
  const id = all.findLast(({ cluster }) => cluster.id !== '')?.cluster.id;
  const own = all.slice(
    all.findLastIndex(({ cluster }) => cluster.id !== '' && cluster.id !== id) + 1,
  );
  return {
    samples: own,
    changes: own.flatMap((sample, i) => (i === 0 ? [] : changesFrom(own[i - 1] ?? sample, sample))),
  };
}
