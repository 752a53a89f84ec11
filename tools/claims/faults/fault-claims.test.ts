/** Checks the narration in a sample of the cases. `npm run claims -- --faults` checks them all. */

import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { FAULT_MENU } from '#protocol/fault-menu.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import { faultCases, type FaultCase } from './fault-cases.ts';
import type { Narration } from './fault-page.ts';
import { playCase } from './play-case.ts';
import { problemsOf } from './required-claims.ts';

const CASES = await faultCases();
const SAMPLE_SIZE = 25;

function caseOf(name: string, pauseSeconds = 0): FaultCase {
  const found = CASES.find((each) => each.name.startsWith(name));
  return { ...assertDefined(found, name), name: `${name} after ${pauseSeconds}s`, pauseSeconds };
}

const LOST_PUT = caseOf('etcd/3, play isolate etcd-1, put at etcd-1');
const DEMOS = [
  LOST_PUT,
  caseOf('etcd/3, play disk etcd-2 --full, put at etcd-2'),
  caseOf('etcd/3, play kill etcd-2, get at etcd-2'),
  caseOf('etcd/3, play isolate etcd-2, watch at etcd-2'),
];

it('has a case for every fault in the member menu', () => {
  const lines = CASES.flatMap(({ clicks }) => clicks);
  for (const entry of FAULT_MENU)
    expect(lines).toContain(
      `play ${entry.fault} etcd-2${'flags' in entry ? ` ${entry.flags}` : ''}`,
    );
});

it.each([...DEMOS, ...CASES.slice(0, SAMPLE_SIZE)].map((each) => [each.name, each] as const))(
  'narrates %s',
  async (_, each) => expect(problemsOf(await playCase(each))).toEqual([]),
);

describe('the check of a lost put', async () => {
  const played = await playCase(LOST_PUT);
  const changing =
    (type: FeedEvent['type'], changes: object) =>
    ({ rows }: Narration): Partial<Narration> => ({
      rows: rows.map((row) =>
        row.fact.type === type ? { ...row, fact: { ...row.fact, ...changes } } : row,
      ),
    });

  it.each<readonly [string, (after: Narration) => Partial<Narration>]>([
    ['the caption must rest on the request', () => ({ caption: undefined })],
    ['Events must say that the write was lost', () => ({ rows: [] })],
    ['an ending must be true at the time shown', changing('request-failed', { kind: 'refused' })],
    ['an evident reason must be given', changing('request-failed', { reason: undefined })],
    [
      'a failure and its reason must be true',
      changing('request-failed', { reason: { type: 'down', member: 'etcd-1' } }),
    ],
    ['a fate must be certain at the time shown', changing('write-settled', { fate: 'committed' })],
  ])('enforces that %s', (rule, tamper) => {
    const requests = played.requests.map((each) => ({
      ...each,
      after: { ...each.after, ...tamper(each.after) },
    }));
    expect(problemsOf({ ...played, requests }).map((each) => each.rule)).toContain(rule);
  });

  it('notices a rewind that reveals the future', () => {
    const { rows } = assertDefined(played.requests.at(-1), 'a request').after;
    const rewinds = played.rewinds.map((each) => ({ ...each, rows }));
    expect(problemsOf({ ...played, rewinds }).map(({ rule }) => rule)).toContain(
      'after a rewind, a fate must be certain at the time shown',
    );
  });
});
