/** Checks the reports about members that hang or die without leaving a line in any log. */

import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { eventLine } from '#analysis/incident/event-line.ts';
import { assertDefined } from '#base/assert.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { messages as chineseIncident } from '#i18n/zh-CN/incident.ts';
import { LINK_SETS, simulateCuts, withoutProbes } from '#node/cli/diagnose/testing/link-cuts.ts';
import { scenarioLogs } from '#node/cli/testing/member-logs.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';
import { explain } from '#node/cli/incident/explain.ts';
import { reproducibleScenario } from '#node/cli/incident/scenario.ts';

const incidentOf = (files: Files) =>
  assertDefined(diagnoseText(files).timeline, 'timeline').incident;
const faultsOf = (files: Files) =>
  incidentOf(files)
    .events.filter(({ what }) => what !== 'leader' && what !== 'start')
    .map((event) => eventLine(event).slice(25));
const explained = (files: Files, words = englishIncident) =>
  explain(incidentOf(files), words).join('\n');
const textOf = (files: Files) => textOutput(diagnoseText(files), englishAdvice, englishReport);
const reportOf = (files: Files, mask: boolean) =>
  markdownReport(diagnoseText(files), englishAdvice, { mask });

/** Keeps the lines from before a time of day. */
const before = (text: string, clock: string) =>
  text
    .split(/(?<=\n)/)
    .filter((line) => (/"ts":"[^T]*T([^Z]*)/.exec(line)?.[1] ?? clock) < clock)
    .join('');

describe('frozen followers', () => {
  const files = filesAt('hung/followers-frozen');

  it('are not reported as a partition of their leader', () => {
    expect(faultsOf(files)).toEqual([
      '? freeze acme-db-ams',
      '? freeze acme-db-lon',
      '? thaw acme-db-ams',
      '? thaw acme-db-lon',
    ]);
    expect(explained(files)).toContain('were silent, and held no election for 33 s');
    expect(explained(files, chineseIncident)).toContain('在 33 s 内没有发起选举');
    expect(textOf(files)).toContain('were silent, and held no election for 33s');
  });

  it('are only called silent if the logs end before they resume', () => {
    const early = mapFiles(files, (text) => before(text, '14:27:40'));
    expect(faultsOf(early)).toEqual(['? silent acme-db-ams', '? silent acme-db-lon']);
    expect(diagnoseText(early).findings[0]).toMatchObject({ cause: 'no-quorum', isCertain: false });
  });

  it.each(['20ms', '300ms'])('are called silent if they freeze %s after their vote', (delay) => {
    const { logs } = scenarioLogs(`play new --nodes 3 --seed 1 --profile 3.5
play timeout etcd-1
play until leader
play run ${delay}
play freeze etcd-2
play freeze etcd-3
play run 10s
`);
    expect(faultsOf(logs)).toEqual(['? silent etcd-2', '? silent etcd-3']);
  });

  it('are only called silent without their logs', () => {
    const own = mapFiles(files, (text, name) => (name.includes('fra') ? text : ''));
    expect(explained(own)).toContain('were silent: they were frozen or cut off');
  });
});

it('says that a leader that hangs went silent', () => {
  const files = filesAt('hung/leader-hangs');
  expect(faultsOf(files)).toEqual(['? silent acme-db-ams']);
  expect(explained(files)).toContain('The leader acme-db-ams went silent: it is frozen or cut off');
  expect(textOf(files)).toMatch(/^The leader acme-db-ams went silent at about 14:26:00/);
  expect(textOf(files)).not.toContain('No known problem');
  expect(reportOf(files, true)).toMatch(/The leader member-\d went silent/);
});

it('says that the majority may have frozen, if its logs end before a partition', () => {
  const isolation = LINK_SETS.find(
    (set) => set.length === 4 && set.every((link) => link.includes('etcd-1')),
  );
  const links = assertDefined(isolation, 'links');
  const cuts = simulateCuts({ hasPreVote: true, times: 3, links, seed: 23 });
  const textAt = (stage: keyof typeof cuts) => textOf(withoutProbes(cuts[stage]).logs);
  expect(textAt('ongoing')).toMatch(/etcd-1 was cut off.*may\s+have\s+frozen\s+instead/s);
  expect(textAt('healed')).not.toContain('frozen');
});

it('marks the guessed times and states the outage if all members were killed', () => {
  const files = filesAt('hung/all-killed');
  expect(faultsOf(files)).toEqual(['kill acme-db-ams', '? kill acme-db-fra', '? kill acme-db-lon']);
  const last = incidentOf(files).events.findLast(({ what }) => what === 'kill');
  expect(last && englishIncident.event(last)).toContain(
    'a guess: it was between 14:19:42 and 14:19:53',
  );
  for (const text of [textOf(files), explained(files), reportOf(files, false)])
    expect(text).toContain('all members were down at some time between 14:19:42 and 14:19:53');
});

describe('a report', () => {
  const files = filesAt('hung/leader-killed');

  it('has the timeline', () => {
    expect(reportOf(files, false)).toContain('2027-01-09T14:18:30.608Z kill acme-db-fra');
  });

  it('masks the timeline on request', () => {
    const report = reportOf(files, true);
    expect(report).toMatch(/14:18:30.608Z kill member-\d/);
    expect(report).not.toContain('acme');
  });

  it('masks a member in the timeline that is named only by its file', () => {
    const log =
      '2024-05-06T07:08:09.000Z\tinfo\tetcdmain/etcd.go:1\tRunning: \t{"args": ["etcd"]}\n';
    const report = reportOf({ 'payments.log': log }, true);
    expect(report).toContain('start member-1');
    expect(report).not.toContain('payments');
  });
});

it.each(['followers-frozen', 'leader-hangs'])('reproduces %s in the simulator', (name) => {
  expect(
    reproducibleScenario(incidentOf(filesAt(`hung/${name}`)), englishIncident.notes).type,
  ).toBe('ok');
});
