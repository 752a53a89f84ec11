/** Checks the page's claims against the run. `npm run claims` checks many more. */

import type { Element } from 'happy-dom';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { readPlayFiles } from '../docs/content-problems.ts';
import { checkLesson } from './check-lesson.ts';
import { playPanelRun } from './check-panel-run.ts';
import { checkChaosRun, checkUserRun } from './check-random-run.ts';
import type { CheckOptions } from './checked-page.ts';
import { CLAIM_KINDS, Verdicts, type ClaimKind } from './checks.ts';
import type { DrawnPage } from './drawn-page.ts';
import type { DrawnResponse } from './panel-claims.ts';
import { transformNumbers } from './rendered/reader.ts';

const FILES = [...readPlayFiles()]
  .filter(([, text]) => /^lesson:/m.test(text))
  .sort(([a], [b]) => (a < b ? -1 : 1));

async function checkFile(name: string, options?: Partial<CheckOptions>): Promise<Verdicts> {
  const [, text = ''] = FILES.find(([path]) => path.endsWith(`${name}.play`)) ?? [];
  const verdicts = new Verdicts();
  await checkLesson(name, text, { verdicts, framesPerStep: 4, renderEvery: Infinity, ...options });
  return verdicts;
}

/** These files once drew a false claim. */
const REPORTED = [
  'break-many-conf-changes',
  'break-lead-into-higher-term',
  'issue-9563',
  'issue-10254',
  'issue-13093',
  'break-keep-conflicting',
  'replicating-a-write',
  'figure-8',
  'break-lease-clock',
  'break-commit-older-term',
];
const NAMES = FILES.map(([path]) => path.replace(/^content\/|\.play$/g, ''));
const SAMPLE = NAMES.filter((name, index) => index % 4 === 0 && !REPORTED.includes(basename(name)));

it.each(REPORTED)('every step of %s renders only true claims', async (name) =>
  expect((await checkFile(`/${name}`, { renderEvery: 1 })).falseClaims).toEqual([]),
);

it.each(sampleEvery(4, SAMPLE))('every step of %s has only true data', async (name) =>
  expect((await checkFile(name)).falseClaims).toEqual([]),
);

it.each([
  ['Raft paper', 1],
  ['etcd', 2],
])('random runs with the %s preset draw only true claims, of every kind', async (_, seed) => {
  const verdicts = new Verdicts();
  const options = { verdicts, framesPerStep: 150, renderEvery: 40 };
  await checkChaosRun(seed, 600_000, options);
  await checkUserRun(seed, 10, options);
  expect(verdicts.falseClaims).toEqual([]);
  expect(verdicts.rewound).toBeGreaterThan(0);
  expect(CLAIM_KINDS.filter((kind) => !verdicts.counts.has(kind))).toEqual([]);
});

it('a stale leader that is rejected and steps down draws only true claims', async () => {
  const verdicts = new Verdicts();
  const text = `lesson: Rejection
play new --nodes 3 --seed 1 --preset paper --reject-stale-terms
play timeout etcd-1
play run 200ms
see: The remaining follower rejects the old leader's heartbeat.
play link etcd-1 <> etcd-2 --cut
play timeout etcd-2
play until "role = follower on etcd-1" --within 1s
play run 20ms`;
  await checkLesson('rejection', text, { verdicts, framesPerStep: 60, renderEvery: 4 });
  expect(verdicts.falseClaims).toEqual([]);
});

it('a member that restarts and crashes between two frames shows no replaced entry', async () => {
  const verdicts = new Verdicts();
  const text = `lesson: Crash
play new --nodes 3 --seed 1 --preset paper
play timeout etcd-1
play run 200ms
see: The leader appends an entry alone, and is killed.
play isolate etcd-1
&anna at etcd-1: etcdctl put fruit fig
play run 50ms
play kill etcd-1
play heal
play timeout etcd-2
play run 200ms
see: It replaces the entry, and crashes.
play restart etcd-1
play kill etcd-1 --at playAfterApply
play run 500ms
&ben at etcd-2: etcdctl put fruit plum
play run 1s`;
  await checkLesson('crash', text, { verdicts, framesPerStep: 0, renderEvery: 1 });
  expect(verdicts.falseClaims).toEqual([]);
});

