import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { GuidedView, TranscriptEntry } from '#protocol/lesson-picture.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { sourceMember } from '#web/features/course/panels/members.ts';
import { otherViolations } from '#web/features/course/panels/safety-properties.ts';
import { sizeScale } from '#web/features/objects/drawing/quota-card.tsx';
import {
  featuredEntries,
  lastChange,
  outputBlocks,
  transcriptAt,
  txnParts,
} from '#web/features/course/panels/transcript-view.ts';

const command = (at: number, more: Partial<TranscriptEntry> = {}): TranscriptEntry => ({
  at,
  client: 'client',
  member: undefined,
  line: 'etcdctl get a',
  input: '',
  output: [{ at: at + 5, text: 'OK', isError: false }],
  isCurrent: false,
  ...more,
});

describe('the transcript', () => {
  const earlier = [command(10), command(20), command(30)];
  const featured = (
    entries: readonly TranscriptEntry[],
    hasCluster: boolean,
    highlights: GuidedView['highlights'] = [],
  ): readonly number[] =>
    featuredEntries(entries, { picture: { hasCluster }, highlights }).map(({ at }) => at);

  it('hides commands and output that are still in the future', () => {
    expect(transcriptAt(earlier, 22).map(({ output }) => output.length)).toEqual([1, 0]);
    expect([9, 22, 25].map((now) => lastChange(earlier, now))).toEqual([-1, 20, 25]);
  });

  it.each([
    ['\nreal\t0m0.414s\n', false],
    ['{"level":"info","msg":"saved"}\n', false],
    ['{"level":"info","msg":"fetching"}\nError: context deadline exceeded\n', true],
  ])('marks %j on standard error as an error: %s', (text, isError) => {
    const output = [{ at: 0, text, isError: true }];
    expect(outputBlocks(command(0, { output }))).toMatchObject([{ isError }]);
  });

  it('joins pieces of output, but keeps errors apart', () => {
    const output = ['a', 'b\n', 'Error'].map((text, at) => ({ at, text, isError: at === 2 }));
    expect(outputBlocks(command(0, { output })).map(({ text }) => text)).toEqual(['ab\n', 'Error']);
  });

  it('shows only the commands of the current step', () => {
    expect(featured([...earlier, command(40, { isCurrent: true })], false)).toEqual([40]);
    expect(featured(earlier, true)).toEqual([]);
  });

  it('recalls two commands if the step points at output or has no cluster', () => {
    expect(featured(earlier, true, [{ kind: 'output' }])).toEqual([20, 30]);
    expect(featured(earlier, false)).toEqual([20, 30]);
  });

  it.each([
    ['SUCCESS\n\nOK\n', ['true', 'ran', 'skipped']],
    ['FAILURE\n', ['false', 'skipped', 'ran']],
    ['Error: context deadline exceeded\n', [undefined, undefined, undefined]],
  ])('marks the parts of a transaction that printed %j', (text, outcomes) => {
    const input = 'mod("a") = "2"\n\nput a 1\n\nget a\n\n';
    const output = [{ at: 5, text, isError: false }];
    const parts = txnParts(command(0, { line: 'etcdctl txn', input, output }));
    expect(parts?.map(({ outcome }) => outcome)).toEqual(outcomes);
  });

  it('splits a transaction at empty lines, and leaves out empty parts', () => {
    const input = 'mod("a") = "2"\n\n\nget a\nget b\n\n';
    expect(txnParts(command(0, { line: 'etcdctl txn', input }))).toEqual([
      { name: 'compares', lines: ['mod("a") = "2"'] },
      { name: 'failure', lines: ['get a', 'get b'] },
    ]);
    expect(txnParts(command(0, { line: 'etcdctl put txn', input }))).toBeUndefined();
  });
});

describe('the member that panels read from', () => {
  const ahead: MemberView = {
    ...DEFAULT_MEMBER_VIEW,
    name: 'ahead',
    life: 'up',
    role: 'follower',
    applied: 9,
  };
  const leader: MemberView = { ...ahead, name: 'leader', role: 'leader', applied: 8 };

  it.each([
    ['leader', 'it has a quorum', {}],
    ['ahead', 'the leader is stale', { leadsWithoutQuorum: true }],
    ['ahead', 'the leader is down', { life: 'dead', applied: 10 }],
  ] as const)('is %s if %s', (name, _, state) => {
    expect(sourceMember([{ ...leader, ...state }, ahead])?.name).toBe(name);
  });
});

it('lists other violations only while the five safety properties hold', () => {
  expect(otherViolations(['one-vote'])).toEqual(['one-vote']);
  expect(otherViolations(['one-vote', 'election-safety'])).toEqual([]);
});

it('draws the quota only if it is set and near the database size', () => {
  expect([400, 100_000, -1, undefined].map((quota) => sizeScale(100, quota).quota)).toEqual([
    400,
    undefined,
    undefined,
    undefined,
  ]);
  expect(sizeScale(100, 400).max).toBeGreaterThan(400);
  expect(sizeScale(500, 400).max).toBeGreaterThan(500);
});

it('names a safety property as the paper does, and describes its violation', () => {
  const { name, violations } = englishLessonPanels.safety;
  expect(name('Leader append-only')).toBe('Leader Append-Only');
  expect(violations['leader-completeness'](['etcd-3', 'etcd-1'], 9)).toBe(
    'Violated: leader etcd-3 lacks committed entry 9',
  );
  expect(violations['state-machine-safety'](['etcd-3', 'etcd-1'], 9)).toBe(
    'Violated: etcd-3 and etcd-1 disagree on entry 9',
  );
});
