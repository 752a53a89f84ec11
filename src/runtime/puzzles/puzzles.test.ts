import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assertDefined, elementAt } from '#base/assert.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { createPrng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { listFolder } from '#node/files/list-folder.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { ManualStep, Move } from '#protocol/manual-run.ts';
import { formatMoves } from '#protocol/move-text.ts';
import { PUZZLE_MOVES_MAX } from '#protocol/puzzle.ts';
import { attemptPuzzle } from '#runtime/puzzles/attempt.ts';
import { defenseOf } from '#runtime/puzzles/defense.ts';
import { PuzzleRun, type Puzzle } from '#runtime/puzzles/puzzle-run.ts';
import { readPuzzle } from '#runtime/puzzles/read-puzzle.ts';
import { movesOf, randomMove } from '#runtime/testing/manual-moves.ts';

const FOLDER = new URL('../../../content/puzzles/', import.meta.url);
const IDS = listFolder(FOLDER).flatMap((name) => /^(.*)\.puzzle$/.exec(name)?.[1] ?? []);
const sourceOf = (id: string): string => readFileSync(new URL(`${id}.puzzle`, FOLDER), 'utf8');

function load(id: string): Puzzle {
  const read = readPuzzle(sourceOf(id));
  if (read.type === 'error') throw new Error(`${id}:${read.line}: ${read.message}`);
  return read.puzzle;
}

/** The last hint describes the walkthrough. */
const hintedMoves = (id: string): readonly Move[] =>
  assertDefined(load(id).view.walkthrough, 'walkthrough');

describe.each(IDS)('%s', (id) => {
  const puzzle = load(id);
  const { title, intro, goals, hints, explanation } = puzzle.view;

  it('has three hints, and every text in both languages', () => {
    expect(hints).toHaveLength(3);
    for (const text of [
      title,
      intro,
      ...goals,
      ...hints,
      ...explanation,
      puzzle.missing?.defense ?? title,
    ])
      expect(Object.keys(text)).toEqual(expect.arrayContaining(['en', 'zh-CN']));
  });

  it('is not won by doing nothing, or by delivering everything', () => {
    expect(attemptPuzzle(puzzle, []).goals).not.toContain(true);
    expect(attemptPuzzle(puzzle, movesOf('deliver-all, deliver-all')).isSolved).toBe(false);
  });
});

it.each(IDS.filter((id) => id !== 'sandbox'))(
  '%s is won by its solution and its last hint, unless a rule is restored',
  (id) => {
    const puzzle = load(id);
    const best = assertDefined(puzzle.view.solution, 'solution');
    for (const moves of [best, hintedMoves(id)]) {
      const { isSolved, steps, damage } = attemptPuzzle(puzzle, moves);
      expect(isSolved).toBe(true);
      expect(steps).toHaveLength(moves.length);
      expect(moves.length).toBeGreaterThanOrEqual(best.length);
      expect(damage?.members.length).toBeGreaterThan(0);
      expect(new PuzzleRun(puzzle, Infinity).playAll(moves).isSolved).toBe(!puzzle.missing);
    }
    // Solutions come from a bounded search, so they are not proven to be the shortest.
    for (const at of best.keys())
      expect(new PuzzleRun(puzzle).playAll(best.toSpliced(at, 1)).isSolved).toBe(false);
  },
);

describe('an attempt', () => {
  it('ends before a move that the puzzle does not allow', () => {
    const attempt = attemptPuzzle(load('two-leaders'), movesOf('timeout S1, crash S1, timeout S2'));
    expect(attempt).toMatchObject({ rejected: 1, steps: { length: 1 } });
    expect(attempt.possible.map(({ type }) => type)).not.toContain('crash');
  });

  it('ends at the limit', () => {
    const moves = movesOf(`${'crash S1, restart S1,'.repeat(PUZZLE_MOVES_MAX / 2)} crash S1`);
    expect(attemptPuzzle(load('sandbox'), moves)).toMatchObject({
      rejected: PUZZLE_MOVES_MAX,
      possible: [],
    });
  });

  it('counts a write that is acknowledged after the newer leader has won', () => {
    const moves = movesOf('isolate S1, timeout S2, deliver-all, write S1');
    expect(attemptPuzzle(load('hasty-commit'), moves).damage).toEqual({
      members: ['S2'],
      index: 2,
    });
  });

  it('points out the member that voted twice along with the two leaders', () => {
    const { damage } = attemptPuzzle(load('forgotten-vote'), hintedMoves('forgotten-vote'));
    expect(damage?.members.toSorted()).toEqual(['S1', 'S2', 'S3']);
  });

  it.each([
    ['lost-majority', 'deliver-all, heartbeat S1', { type: 'committed', value: 'pear', since: 1 }],
    ['hasty-commit', 'write S1, deliver-all', { type: 'everywhere', value: 'pear', since: 2 }],
    ['figure-8', 'timeout S2, deliver-all', { type: 'everywhere', value: 'fig', since: 2 }],
    ['two-majorities', 'remove S1 S3, deliver-all, write S1, deliver-all', { since: 2 }],
  ])('has a setback and no progress in %s after %s', (id, moves, setback) => {
    expect(attemptPuzzle(load(id), movesOf(moves))).toMatchObject({
      setback,
      goals: [false, false],
    });
  });

  it('recovers from a setback with a new write', () => {
    const attempt = attemptPuzzle(load('hasty-commit'), movesOf('write S1, deliver-all, write S1'));
    expect(attempt).toMatchObject({ setback: undefined, goals: [true, false] });
  });

  it('does not call a read stale while the newer write is still pending', () => {
    const moves = movesOf('isolate S1, timeout S2, deliver-all, write S2, read S1, deliver-all');
    expect(attemptPuzzle(load('stale-read'), moves)).toMatchObject({
      isSolved: false,
      rejected: undefined,
    });
  });
});

