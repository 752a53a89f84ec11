/** Checks all that a puzzle's page says. `PUZZLE_ATTEMPTS` sets the attempts at each puzzle. */

import { expect, it } from 'vitest';
import { createPrng } from '#base/prng.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { movesOf } from '#runtime/testing/manual-moves.ts';
import { PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { checkAttempt, checkPuzzle, Findings, loadPuzzle } from './check-attempt.ts';

const ATTEMPTS = Number(process.env['PUZZLE_ATTEMPTS'] ?? sampleSize(20));

it.each([
  ['stubborn-leader', 'timeout S2, deliver-all', 'vote tally'],
  [
    'figure-8',
    `timeout S5, deliver-all, write S5, isolate S5, restart S1, timeout S1, timeout S1, deliver-all,
     reconnect S5, crash S5, restart S5, timeout S5, timeout S5, deliver-all`,
    'effects.leads',
  ],
  [
    'stubborn-leader',
    `timeout S2, write S1, deliver-all, write S1, deliver-all, crash S1, restart S1, write S2,
     write S2, deliver-all, heartbeat S2, deliver-all`,
    'solved',
  ],
  ['stubborn-leader', 'timeout S2, deliver-all, timeout S3', 'facts.vote'],
  [
    'stale-read',
    'isolate S1, timeout S2, deliver vote S2 S3, timeout S3, deliver-all',
    'effects.follows',
  ],
  ['two-majorities', 'remove S1 S3, remove S1 S2, deliver-all, heartbeat S1', 'moves.alone'],
  ['lost-majority', 'deliver-all', 'setback committed'],
  ['lost-write', 'write S1, deliver-all', 'setback everywhere'],
  ['failed-write', 'isolate S1, write S1, reconnect S1, timeout S2, deliver-all', 'setback gone'],
  ['two-majorities', 'remove S1 S3, deliver-all', 'setback too-few-voters'],
])('says nothing false in %s after %s', (id, moves, kind) => {
  const findings = new Findings();
  checkAttempt(loadPuzzle(id), movesOf(moves), createPrng(1, id), findings);
  expect(findings.falseClaims).toEqual(new Map());
  expect(findings.kinds).toContain(kind);
});

it.for(PUZZLES.map(({ id }) => id))(
  'says nothing false in the solutions and random attempts of %s',
  { timeout: 0 },
  async (id, { annotate }) => {
    const findings = checkPuzzle(loadPuzzle(id), createPrng(1, id), ATTEMPTS);
    await annotate(`${findings.frames} frames`);
    expect(findings.falseClaims).toEqual(new Map());
  },
);
