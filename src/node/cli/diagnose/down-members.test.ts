/** Diagnoses real clusters in which members were killed, stopped, restarted or removed. */

import { describe, expect, it } from 'vitest';

import { causesOf, diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles, recordedRepair } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { FAULTS, line } from '#node/cli/diagnose/testing/two-faults.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const print = (files: Files) => textOutput(diagnoseText(files), englishAdvice, englishReport);
const without = (files: Files, members: readonly string[]) =>
  mapFiles(files, (text, path) => (members.some((one) => path.endsWith(`${one}.log`)) ? '' : text));

/** Returns a JSON log as if it had been copied at a time, in Unix milliseconds. */
function logUntil(text: string, time: number): string {
  const later = [...text.matchAll(/^\{"level":"\w+","ts":"([^"]+)/gm)].find(
    ([, ts = '']) => Date.parse(ts) > time,
  );
  return text.slice(0, later?.index);
}

describe.each([
  ['leader-killed', ['m1'], 'no clean shutdown'],
  ['follower-killed', ['m1'], 'no clean shutdown'],
  ['leader-stopped', ['m1'], 'm1 shut down cleanly'],
  ['follower-stopped', ['m1'], 'm1 shut down cleanly'],
  ['two-of-five-killed', ['m3', 'm1'], 'has 3 of its 5'],
])('%s', (name, down, detail) => {
  const { before, after } = recordedRepair(name, 'down');

  it('names each member that is down, and how it stopped', () => {
    expect(causesOf(before)).toEqual(down.map((member) => `member-down ${member}`));
    expect(print(before)).toContain(detail);
  });

  it('advises a start, with or without the member’s own log', () => {
    const [all, survivors] = [print(before), print(without(before, down))];
    const since = /\S+(?= (?:has|seems to have) been down)|down since \S+/g;
    expect(survivors.match(since)).toEqual(all.match(since));
    for (const text of [all, survivors]) {
      expect(text.replaceAll(/\s+/g, ' ')).toMatch(
        /has (\d) of its \d voting members left, and needs \1 .*why it stopped.*start it again/,
      );
      expect(text).not.toContain('member update');
    }
  });

  it('finds nothing after that start, even if one log was copied before it', () => {
    expect(causesOf({ ...before, ...without(after, down) })).toEqual([]);
    expect(causesOf(after)).toEqual([]);
  });
});

it.each(['rolling-restart', 'killed-and-removed'])('finds nothing in %s', (name) => {
  expect(causesOf(filesAt(`down/${name}`))).toEqual([]);
});

it.each(['m1', 'm2', 'm3'])('finds nothing if the log of %s predates a rolling restart', (name) => {
  const files = mapFiles(filesAt('down/rolling-restart'), (text, path) =>
    path.endsWith(`${name}.log`) ? logUntil(text, Date.parse('2027-01-02T01:26:36Z')) : text,
  );
  expect(causesOf(files)).toEqual([]);
});

it('lists a member that is down before one that never started', () => {
  const files = filesAt('down/unstarted-and-dead');
  for (const input of [files, without(files, ['m3'])])
    expect(diagnoseText(input).findings).toMatchObject([
      { member: 'm3', values: { left: 2, size: 4, quorum: 3 } },
      { rule: 'member-unstarted-no-quorum' },
    ]);
});

it('records that a damaged WAL replaces the advice to start the member', () => {
  const { findings } = diagnoseText(filesAt('incidents/wal-corrupted'));
  expect(findings).toMatchObject([
    {
      cause: 'wal-damaged',
      replaces: [{ cause: 'member-down', member: 'kv2', why: 'same-period' }],
    },
  ]);
});

const lastTimeIn = (text: string) =>
  Math.max(...(text.match(/(?<="ts":")[^"]+/g) ?? []).map((one) => Date.parse(one)));

it('says that writes in a corrupt WAL may be recoverable only if the member has no peers', () => {
  const alone = mapFiles(
    filesAt('advice/only-member-db-damaged.log'),
    (text) => text + line(lastTimeIn(text) + 5000, FAULTS['wal-checksum']),
  );
  expect(print(alone)).toContain('may still be recoverable');
  expect(print(filesAt('incidents/wal-corrupted'))).not.toContain('may still be recoverable');
});

it('keeps an unreachable member beside a majority with stale data', () => {
  const peer = '7c1e000000000009';
  const fields = { 'remote-peer-id': peer, error: 'dial tcp 10.0.0.9:2380: i/o timeout' };
  const files = mapFiles(filesAt('advice/majority-restored'), (text, path) =>
    path.endsWith('cp2.log')
      ? text +
        [5000, 65_000]
          .map((delay) =>
            line(lastTimeIn(text) + delay, 'prober detected unhealthy status', fields),
          )
          .join('')
      : text,
  );
  expect(causesOf(files)).toEqual(['data-lost -', `network ${peer}`]);
});

it('prints the steps once if several members are down', () => {
  const { before } = recordedRepair('two-of-five-killed', 'down');
  for (const text of [print(before), print(without(before, ['m1', 'm3']))]) {
    expect(text.match(/Find out why it stopped/g)).toHaveLength(1);
    expect(text).toContain('in the same way as m3.');
  }
});

it('limits the journal to neither the last hour nor the current boot', () => {
  const { before } = recordedRepair('leader-killed', 'down');
  expect(print(before).match(/journalctl.*/g)).toEqual([
    'journalctl -u etcd --no-pager -n 100',
    'journalctl _TRANSPORT=kernel',
  ]);
});

it('reports a moved member’s peer as down only if the member reaches another', () => {
  const alone = filesAt('advice/peer-addresses-changed/cp1.log');
  expect(causesOf(alone)).toEqual(['peer-url-changed cp1', 'no-quorum -']);
  const connected = mapFiles(
    alone,
    (text) =>
      text + line(lastTimeIn(text) + 1, 'peer became active', { 'peer-id': 'ca81382fbbfbb0b4' }),
  );
  expect(causesOf(connected)).toContain('network cp3');
});

it('does not advise starting a member with data that may be another member’s', () => {
  const { findings } = diagnoseText(without(filesAt('advice/copied-data-dir'), ['cp2']));
  expect(findings).toMatchObject([{ rule: 'data-dir-copied', isCertain: false }]);
});

it('does not advise starting a member that was told of its removal', () => {
  const error = 'the member has been permanently removed from the cluster';
  const files = mapFiles(recordedRepair('follower-killed', 'down').before, (text, path) =>
    path.endsWith('m1.log') ? text + line(lastTimeIn(text) + 1, 'server error', { error }) : text,
  );
  expect(causesOf(files)).toEqual(['member-not-serving m1']);
});

it('reports a firewall that refuses connections as a partition, even if the leader’s log is old', () => {
  const files = mapFiles(filesAt('../real-logs/07-follower-cut'), (text, path) => {
    if (!/etcd-[13]\.log$/.test(path)) return '';
    const end = `${/"ts":"([^T]+)/.exec(text)?.[1]}T22:27:${path.endsWith('1.log') ? '08' : '56'}Z`;
    return logUntil(text, Date.parse(end)).replaceAll(
      /(T22:27:[1-5].*"error":")[^"]*/g,
      '$1dial tcp 127.0.0.1:2380: connect: connection refused',
    );
  });
  expect(causesOf(files)).toContain('network etcd-3');
  expect(causesOf(files)).not.toContain('no-quorum -');
});