/** Returns a winning attack: a known one with random moves mixed in, and then random play. */
function randomAttack(puzzle: Puzzle, known: readonly Move[], seed: number): readonly Move[] {
  const prng = createPrng(seed, 'attack');
  for (;;) {
    const run = new PuzzleRun(puzzle);
    const planned = [...known];
    const moves: Move[] = [];
    while (!run.isSolved && moves.length < 40) {
      const next = prng.nextUint32() % 2 === 0 ? planned.shift() : undefined;
      const move = next ?? randomMove(prng, run.possible);
      if (run.play(move)) moves.push(move);
    }
    if (run.isSolved) return moves;
  }
}

/** Reads from the picture what a defense should say. Returns false if the rule is not at work. */
function claimOf(rule: BrokenRule, self: MemberView, { move, after }: ManualStep): string | false {
  const { name, term, vote, lead, role, commit, lastIndex, lastTerm, log } = self;
  const received = after.handled.findLast(({ lost }) => !lost);
  const field = (key: string): number => Number(new Map(received?.fields).get(key));
  const [sent] = [...after.messages, ...after.handled].toSorted((a, b) => b.id - a.id);
  const refuses = sent?.from === name && sent.kind === 'vote-refusal';
  const peer = received?.from;
  const matches = [lastIndex, ...self.progress.map(({ match }) => match)].toSorted((a, b) => b - a);
  const onMajority = elementAt(matches, Math.floor(matches.length / 2));
  const termAt = (index: number): number => log.cells[index - 1]?.term ?? 0;
  const claims: Partial<Record<BrokenRule, readonly [boolean, string]>> = {
    'vote-twice': [
      refuses,
      `chosen its candidate for term ${term} \\(${vote ?? lead}\\), so it refuses to vote for ${peer}`,
    ],
    'forget-vote-on-restart': [
      self.incarnation > 1 && (refuses || move.type === 'restart'),
      `for ${vote} in term ${term}`,
    ],
    'vote-for-outdated-log': [
      refuses && (field('logTerm') - lastTerm || field('index') - lastIndex) < 0,
      `vote for ${peer}`,
    ],
    'lead-into-higher-term': [
      role === 'follower',
      `term ${received?.term} in a message from ${peer}`,
    ],
    'commit-without-majority': [
      role === 'leader' && Math.max(commit, onMajority) < lastIndex,
      `index ${lastIndex} yet`,
    ],
    'commit-older-term': [
      role === 'leader' && commit < onMajority && termAt(onMajority) < term,
      `index ${onMajority} is`,
    ],
    'keep-conflicting': [
      received?.kind === 'append',
      `index (${log.overwritten?.map(({ index }) => index).join('|')}) conflicts`,
    ],
    'skip-log-matching': [
      sent?.kind === 'append-nack' && ![0, field('logTerm')].includes(termAt(field('index'))),
      `from ${peer}, because their entries at index ${field('index')} `,
    ],
    'read-without-quorum': [
      (after.tallies ?? []).some(({ member, subject }) => member === name && subject === 'read'),
      `term ${term} `,
    ],
    'many-conf-changes': [
      move.type === 'remove' && log.cells.at(-1)?.kind === 'empty',
      `index (${log.cells
        .slice(commit, -1)
        .map(({ index }) => index)
        .join('|')}),`,
    ],
  };
  const [holds, pattern] = assertDefined(claims[rule], 'claim');
  return holds && `^${name}.*${pattern}`;
}

describe('the defense', () => {
  it.each(IDS.filter((id) => load(id).missing))('is true of random attacks on %s', (id) => {
    const puzzle = load(id);
    const known = [hintedMoves(id), assertDefined(puzzle.view.solution, 'solution')];
    for (let seed = 0; seed < sampleSize(30); seed++) {
      const moves = randomAttack(puzzle, elementAt(known, seed % 2), seed);
      const { steps, member, text } = assertDefined(defenseOf(puzzle, moves), 'defense');
      const last = assertDefined(steps.at(-1), 'step');
      const self = assertDefined(
        last.after.members.find(({ name }) => name === member),
        'member',
      );
      const claim = claimOf(assertDefined(puzzle.missing, 'rule').rule.name, self, last);
      expect(text['en'], formatMoves(moves)).toMatch(new RegExp(claim || 'the rule at work'));
    }
  });

  it('stops where the leader first holds the old entry back', () => {
    const moves = movesOf(`restart S1, timeout S5, duplicate vote S5 S2, deliver-all, timeout S2,
      write S5, deliver vote S2 S5, cut S2 S5, deliver-all, timeout S5, write S2, deliver-all`);
    expect(defenseOf(load('figure-8'), moves)?.steps).toHaveLength(9);
  });

  it('passes over a harmless use of the rule', () => {
    const moves = [...movesOf('read S1'), ...hintedMoves('stale-read')];
    expect(defenseOf(load('stale-read'), moves)?.steps.map(({ move }) => move)).toEqual(moves);
  });

  it.each([
    ['two-leaders', 'S2', 'S3'],
    ['forgotten-vote', 'S3', 'S2'],
  ])('of %s stops a deliver-all at the request from %s that %s refuses', (id, from, to) => {
    const { after } = assertDefined(defenseOf(load(id), hintedMoves(id))?.steps.at(-1), 'step');
    expect(after.handled.at(-1)).toMatchObject({ kind: 'vote', from, to });
    expect(after.messages.at(-1)).toMatchObject({ kind: 'vote-refusal', from: to });
  });
});
