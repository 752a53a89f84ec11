/** Checks that everything the page draws is true of the run. `npm run claims` checks many more. */

import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import { readPlayFiles } from '../docs/content-problems.ts';
import { checkLesson } from './check-lesson.ts';
import { checkChaosRun, checkUserRun } from './check-random-run.ts';
import type { CheckOptions } from './checked-page.ts';
import { CLAIM_KINDS, Verdicts, type ClaimKind } from './checks.ts';
import type { DrawnPage } from './drawn-page.ts';

const FILES = [...readPlayFiles()]
  .filter(([, text]) => /^lesson:/m.test(text))
  .sort(([a], [b]) => (a < b ? -1 : 1));

async function checkFile(name: string, tamper?: CheckOptions['tamper']): Promise<Verdicts> {
  const [, text = ''] = FILES.find(([path]) => path.endsWith(`${name}.play`)) ?? [];
  const verdicts = new Verdicts();
  await checkLesson(name, text, { verdicts, framesPerStep: 4, ...(tamper && { tamper }) });
  return verdicts;
}

/** These files once drew a false claim. */
const REPORTED = [
  'break-many-conf-changes',
  'break-lead-into-higher-term',
  'issue-9563',
  'issue-10254',
  'break-keep-conflicting',
  'replicating-a-write',
  'figure-8',
];
const NAMES = FILES.map(([path]) => path.replace(/^content\/|\.play$/g, ''));

it.each([...REPORTED.map((name) => `/${name}`), ...sampleEvery(16, NAMES)])(
  'every step of %s draws only true claims',
  async (name) => expect((await checkFile(name)).falseClaims).toEqual([]),
);

it.each([
  ['Raft paper', 1],
  ['etcd', 2],
])('random runs with the %s preset draw only true claims, of every kind', async (_, seed) => {
  const verdicts = new Verdicts();
  const options = { verdicts, framesPerStep: 150 };
  await checkChaosRun(seed, 600_000, options);
  await checkUserRun(seed, 10, options);
  expect(verdicts.falseClaims).toEqual([]);
  expect(verdicts.rewound).toBeGreaterThan(0);
  expect(CLAIM_KINDS.filter((kind) => !verdicts.counts.has(kind))).toEqual([]);
});

describe('the check fails', () => {
  const FAULTS: readonly (readonly [string, string, ClaimKind, (page: DrawnPage) => DrawnPage])[] =
    [
      [
        'a band says "no leader" while a leader has a quorum',
        'issue-9563',
        'timeline bands',
        ({ timeline, ...page }) => ({
          ...page,
          timeline: timeline && {
            ...timeline,
            bands: timeline.bands.map((band) => ({ ...band, leaderEnd: 1_400_000 })),
          },
        }),
      ],
      [
        'a reply is dated at its request',
        'break-keep-conflicting',
        'event times',
        (page) => ({ ...page, requests: page.requests.map((row) => ({ ...row, at: row.sentAt })) }),
      ],
      [
        'a badge lists members that applied only an earlier entry',
        'replicating-a-write',
        'rule badges',
        (page) => ({
          ...page,
          badges: page.badges.map((badge) =>
            badge.rule === 'apply'
              ? { ...badge, since: 0, members: page.frame.members.map(({ name }) => name) }
              : badge,
          ),
        }),
      ],
      [
        'a tally counts a copy too many',
        'break-keep-conflicting',
        'tallies',
        (page) => ({
          ...page,
          tallies: page.tallies.map((tally) => ({ ...tally, uncounted: tally.uncounted + 1 })),
        }),
      ],
    ];

  it.each(FAULTS)('if %s', async (_, name, kind, tamper) => {
    const { falseClaims } = await checkFile(name, tamper);
    expect([...new Set(falseClaims.map((each) => each.kind))]).toEqual([kind]);
  });
});
