import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import {
  compareSchedule,
  formatDifference,
  type Runner,
} from '#node/differential/faults/compare.ts';
import type { Observation } from '#node/differential/faults/recorder.ts';
import { episodeName, generateSchedule } from '#node/differential/faults/schedule.ts';
import { Disturbance } from '#node/differential/faults/waits.ts';

const seen = (
  outcome: string,
  millis = 5,
  busyMillis = 0,
  outlastedFault = false,
): Observation => ({ outcome, timing: { millis, busyMillis, outlastedFault } });
const OK = seen('OK');
const DISTURBED = new Disturbance('no leader was elected');

type Runs = readonly (Observation | Error)[];

function replay(runs: Runs): Runner {
  let count = 0;
  return () => {
    const run = elementAt(runs, count++ % runs.length);
    return run instanceof Error ? Promise.reject(run) : Promise.resolve(new Map([['put', run]]));
  };
}

const compare = (expected: Runs, actual: Runs, attemptsMax = 3) =>
  compareSchedule(generateSchedule(1), replay(expected), replay(actual), {
    attemptsMax,
    comparesTiming: true,
  });

it.each([
  [seen('Unauthenticated'), 'Unauthenticated (0.0 s)'],
  [seen('OK', 1000), 'OK (1.0 s)'],
  [seen('OK', 3000, 0, true), 'OK (after the repair)'],
  [{ outcome: 'still open' }, 'still open'],
])('reports a difference that every attempt shows (%#)', async (expected, text) => {
  const { differences } = await compare([expected], [OK]);
  expect(differences.map(formatDifference)).toEqual([
    `  put\n    expected: ${text}\n    actual:   OK (0.0 s)`,
  ]);
});

it.each<[string, Runs, Runs, number]>([
  ['different election timeouts', [seen('OK', 1000)], [seen('OK', 2000)], 2],
  ['a busy client', [OK], [seen('OK', 2000, 1900)], 2],
  ['repairs of different lengths', [seen('OK', 3000, 0, true)], [seen('OK', 9000, 0, true)], 2],
  ['a race', [OK, seen('lost')], [seen('lost'), OK], 2],
  ['disturbed runs', [DISTURBED, OK], [DISTURBED, DISTURBED, OK], 3],
])('tolerates %s', async (_, expected, actual, attempts) => {
  expect(await compare(expected, actual)).toMatchObject({ differences: [], attempts });
});

it('reports a different timeout even if the client was busy for part of it', async () => {
  const { differences } = await compare([seen('timeout', 7000, 2000)], [seen('timeout', 5000)]);
  expect(differences).toHaveLength(1);
});

it('fails if a server never finishes the schedule', async () => {
  await expect(compare([OK], [DISTURBED])).rejects.toThrow('under test never finished');
});

it('does not retry after an unexpected error', async () => {
  await expect(compare([OK], [new Error('violated'), OK])).rejects.toThrow('violated');
});

const LOST = seen('lost');
/** Returns five attempts, of which only one is correct. */
const mostly = (wrong: Observation | Error, correct: number): Runs =>
  Array.from({ length: 5 }, (_, attempt) => (attempt === correct ? OK : wrong));

describe.each([0, 1, 2, 3, 4])('a server that is correct only in attempt %d', (correct) => {
  it('fails if it hangs in the others', async () => {
    await expect(compare([OK], mostly(DISTURBED, correct), 5)).rejects.toThrow(
      /did not finish 4 of 5 attempts, and etcd 0\n.*no leader was elected/,
    );
  });

  it('fails if it loses a put in the others', async () => {
    const { differences } = await compare([OK], mostly(LOST, correct), 5);
    expect(differences).toMatchObject([{ name: 'put', actual: mostly(LOST, correct) }]);
  });
});

it.each([
  ['episode', (attempt: number) => [attempt % 3, 0]],
  ['call', (attempt: number) => [attempt % 3, attempt]],
])('fails a server that is wrong in a different %s each time', async (_, wrongAt) => {
  const runner = (isCorrect: boolean): Runner => {
    let attempt = 0;
    return ({ episodes }) => {
      const wrong = isCorrect ? '' : wrongAt(attempt++).join();
      const calls = episodes.flatMap((episode, index) =>
        [0, 1, 2, 3, 4].map((call): [string, Observation] => [
          `${episodeName(episode, index)} | put ${call}`,
          wrong === `${index},${call}` ? LOST : OK,
        ]),
      );
      return Promise.resolve(new Map(calls));
    };
  };
  const options = { attemptsMax: 5, comparesTiming: true };
  const compared = await compareSchedule(generateSchedule(1), runner(true), runner(false), options);
  expect(compared.differences).not.toEqual([]);
});

it('lists an outcome that etcd never had, and a hang, but passes if each occurs once', async () => {
  expect(await compare([OK], [LOST, DISTURBED, OK, OK, OK], 5)).toMatchObject({
    differences: [],
    rare: [{ name: 'put' }],
    disturbances: ['the server under test: no leader was elected'],
  });
});

it('gives etcd more attempts to show an outcome before it fails', async () => {
  const { differences } = await compare([OK, OK, OK, OK, LOST], [LOST, LOST, OK]);
  expect(differences).toEqual([]);
});
