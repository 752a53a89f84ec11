import { describe, expect, it } from 'vitest';
import { createPrng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import type { ManualSetup, ManualView } from '#protocol/manual-run.ts';
import { formatMoves, parseMoves } from '#protocol/move-text.ts';
import { ManualCluster } from '#runtime/manual/cluster.ts';
import { possibleMoves } from '#runtime/manual/possible-moves.ts';
import { viewOf } from '#runtime/manual/view.ts';
import { CONDITIONS } from '#runtime/puzzles/conditions.ts';
import { movesOf, randomMove } from '#runtime/testing/manual-moves.ts';

/** Elects S1, and then makes the moves. */
const after = (moves: string, broken: ManualSetup['broken'] = []): ManualCluster =>
  new ManualCluster({ members: 3, broken }, movesOf(`timeout S1, deliver-all, ${moves}`));
const viewAfter = (moves: string): ManualView => viewOf(after(moves));

describe('messages', () => {
  it.each([
    ['write S1, cut S3 S1', 'cut'],
    ['cut S1 S3, write S1', 'cut'],
    ['crash S3, write S1', 'dead'],
    ['write S1, crash S3, deliver append S1 S3', 'dead'],
    ['write S1, drop append S1 S3', 'dropped'],
  ])('are lost after %s', (moves, reason) => {
    expect(viewAfter(moves)).toMatchObject({
      messages: [{ to: 'S2', carried: [{ label: 'x=pear' }] }],
      handled: [{ to: 'S3', lost: { reason } }],
    });
  });

  it('outlast a crash of their sender or receiver', () => {
    const { members } = viewAfter('write S1, crash S1, crash S2, restart S2, deliver-all');
    expect(members.map(({ lastIndex }) => lastIndex)).toEqual([2, 2, 2]);
  });

  it('can be duplicated and reordered', () => {
    const { messages, rules } = viewAfter(
      'write S1, duplicate append S1 S2, write S1, deliver append S1 S2 3',
    );
    expect(messages.at(-1)?.kind).toBe('append-nack');
    expect(rules).toContainEqual({ rule: 'check-previous', member: 'S2' });
    expect(new Set(messages.map(({ id }) => id)).size).toBe(5);
  });
});

it.each([
  ['write S1, deliver append S1 S2', 'pending'],
  ['write S1, deliver append S1 S2, deliver append-reply S2 S1', 'ok'],
  ['write S1, crash S1', 'error'],
  ['read S1, timeout S2, deliver vote S2 S1', 'error'],
  ['isolate S1, timeout S2, deliver-all, read S1', 'pending'],
])('a request after %s is %s', (moves, outcome) => {
  expect(viewAfter(moves).requests).toMatchObject([{ client: 'Anna', outcome }]);
});

it('counts the confirmations of a read, and then answers it', () => {
  const moves = 'write S1, deliver-all, read S1';
  expect(viewAfter(moves).tallies).toMatchObject([{ subject: 'read', counted: 1, quorum: 2 }]);
  expect(viewAfter(`${moves}, deliver-all`).requests[1]).toMatchObject({ value: 'pear' });
});

it('recovers the value and the configuration on a restart', () => {
  expect(viewAfter('write S1, remove S1 S3, deliver-all, crash S2, restart S2')).toMatchObject({
    values: { S2: 'pear' },
    membership: { removed: ['S3'], voterCounts: { S2: 2 } },
  });
});

it('shows overwritten entries', () => {
  const [first] = viewAfter('timeout S2, write S1, deliver-all').members;
  expect(first?.log.overwritten).toEqual([{ index: 2, term: 1, kind: 'normal', label: 'x=pear' }]);
});

it('refuses impossible moves, and changes nothing', () => {
  const cluster = after('crash S3');
  const before = viewOf(cluster);
  const moves =
    'write S2, timeout S1, timeout S3, crash S9, cut S1 S1, drop vote S1 S2, deliver-all';
  expect(movesOf(moves).filter((move) => cluster.play(move))).toEqual([]);
  expect(viewOf(cluster)).toEqual(before);
});

it('does not blame a leader whose votes arrive after a later term has committed', () => {
  const cluster = after(`write S1, drop append S1 S2, drop append S1 S3,
    timeout S3, deliver vote S3 S1, deliver vote S3 S2,
    timeout S1, deliver vote S1 S2, deliver vote-reply S2 S1,
    deliver append S1 S2, deliver append-reply S2 S1, deliver append S1 S2, deliver append-reply S2 S1,
    deliver vote-reply S2 S3`);
  expect(viewOf(cluster).members).toMatchObject([
    { role: 'leader', term: 3, commit: 3 },
    { role: 'follower' },
    { role: 'leader', term: 2 },
  ]);
  expect(cluster.violations).toEqual([]);
});

it('random moves never break correct Raft', () => {
  let commits = 0;
  const runs = sampleSize(200);
  for (let seed = 0; seed < runs; seed++) {
    const prng = createPrng(seed, 'moves');
    const cluster = new ManualCluster({
      members: 3 + (seed % 3),
      maxAppendEntries: seed % 2 ? 1 : 9,
    });
    const test = CONDITIONS['any-violation'](cluster);
    let problem: unknown;
    for (let left = 200; left > 0; left--) {
      cluster.play(randomMove(prng, possibleMoves(cluster)));
      problem ??= test() ?? cluster.members.find(({ crash }) => crash)?.crash;
    }
    expect(problem, `seed ${seed}`).toBeUndefined();
    commits += cluster.commits.length;
  }
  expect(commits).toBeGreaterThan(runs * 3);
});

it('shows a failed assertion as a crashed member, also after a restart', () => {
  const removeEveryone = `remove S1 S2, remove S1 S3, cut S1 S3, crash S1, deliver-all,
    timeout S2, deliver vote S2 S3, deliver vote-reply S3 S2, remove S2 S1, deliver-all`;
  for (const moves of [removeEveryone, `${removeEveryone}, restart S2`]) {
    const [, second] = viewOf(after(moves, ['many-conf-changes'])).members;
    expect(second).toMatchObject({ life: 'crashed', ended: 'assertion' });
    expect(second?.crash).toContain('voters');
  }
});

describe('the text of moves', () => {
  it('round-trips every type', () => {
    const moves = possibleMoves(after('crash S3, cut S2 S3, write S1, write S1'));
    expect(new Set(moves.map(({ type }) => type)).size).toBe(15);
    expect(parseMoves(formatMoves(moves))).toEqual(moves);
    expect(parseMoves('')).toEqual([]);
  });

  it.each([
    'crash',
    'crash S1 S2',
    'cut S1',
    'drop vote S1 S2 0',
    'drop S1 S2',
    'deliver-all S1',
    ',',
  ])('rejects "%s"', (text) => expect(parseMoves(text)).toBeUndefined());
});
