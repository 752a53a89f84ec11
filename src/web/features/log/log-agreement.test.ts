import { describe, expect, it } from 'vitest';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { LogCell, MemberView, PeerProgress } from '#protocol/frame.ts';
import type { SafetyView } from '#protocol/safety.ts';
import { english } from '#i18n/en/page.ts';
import { canCompareLogs, logStatus } from '#web/features/log/log-agreement.ts';

/** Returns members whose logs have the given terms, one digit per entry. `*` marks a leader. */
const logs = (...rows: readonly string[]): MemberView[] =>
  rows
    .map((row) => row.replace('*', ''))
    .map((row, at) => ({
      ...DEFAULT_MEMBER_VIEW,
      ...(row !== rows[at] && {
        role: 'leader',
        term: Number(row.at(-1)),
        progress: rows.map((_, i) => ({ name: `etcd-${i + 1}` }) as PeerProgress),
      }),
      name: `etcd-${at + 1}`,
      lastTerm: Number(row.at(-1) ?? 0),
      lastIndex: row.length,
      log: {
        compactedTo: 0,
        bootstrapTo: 0,
        cells: Array.from(row, (term, i) => ({ index: i + 1, term: Number(term) }) as LogCell),
      },
    }));

describe('logStatus', () => {
  it.each([
    [['122', '122'], 'Both logs match'],
    [['122', '12', '122'], 'etcd-2 is behind'],
    [['1222', '*123', '12'], 'etcd-3 is behind · etcd-1 has diverged'],
    [['*122', '*123'], 'etcd-1 has diverged'],
    [['12', '*1333'], 'etcd-1 has diverged'],
    [['*122', '123'], 'Logs conflict at index 3'],
    // Before the election in Figure 7, it is still open which logs will be overwritten.
    [['1114455666', '11144556666', '111445566677', '11122233333'], 'Logs conflict at index 4'],
    // Figure 7 of the Raft paper, after the leader has appended its empty entry.
    [
      [
        '*11144556668',
        '111445566',
        '1114',
        '11144556666',
        '111445566677',
        '1114444',
        '11122233333',
      ],
      '2 logs are behind · 4 logs have diverged',
    ],
  ])('describes %j as "%s"', (rows, status) => {
    expect(logStatus(logs(...rows), english)).toBe(status);
  });

  it('does not say that the log of a wiped member matches', () => {
    expect(logStatus(logs('12', ''), english)).toBe('etcd-2 is behind');
  });

  it('leaves out a removed member, with or without a leader', () => {
    const [removed] = logs('1', '1', '1').slice(2);
    for (const members of [logs('*122', '122'), logs('122', '122')])
      expect(logStatus(members.concat(removed ?? []), english, true, ['etcd-3'])).toBe(
        'Both logs match',
      );
  });

  it('does not say that logs match after a violation', () => {
    expect(logStatus(logs('12', '12'), english, false)).toBeUndefined();
  });

  it('does not compare a single log, empty logs or separate clusters', () => {
    expect(logStatus(logs('12'), english)).toBeUndefined();
    expect(logStatus(logs('', ''), english)).toBeUndefined();
    const separate = logs('12', '12').map((each) => ({ ...each, role: 'leader' as const }));
    expect(logStatus(separate, english)).toBeUndefined();
  });
});

it('does not compare logs after a guarantee of Raft is violated', () => {
  const check = (group: SafetyView['group'], state: SafetyView['state']): boolean =>
    canCompareLogs([{ group, state } as SafetyView]);
  expect(check('raft', 'violated')).toBe(false);
  expect(check('raft', 'holds')).toBe(true);
  expect(check('clients', 'violated')).toBe(true);
});
