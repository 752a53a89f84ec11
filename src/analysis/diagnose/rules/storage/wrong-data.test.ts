/** Checks that a member with the right data is not blamed for the others' wrong data. */

import { describe, expect, it } from 'vitest';

import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import {
  adviceInput,
  filesAt,
  mapFiles,
  recordedRepair,
} from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const namesOf = (logs: Files): string[] =>
  Object.keys(logs).map((path) => /([^/]+)\.log$/.exec(path)?.[1] ?? path);
const proceduresOf = (logs: Files): string[][] =>
  diagnoseText(logs).findings.map((one) =>
    describeFinding(one, englishAdvice).procedures.map(({ id }) => id),
  );
const rulesIn = (logs: Files): string[] => diagnoseText(logs).findings.map(({ rule }) => rule);
const reversed = (logs: Files): Files => Object.fromEntries(Object.entries(logs).toReversed());

/** Sets one member's clock ahead or back. */
const skewed = (logs: Files, member: string, seconds: number): Files =>
  mapFiles(logs, (text, name) =>
    name.endsWith(`/${member}.log`)
      ? text.replaceAll(/(?<="ts":")[^"]+/g, (time) =>
          new Date(Date.parse(time) + seconds * 1000).toISOString(),
        )
      : text,
  );

describe('a majority that started empty', () => {
  const sameId = adviceInput('empty-majority-same-id');
  const recordings: [string, Files][] = [
    ['only the last starts', sameId],
    ['a hash check', adviceInput('empty-majority-hash-check')],
    ['the whole history', recordedRepair('empty-majority-3.5').before],
    ['etcd 3.4', recordedRepair('empty-majority-3.4').before],
  ];

  it('explains why the member with the data rejects writes without a user', () => {
    const rejection = JSON.stringify({
      level: 'warn',
      ts: '2026-12-28T18:07:07.000000Z',
      caller: 'etcdserver/util.go:123',
      msg: 'failed to apply request',
      error: 'auth: user name is empty',
    });
    const logs = mapFiles(sameId, (text, name) =>
      name.endsWith('/cp1.log') ? `${text}${rejection}\n` : text,
    );
    expect(rulesIn(logs)).toEqual(['majority-started-empty']);
  });

  it.each(recordings)('is named, with the member that has the data, from %s', (_, logs) => {
    expect(diagnoseText(logs).findings).toMatchObject([
      { cause: 'data-lost', isCertain: true, values: { emptied: 'cp2, cp3', keepers: 'cp1' } },
    ]);
    expect(proceduresOf(logs)).toEqual([
      ['replace-member', 'rebuild-from-member', 'restore-backup'],
    ]);
  });

  it.each(recordings)('always compares the data before a replacement, from %s', (_, logs) => {
    const all = subsetsOf(logs)
      .flatMap((some) => diagnoseText(some).findings)
      .filter(({ rule }) => rule === 'majority-started-empty');
    expect(all).not.toEqual([]);
    for (const finding of all) {
      const { steps = [], aside } = describeFinding(finding, englishAdvice).procedures[0] ?? {};
      expect(aside).toBeUndefined();
      expect(steps.map(({ id }) => id).join()).toMatch(/compareKeys.*acceptCluster.*removeMember/);
      expect(finding.targets.memberId).toBeUndefined();
    }
  });

  it.each(recordings)('is found without one of the empty members’ logs, from %s', (_, logs) => {
    const pairs = subsetsOf(logs).filter((some) => /^cp1,cp\d$/.test(namesOf(some).join()));
    const found = { rule: 'majority-started-empty', values: { keepers: 'cp1' } };
    expect(pairs.map((some) => diagnoseText(some).findings)).toMatchObject([[found], [found]]);
  });

  it('is uncertain about the old data without that member’s log', () => {
    const { before } = recordedRepair('empty-majority-3.5');
    for (const logs of subsetsOf(before).filter((some) => !namesOf(some).includes('cp1')))
      expect(diagnoseText(logs).findings).toMatchObject([{ cause: 'data-lost', isCertain: false }]);
  });

  it.each(['empty-majority-health.txt', 'hashkv.txt'])('stays first beside %s', (name) => {
    const logs = { ...sameId, ...adviceInput(name) };
    expect(rulesIn(logs)[0]).toBe('majority-started-empty');
    expect(
      proceduresOf(logs)
        .slice(1)
        .flat()
        .filter((id) => id.startsWith('replace')),
    ).toEqual([]);
  });

  it.each([
    ['a rolling restart', filesAt('incidents/healthy-rolling-restart')],
    ['one wiped member', filesAt('incidents/data-dir-wiped')],
    ['a replacement', recordedRepair('replace-member-3.5').after],
    ['a restore with the same IDs', recordedRepair('restore-3.5').after],
  ])('is not seen in %s, whichever logs and clocks', (_, logs) => {
    const variants = namesOf(logs).flatMap((one) =>
      [-90, 90].map((seconds) => skewed(logs, one, seconds)),
    );
    for (const some of [...subsetsOf(logs), ...variants])
      expect(rulesIn(some).join()).not.toContain('majority-started');
  });
});

describe.each([
  ['the last start', adviceInput('copied-data-dir')],
  ['the whole history', recordedRepair('copied-directory-3.5').before],
  ['etcd 3.4', recordedRepair('copied-directory-3.4').before],
])('a copied data directory in %s', (_, logs) => {
  it('is blamed on the member that runs on the copy', () => {
    expect(causesOf(logs)).toEqual(['data-lost cp3']);
    expect(diagnoseText(logs).findings[0]?.values['owner']).toBe('cp2');
    expect(proceduresOf(logs)).toEqual([
      ['replace-member', 'rebuild-from-member', 'restore-backup'],
    ]);
  });

  it('never gives that member the ID of the original, whichever logs in whichever order', () => {
    const original = diagnoseText(logs).members.find(({ name }) => name === 'cp2')?.id;
    expect(original).toBeDefined();
    const some = subsetsOf(logs).filter((one) => namesOf(one).includes('cp3'));
    for (const files of [...some, ...some.map(reversed)]) {
      const { members, findings } = diagnoseText(files);
      expect(findings[0]).toMatchObject({ rule: 'data-dir-copied', member: 'cp3' });
      expect(members.find(({ name }) => name === 'cp3')?.id).not.toBe(original);
      expect(findings.map(({ targets }) => targets.memberId)).not.toContain(original);
    }
  });
});

describe.each(['majority-restored', 'majority-rolled-back'])('the stale majority in %s', (name) => {
  const logs = adviceInput(name);

  it('is named from the log with the newer data and any other', () => {
    for (const some of subsetsOf(logs).filter((one) => namesOf(one).join().startsWith('cp1,')))
      expect(diagnoseText(some).findings).toMatchObject([
        { cause: 'data-lost', values: { stale: 'cp2, cp3', keepers: 'cp1' } },
      ]);
  });

  it('offers both repairs, and first the one that keeps the running majority', () => {
    expect(proceduresOf(logs)).toEqual([
      ['replace-member', 'rebuild-from-member', 'restore-backup'],
    ]);
  });
});
