/** Simulated members log nothing about their peers as they stop, so these checks need real logs. */

import { describe, expect, it } from 'vitest';

import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import {
  EXCERPTS,
  judge,
  lastLines,
  onlyWarnings,
  readRecording,
} from '#node/cli/diagnose/testing/recorded-outages.ts';
import { line } from '#node/cli/diagnose/testing/two-faults.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = 'testdata/diagnose/outages';
const NAMES = listFolder(FOLDER).flatMap((file) => /^(.+)\.truth$/.exec(file)?.[1] ?? []);
const recorded = (name: string) => readRecording(`${FOLDER}/${name}`);
const print = (files: Files) =>
  textOutput(diagnoseText(files), englishAdvice, englishReport).replaceAll(/\s+/g, ' ');
const PATIENT = { timeout: 120_000 };

/** The false statements that shortened logs still cause. None calls a running member down. */
const KNOWN_ERRORS: Readonly<Record<string, string>> = {
  'full-stop-one-not-back, warnings': 'quorum: uncertain quorum-lost',
};

describe.each(NAMES)('%s', (name) => {
  it.each(Object.entries(EXCERPTS))(
    'says nothing false about any subset (%s)',
    PATIENT,
    (kind, shorten) => {
      const recording = recorded(name);
      const subsets = sampleEvery(8, subsetsOf(mapFiles(recording.logs, shorten)).toReversed());
      const verdicts = subsets.map((files) => judge(files, recording));
      const wrong = new Set(verdicts.flatMap((one) => one.wrong));
      expect([...wrong].join('\n')).toBe(KNOWN_ERRORS[`${name}, ${kind}`] ?? '');
      expect(verdicts[0]?.missed, 'with every member’s log').toEqual([]);
    },
  );
});

it.each([
  ['full-stop-one-not-back', 'node3', '04:22:01', 2, 3],
  ['just-killed', 'node2', '04:32:27', 2, 3],
  ['killed-again', 'node1', '04:18:43', 2, 3],
  ['learner', 'node4', '04:26:24', 3, 3],
  ['long-outage', 'node2', '04:32:27', 2, 3],
  ['one-of-five', 'node1', '04:30:33', 4, 5],
  ['power-cut-three-back', 'node4', '04:31:25', 3, 5],
  ['replaced-then-killed', 'node1', '04:20:01', 2, 3],
  ['two-down-one-back', 'node1', '04:24:50', 2, 3],
  ['zones', 'node1', '04:20:59', 2, 3],
  ['crash-during-maintenance', 'node3', '07:18:40', 1, 3],
])('gives the time and the count for the complete logs of %s', (name, member, time, left, size) => {
  const { logs, health } = recorded(name);
  for (const files of [logs, { ...logs, 'health.txt': health }])
    expect(diagnoseText(files).findings.find(({ cause }) => cause === 'member-down')).toMatchObject(
      {
        member,
        isCertain: true,
        values: { downSince: `${time} UTC`, left, size },
      },
    );
});

it.each(['add-then-remove', 'five-to-four', 'leader-removed'])('finds nothing in %s', (name) => {
  expect(causesOf(recorded(name).logs)).toEqual([]);
});

it('counts the peers whose logs are missing as running after a clean stop', () => {
  const files = mapFiles(recorded('one-of-five').logs, (text, name) =>
    /[12]/.test(name) ? text : '',
  );
  expect(print(files)).toContain('has 4 of its 5 voting members left, and needs 3');
});

it('says "since at least" for an excerpt, and asks only for a log that is missing', () => {
  const files = mapFiles(recorded('long-outage').logs, lastLines(100));
  expect(print(files)).toContain('node2 seems to have been down since at least 04:33:57');
  expect(print(files)).not.toContain('own log');
  expect(print(mapFiles(files, (text, name) => (name === 'node2.log' ? '' : text)))).toContain(
    'own log',
  );
});

describe.each([
  ['long-outage', 'node2', 31162, '04:33:00'],
  ['one-of-five', 'node1', 31121, '04:30:50'],
])('the finding in %s', (name, member, port, later) => {
  const findingsWith = (files: Files) =>
    diagnoseText({ ...recorded(name).logs, ...files }).findings;

  it.each(['127.0.0.1', 'localhost'])('is uncertain if the member is healthy at %s', (host) => {
    const health = `http://${host}:${port} is healthy: successfully committed proposal: took = 9ms\n`;
    expect(findingsWith({ 'health.txt': health })).toMatchObject([{ member, isCertain: false }]);
  });

  it.each(['debug', 'info', 'warn'])('is uncertain after a newer %s line', (level) => {
    const file = `${member}.log`;
    const newer = line(Date.parse(`2027-01-02T${later}Z`), 'an unknown message', { level });
    expect(findingsWith({ [file]: `${recorded(name).logs[file]}${newer}` })).toMatchObject([
      { member, isCertain: false },
    ]);
  });
});

it.each([40, 60, 100])('reports a lost quorum, not a partition, in the last %i lines', (count) => {
  const causes = causesOf(mapFiles(recorded('crash-during-maintenance').logs, lastLines(count)));
  expect(causes).toContain('no-quorum -');
  expect(causes).not.toContain('network node1');
});

it('does not call a member down whose last warnings are those of its restart', () => {
  const files = mapFiles(filesAt('../real-logs/03-leader-stopped'), (text, path) =>
    path.endsWith('.log') ? onlyWarnings(text) : '',
  );
  expect(print(files)).not.toContain('down since');
});

it('warns that the others may have a quorum, even if their logs are given', () => {
  const text = print(mapFiles(recorded('full-stop-one-not-back').logs, onlyWarnings));
  expect(text).toContain('may have a quorum without this one. etcdctl endpoint health');
});

it('keeps a lost quorum beside the panic of an unidentified member', () => {
  const survivor = filesAt('incidents/two-of-three-lost/m3.log');
  const causes = causesOf({ ...survivor, ...filesAt('excerpts/bare-panic-tocommit.txt') });
  expect(causes).toEqual(expect.arrayContaining(['no-quorum -', 'network m1', 'network m2']));
});