it('the Client panel shows true results, and the check notices false ones', async () => {
  const { responses, check } = await playPanelRun(2, 6);
  const falseClaims = (change: (drawn: DrawnResponse) => Partial<DrawnResponse>): number => {
    const verdicts = new Verdicts();
    check(
      responses.map((each) => ({ ...each, ...change(each) })),
      verdicts,
    );
    return verdicts.falseClaims.length;
  };
  expect(falseClaims(() => ({}))).toBe(0);
  expect(falseClaims(() => ({ result: { type: 'value', text: 'other' } }))).toBeGreaterThan(0);
  const outdated = { latest: 99, isCertain: true };
  expect(falseClaims(({ outcome }) => ({ outcome: outcome && { ...outcome, outdated } }))).toBe(1);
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
      [
        'a label keeps a tally with a confirmation too many',
        'issue-20418',
        'tallies',
        (page) => ({
          ...page,
          keptTallies: page.keptTallies.map((tally) => ({ ...tally, counted: tally.counted + 1 })),
        }),
      ],
    ];

  it.each(FAULTS)('if %s', async (_, name, kind, tamper) => {
    const { falseClaims } = await checkFile(name, { tamper });
    expect([...new Set(falseClaims.map((each) => each.kind))]).toEqual([kind]);
  });
});

describe('the rendered page', () => {
  it.each(['lessons/figure-8', 'scenarios/two-leaders'])('is true in %s', async (name) => {
    const { rendered, falseClaims } = await checkFile(name, { framesPerStep: 0, renderEvery: 2 });
    expect(falseClaims).toEqual([]);
    expect(rendered).toBeGreaterThan(0);
  });

  it('fails the check of each part that is falsified, in both languages', async () => {
    const text = `lesson: Minority
picture: value fruit
play new --nodes 3 --seed 1 --preset paper
play timeout etcd-1
play run 1s
etcdctl put fruit v1
play isolate etcd-1
see: The leader appends an entry alone.
&anna at etcd-1: etcdctl put fruit v2
play run 50ms
see: Another put is on its way.
&ben at etcd-2: etcdctl put fruit v3
play run 1us`;
    const tamperRendered = (body: Element): Element => {
      const copy = body.cloneNode(true);
      for (const each of copy.querySelectorAll('.crown, .entry-chip path, .tally-cell'))
        each.remove();
      for (const each of copy.querySelectorAll('.headline, .log-status, text:not(.timeline-tick)'))
        each.textContent = each.textContent.replace(
          /(?<!-)\d+/,
          (digits) => `${Number(digits) + 1}`,
        );
      for (const each of copy.querySelectorAll('.tally text')) each.textContent = 'committed';
      for (const each of copy.querySelectorAll('.msg-arrow'))
        each.setAttribute('transform', `rotate(${elementAt(transformNumbers(each), 0) + 180})`);
      return copy;
    };
    const falseParts = async (options?: Partial<CheckOptions>): Promise<readonly string[]> => {
      const verdicts = new Verdicts();
      await checkLesson('minority', text, {
        verdicts,
        framesPerStep: 0,
        renderEvery: 1,
        ...options,
      });
      return verdicts.falseClaims.map(
        (each) => /rendered ([^,]+)/.exec(each.text)?.[1] ?? each.text,
      );
    };
    expect(await falseParts()).toEqual([]);
    const found = await falseParts({ tamperRendered });
    const parts = [
      'headline',
      '.crown',
      '.term-number',
      '.member-indexes',
      'value',
      'side',
      'check mark',
      'entry',
      'column',
      'summary',
      'meter',
      'subject',
      'arrow',
      'label',
    ];
    const expected = parts.flatMap((part) => [`${part} (en)`, `${part} (zh)`]);
    expect(expected.filter((part) => !found.includes(part))).toEqual([]);
  });
});
