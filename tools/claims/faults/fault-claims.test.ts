/** Checks the narration in a sample of the cases. `npm run claims -- --faults` checks them all. */

import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { sampleSize } from '#base/testing/sampling.ts';
import { FAULT_MENU } from '#protocol/fault-menu.ts';
import type { FeedEvent } from '#protocol/feed.ts';
import { isRequestRecord, type WriteResult } from '#protocol/request-record.ts';
import { faultCases, type FaultCase } from './fault-cases.ts';
import type { Narration } from './fault-page.ts';
import { playCase, type PlayedCase } from './play-case.ts';
import { problemsOf } from './required-claims.ts';

const CASES = await faultCases();
const SAMPLE_SIZE = sampleSize(25);

function caseOf(name: string, pauseSeconds = 0): FaultCase {
  const found = CASES.find((each) => each.name.startsWith(name));
  return { ...assertDefined(found, name), name: `${name} after ${pauseSeconds}s`, pauseSeconds };
}

const LOST_PUT = caseOf('etcd/3, play isolate etcd-1, put at etcd-1');
const UNLOGGED_PUT = caseOf('etcd/3, play kill etcd-1 etcd-2, put at etcd-3', 10);
const STALE_READ = caseOf('etcd/3, play isolate etcd-2, serializable get at etcd-2', 10);
const WAITING_WATCH = caseOf('etcd/3, play kill etcd-2, watch at etcd-2', 10);
const DEMOS = [
  LOST_PUT,
  UNLOGGED_PUT,
  STALE_READ,
  WAITING_WATCH,
  caseOf('etcd/3, play isolate etcd-1, put at etcd-1', 10),
  caseOf('paper/3, play isolate etcd-1, put at etcd-1', 10),
  caseOf('etcd/3, play freeze etcd-2, put at etcd-2', 3),
  caseOf('paper/3, pair play freeze etcd-1; play disk etcd-1 --fail-fsync, put at etcd-2'),
  caseOf('paper/5, play link etcd-1 > etcd-2 --cut, put at etcd-3'),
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

type Tampering = (after: Narration) => Partial<Narration>;

const changing =
  (changes: object, type?: FeedEvent['type']): Tampering =>
  ({ rows }) => ({
    rows: rows.map((row) =>
      (type ? row.fact.type === type : isRequestRecord(row.fact))
        ? { ...row, fact: { ...row.fact, ...changes } }
        : row,
    ),
  });
const settling = (type: WriteResult['type']): Tampering =>
  changing({ result: { type } }, 'write-settled');
const withoutRows: Tampering = () => ({ rows: [] });

function brokenRules(played: PlayedCase, tamper: Tampering): readonly string[] {
  const requests = played.requests.map((each) => ({
    ...each,
    after: { ...each.after, ...tamper(each.after) },
  }));
  return problemsOf({ ...played, requests }).map(({ rule }) => rule);
}

it.each<readonly [string, FaultCase, Tampering]>([
  ['a failed write must have an outcome after the repair', UNLOGGED_PUT, withoutRows],
  ['an outcome must be certain at the time shown', UNLOGGED_PUT, settling('lost')],
  ['Events must say "returned stale data"', STALE_READ, withoutRows],
  ['Events must say within a second that a watch is waiting', WAITING_WATCH, withoutRows],
])('enforces that %s', async (rule, given, tamper) =>
  expect(brokenRules(await playCase(given), tamper)).toContain(rule),
);

describe('the check of a lost put', async () => {
  const played = await playCase(LOST_PUT);

  it.each<readonly [string, Tampering]>([
    ['the caption must rest on the request', () => ({ caption: undefined })],
    ['Events must say that the write was lost', withoutRows],
    ['an ending must be true at the time shown', changing({ kind: 'refused' }, 'request-failed')],
    ['an evident reason must be given', changing({ reason: undefined })],
    [
      'a record and its reason must be true',
      changing({ reason: { type: 'frozen', member: 'etcd-1' } }),
    ],
    [
      'the reason must name the fault',
      changing({ reason: { type: 'no-leader', member: 'etcd-1' } }),
    ],
    ['an outcome must be certain at the time shown', settling('unlogged')],
    ['an outcome must match the repaired store', settling('committed')],
  ])('enforces that %s', (rule, tamper) => expect(brokenRules(played, tamper)).toContain(rule));

  it('notices a repair that hides it', () => {
    const clicks = played.clicks.map((each) => ({
      ...each,
      after: { ...each.after, caption: undefined },
    }));
    expect(problemsOf({ ...played, clicks }).map(({ rule }) => rule)).toContain(
      'a repair must not hide a failed write',
    );
  });

  it('notices a rewind that reveals the future', () => {
    const { rows } = assertDefined(played.requests.at(-1), 'a request').after;
    const rewinds = played.rewinds.map((each) => ({ ...each, rows }));
    expect(problemsOf({ ...played, rewinds }).map(({ rule }) => rule)).toContain(
      'after a rewind, an outcome must be certain at the time shown',
    );
  });
});
