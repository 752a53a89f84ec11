import { describe, expect, it } from 'vitest';

import type { RemoteClusterView, RemoteMemberView, RemoteStatus } from '#protocol/remote.ts';
import {
  changesBetween,
  EMPTY_SAMPLE_HISTORY,
  SAMPLES_MAX,
  withEarlierSamples,
  withSample,
  type SampleHistory,
} from '#web/features/remote/sample-history.ts';

const status = (leader: string, term: number): RemoteStatus => ({
  version: '3.5.16',
  term,
  leader,
  index: 9,
  applied: 9,
  revision: 1,
  dbSize: 1,
  dbSizeInUse: 1,
  quota: undefined,
});
const member = (
  id: string,
  reported: RemoteStatus | undefined,
  alarms: readonly string[] = [],
): RemoteMemberView => ({
  id,
  name: `m${id}`,
  isLearner: false,
  clientUrls: [],
  peerUrls: [],
  status: reported,
  endpoints: [`http://127.0.0.1:${id}`],
  alarms,
});
const cluster = (...members: readonly RemoteMemberView[]): RemoteClusterView => ({
  id: 'c',
  mayWrite: false,
  members,
  endpoints: [],
});

describe('remote cluster sample history', () => {
  it('detects changes in leader, alarms, membership and responsiveness', () => {
    const before = cluster(member('1', status('1', 2)), member('2', status('1', 2), ['NOSPACE']));
    const after = cluster(member('2', status('2', 3)), member('3', undefined));
    expect(changesBetween(before, after)).toEqual([
      { type: 'leader', member: 'm2', term: 3 },
      { type: 'alarm-over', member: 'm2', alarm: 'NOSPACE' },
      { type: 'joined', member: 'm3' },
      { type: 'left', member: 'm1' },
    ]);
    expect(changesBetween(after, cluster(member('2', undefined), member('3', undefined)))).toEqual([
      { type: 'no-leader', member: '' },
      { type: 'silent', member: 'm2' },
    ]);
  });

  it('does not report membership changes when no member responds', () => {
    const one = cluster(member('1', status('1', 2)));
    expect(changesBetween(one, cluster()).map(({ type }) => type)).toEqual(['no-leader', 'silent']);
    expect(changesBetween(cluster(), one).map(({ type }) => type)).toEqual(['leader']);
  });

  it('retains at most SAMPLES_MAX samples and their changes', () => {
    let timeline: SampleHistory = EMPTY_SAMPLE_HISTORY;
    for (let at = 1; at <= SAMPLES_MAX + 5; at++)
      timeline = withSample(timeline, {
        at,
        cluster: cluster(member('1', status('1', at < 4 ? 2 : 3))),
      });
    expect([timeline.samples.length, timeline.samples[0]?.at, timeline.changes]).toEqual([
      SAMPLES_MAX,
      6,
      [],
    ]);
    timeline = withSample(timeline, { at: 9e9, cluster: cluster(member('1', status('1', 4))) });
    expect(timeline.changes).toEqual([
      { at: 9e9, change: { type: 'leader', member: 'm1', term: 4 } },
    ]);
  });

  it('restores samples after a reload, except those of a different cluster at the same endpoints', () => {
    const seen = (at: number, id: string, term: number) => ({
      at,
      cluster: { ...cluster(member('1', status('1', term))), id },
    });
    const now = withSample(EMPTY_SAMPLE_HISTORY, seen(9, 'c', 4));
    const timeline = withEarlierSamples(now, [
      seen(1, 'other', 1),
      seen(2, 'c', 2),
      seen(3, '', 3),
      seen(9, 'c', 4),
    ]);
    expect(timeline.samples.map(({ at }) => at)).toEqual([2, 3, 9]);
    expect(timeline.changes.map(({ at }) => at)).toEqual([3, 9]);
    expect(withEarlierSamples(now, [])).toEqual(now);
  });
});
