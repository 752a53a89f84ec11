/** Checks that the diagnosis and the incident analysis agree on who logged each line. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput } from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf } from '#analysis/diagnose/testing/subsets.ts';
import { capnslog, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { utf8 } from '#base/bytes.ts';
import { listFolder } from '#node/files/list-folder.ts';

const read = (path: string) => readFileSync(`testdata/${path}`, 'utf8');
const report = (name: string) => read(`diagnose/reports/${name}.log`);
const textOf = (lines: readonly string[]) => `${lines.join('\n')}\n`;
const incidentOf = (text: string) => analyzeAll([{ name: 'etcd.log', bytes: utf8(text) }]);
const eventsOf = (text: string) =>
  incidentOf(text).events.map(({ what, member }) => `${what} ${member}`);

const linesIn = (folder: string) =>
  listFolder(`testdata/${folder}`)
    .filter((name) => name.endsWith('.log'))
    .flatMap((name) => read(`${folder}/${name}`).trimEnd().split('\n'));

const timeOf = (line: string) => /"ts":"([^"]+)/.exec(line)?.[1] ?? '';
const mergedByTime = (folder: string) =>
  linesIn(folder).toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)));

const THREE = ['etcd-1', 'etcd-2', 'etcd-3'];

describe('both analyses', () => {
  it.each([
    ['interleaved logs', read('real-logs/21-pasted-forms/mixed-by-time.log'), THREE],
    ['concatenated 3.4 logs', textOf(linesIn('real-logs/17-leader-killed-3.4')), THREE],
    ['a cut command line', read('real-logs/21-pasted-forms/cut-every-line.log'), ['etcd-2']],
    [
      'logs that share the default ID',
      report('ubuntu-package-default-cluster'),
      ['pine1', 'pine2'],
    ],
    ['a cluster ID mismatch', report('bitnami-debug-cluster-id'), ['1d6c84f0b7e2a953']],
    ['a rejected password', report('bitnami-root-password-rejected'), ['2fa8c61d7b0e9534']],
    ['dropped messages', report('dropped-heartbeats-to-missing-member'), ['7fa3c2905be1d864']],
    [
      'an unknown message before a panic',
      textOf([zap(1, 'something new', { 'local-member-id': 'a1' }), 'panic: oops']),
      ['a1'],
    ],
    [
      'a log that starts with the ID 0',
      textOf(['0', 'a1'].map((id) => zap(1, 'restarting local member', { 'local-member-id': id }))),
      ['a1'],
    ],
  ])('find the same writers in %s', (_name, text, writers) => {
    const { members } = diagnoseText(text);
    const { lanes } = incidentOf(text);
    expect(members.flatMap(({ name, hasLog }) => (hasLog ? name : []))).toEqual(writers);
    expect(lanes.flatMap(({ member, hasLog }) => (hasLog ? member : []))).toEqual(writers);
  });

  it.each([
    ['real-logs/14-slow-disk', 'disk-slow', 'disk-slow', 'etcd-1'],
    ['diagnose/incidents/leader-paused', 'member-stalled', 'freeze', 'vm3'],
  ])('blame the same member in the merged logs of %s', (folder, cause, event, member) => {
    const lines = mergedByTime(folder);
    for (const text of [textOf(lines), textOf(lines.toReversed())]) {
      expect(causesOf(text).filter((one) => one.startsWith(cause))).toEqual([`${cause} ${member}`]);
      expect(eventsOf(text)).toContain(`${event} ${member}`);
    }
  });

  it('blame no neighbor for a concatenated log that does not state its writer', () => {
    const text = textOf([
      ...['a1', 'b2'].flatMap((id) =>
        [20, 30, 40].map((at) => capnslog(at, `raft: ${id} became follower at term ${at}`)),
      ),
      capnslog(10, 'wal: sync duration of 2.5s, expected less than 1s'),
    ]);
    expect(causesOf(text)).toEqual(['disk-slow -']);
    expect(eventsOf(text)).toEqual(['disk-slow etcd']);
  });

  it('find no partition among members that restart and never elect a leader', () => {
    for (const logs of subsetsOf(adviceInput('peer-addresses-changed'))) {
      // A single log cannot show that the others had no leader.
      if (Object.keys(logs).length === 1) continue;
      const { findings, timeline } = diagnoseText(logs);
      const names = Object.keys(logs).join();
      expect(
        findings.map(({ rule }) => rule),
        names,
      ).not.toContain('partition');
      expect(
        timeline?.incident.events.map(({ what }) => what),
        names,
      ).not.toContain('cut');
    }
  });

  it('use the names in a member list', () => {
    const { members, timeline } = diagnoseText({
      'etcd.log': textOf([zap(1, 'a1a1a1a1a1a1a1a1 became leader at term 2')]),
      'list.txt':
        'a1a1a1a1a1a1a1a1, started, oak, http://10.0.0.1:2380, http://10.0.0.1:2379, false\n',
    });
    expect(members).toMatchObject([{ name: 'oak' }]);
    expect(timeline?.incident.lanes).toMatchObject([{ member: 'oak' }]);
  });
});

describe('the incident analysis', () => {
  it('invents no restart when members share an ID or start in the last second of a log', () => {
    expect(eventsOf(report('ubuntu-package-default-cluster'))).toEqual([
      'start pine1',
      'leader pine1',
      'start pine2',
    ]);
    expect(eventsOf(read('diagnose/excerpts/journalctl-xe-address-in-use.log'))).not.toContain(
      'kill build-7',
    );
  });

  it('reads a message that follows a bare package name', () => {
    expect(incidentOf(report('rancher-removed-no-timestamps')).files).toMatchObject([
      { skipped: 2 },
    ]);
  });

  it('does not shift a clock because of a guessed writer', () => {
    const { clocks } = incidentOf(
      textOf(mergedByTime('diagnose/incidents/healthy-rolling-restart')),
    );
    expect(clocks.map(({ shift }) => Math.abs(shift))).toEqual([0, 0, 0]);
  });
});
