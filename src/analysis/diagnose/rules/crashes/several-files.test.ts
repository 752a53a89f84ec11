import { describe, expect, it } from 'vitest';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { journal, klog, zap } from '#analysis/diagnose/testing/timed-lines.ts';

const ready = (at: number, fields = {}) => zap(at, 'ready to serve client requests', fields);
const stop = (at: number, fields = {}) =>
  zap(at, 'received signal; shutting down', { signal: 'terminated', ...fields });
const runs = (...starts: number[]) => starts.flatMap((at) => [ready(at), stop(at + 30)]).join('\n');
const CRASH = zap(30, 'failed to save Raft hard state and entries', {
  level: 'fatal',
  error: 'no space left on device',
});
const A = { 'local-member-id': 'aaaaaaaaaaaaaaa1' };
const B = { 'local-member-id': 'bbbbbbbbbbbbbbb2' };

type Files = Record<string, string>;
const stoppedIn = (files: Files) =>
  diagnoseText(files).files.flatMap(({ name, finalStop }) => (finalStop ? name : []));
const recoveryIn = (files: Files) =>
  diagnoseText(files).findings.map(({ values }) => values['overAt']);
const rulesIn = (files: Files) => diagnoseText(files).findings.map(({ rule }) => rule);

describe.each([
  ['etcd.log.1', 'etcd.log', undefined],
  ['etcd-2.log.2', 'etcd-2.log.1', 'etcd-2'],
  ['10.0.0.1.log-20250506', '10.0.0.1.log', '10.0.0.1'],
  ['oak-2025-05-06T10-00-35.000.log', 'oak.log', 'oak'],
  ['oak-previous.log', 'oak.log', 'oak'],
  ['syslog.1', 'syslog', undefined],
  [
    'kube-system_etcd-oak_1f/etcd/3.log.20250506-100035',
    'kube-system_etcd-oak_1f/etcd/4.log',
    'etcd-oak',
  ],
])('the rotated logs %s and %s', (older, newer, member) => {
  it.each([
    [{}, {}],
    [A, {}],
    [{}, A],
  ])('show the start after a stop (%#)', (before, after) => {
    expect(stoppedIn({ [newer]: ready(40, after), [older]: stop(30, before) })).toEqual([]);
  });

  it.each([{}, A])('show the start after a crash (%#)', (fields) => {
    expect(recoveryIn({ [newer]: ready(40, fields), [older]: CRASH })).toEqual(['10:00:40 UTC']);
  });

  it('show one restart loop, which ends in the newer file', () => {
    const files = { [newer]: runs(60, 120), [older]: runs(0) };
    expect(diagnoseText(files).findings).toMatchObject([{ member, values: { count: 3 } }]);
    expect(stoppedIn(files)).toEqual([newer]);
  });
});

it('reports the first start after a crash, whatever the order of the files', () => {
  expect(recoveryIn({ 'a.log': ready(90), 'a.log.1': `${CRASH}\n${ready(40)}` })).toEqual([
    '10:00:40 UTC',
  ]);
});

it.each<Files>([
  { 'etcd-1.log': CRASH, 'etcd-2.log': ready(40) },
  { '1.log': CRASH, '2.log': ready(40) },
  { '10.0.0.1': CRASH, '10.0.0.2': ready(40) },
  { 'a/etcd.log.1': CRASH, 'b/etcd.log': ready(40) },
  { 'etcd.log.1': CRASH, 'etcd.log.2': `${ready(0)}\n${ready(40)}` },
  { 'etcd.log.1': CRASH, 'etcd.log.2': ready(40, A), 'etcd.log.3': ready(50, B) },
])('does not take the start of another member for a recovery (%#)', (files) => {
  expect(recoveryIn(files)).toEqual([undefined]);
});

it('notes a final stop only if no other file may continue the log', () => {
  expect(stoppedIn({ '0.log': stop(30), '1.log': ready(40) })).toEqual([]);
  expect(stoppedIn({ '0.log': stop(30, A), '1.log': ready(40, B) })).toEqual(['0.log']);
  expect(stoppedIn({ '0.log': stop(30), '1.log': `${stop(35)}\n${ready(40)}` })).toEqual(['0.log']);
});

describe('a start timeout', () => {
  const timeout = (time: string, host = 'oak') =>
    `${time} ${host} systemd[1]: etcd.service: start operation timed out. Terminating.`;
  const UNTIMED = 'Job for etcd.service failed because a timeout was exceeded.';
  const LOOP = runs(0, 60, 200);
  const ON_OAK = LOOP.split('\n')
    .map((line) => journal(0, 'etcd[7]', line))
    .join('\n');

  it.each([
    [timeout('May 02 10:00:30'), LOOP],
    [timeout('May 09 10:00:30'), LOOP],
    [timeout('May 06 07:11:00'), LOOP],
    [timeout('2025-05-06T08:00:30+0000'), LOOP],
    [timeout('May 06 10:00:30', 'elm'), ON_OAK],
    [UNTIMED, LOOP],
    [`${UNTIMED}\n${timeout('May 02 10:00:30')}`, runs(0, 60, 120)],
    [
      timeout('May 06 10:00:30'),
      [0, 60, 120].map((at) => klog(at, 'Stopping container etcd')).join('\n'),
    ],
  ])('does not hide unrelated stops (%#)', (unit, log) => {
    expect(rulesIn({ 'journal.txt': unit, 'etcd.log': log })).toContain('stopped-repeatedly');
    expect(rulesIn({ 'etcd.log': `${log}\n${unit}` })).toContain('stopped-repeatedly');
  });

  it.each([
    [timeout('May 06 10:00:30'), ON_OAK],
    [timeout('May 06 15:31:29'), LOOP],
    [timeout('May 06 03:01:30'), LOOP.replaceAll('2025', '2023')],
    [timeout('2025-05-06T18:00:30+0800'), LOOP],
    [UNTIMED, runs(0, 60, 120)],
  ])('accounts for its own stops in another file (%#)', (unit, log) => {
    expect(rulesIn({ 'journal.txt': unit, 'etcd.log': log })).toEqual(['stopped-by-timeout']);
  });
});
