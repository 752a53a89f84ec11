import { expect, it } from 'vitest';
import { englishPicture } from '#i18n/en/picture.ts';
import type { RequestRow } from '#protocol/examples.ts';
import {
  clientsWithOutcomes,
  faultRows,
  requestRows,
} from '#web/features/examples/picture/request-history.ts';

/** Describes a command that runs from time 10 to 20. */
function rowsAt(now: number, line: string, text: string): readonly RequestRow[] {
  const output = [{ at: 20, text, isError: text.includes('Error') }];
  const activity = now < 20 ? line : undefined;
  return requestRows(
    [{ at: 10, client: 'anna', member: undefined, line, input: '', output, isCurrent: true }],
    { now, members: [], clients: [{ name: 'anna', frozen: false, activity, endpoint: undefined }] },
    { ...englishPicture.client, waiting: 'waiting' },
  );
}

const rowAt = (now: number, line: string, text: string): string =>
  rowsAt(now, line, text)
    .map(({ request, state, result }) => `${request}: ${state}, ${result}`)
    .join();

it('dates a request by its reply, once that has come', () => {
  expect([15, 30].flatMap((now) => rowsAt(now, 'etcdctl put x fig', 'OK\n'))).toMatchObject([
    { at: 10, sentAt: 10 },
    { at: 20, sentAt: 10 },
  ]);
});

it.each([
  ['etcdctl get x --consistency=s', 'x\nfig\n', 'get x --consistency=s: idle, fig (serializable)'],
  ['etcdctl get x', '', 'get x: idle, not found'],
  ['etcdctl watch x', 'PUT\nx\nfig\nDELETE\nx\n\n', 'watch x: idle, fig, DELETE'],
  [
    'etcdctl watch x',
    'watch was canceled (etcdserver: no leader)\nError: canceled\n',
    'watch x: failed, no leader',
  ],
  [
    'curl -s http://host:2379/v2/keys/x',
    '{"errorCode":100,"message":"Key not found"}',
    'curl /v2/keys/x: failed, Key not found',
  ],
  ['for i in $(seq 3); do etcdctl put x fig > /dev/null; done', '', '3 × put x fig: idle, done'],
  ['for i in $(seq 3); do etcdctl put k$i fig; done', '', '3 × put k1…k3 fig: idle, done'],
  ['etcdctl member remove $ETCD_3', 'Member removed\n', 'member remove etcd-3: idle, done'],
  ['etcdctl compact $REV', 'compacted revision 9\n', 'compact: idle, compacted revision 9'],
  ['ID=$(etcdctl member list)', '', ''],
])('summarizes %s, which prints %j', (line, text, row) => {
  expect(rowAt(30, line, text)).toBe(row);
});

it('shows neither a request nor its outcome before their time', () => {
  expect([5, 15].map((now) => rowAt(now, 'etcdctl get x', 'x\nfig\n'))).toEqual([
    '',
    'get x: pending, waiting',
  ]);
});

it('draws the processes of one client as one client', () => {
  const idle = { state: 'idle', request: undefined, result: undefined, member: undefined } as const;
  const clients = ['anna', 'anna_2', 'ben_1'].map((name) => ({ ...idle, name, title: name }));
  expect(clientsWithOutcomes(clients, []).map(({ title }) => title)).toEqual(['anna', 'ben']);
});

it('merges simultaneous faults, and omits future ones', () => {
  const marks = [0, 1, 5000].map(
    (at, i) => ({ type: 'mark', kind: 'crash', at, label: `etcd-${i + 1}` }) as const,
  );
  expect(faultRows(marks, 100).map(({ label }) => label)).toEqual(['etcd-1, etcd-2']);
});

it('leaves out an OK from before the partition', () => {
  const clients = [{ name: 'anna', title: 'anna', state: 'idle' }] as const;
  const put = {
    type: 'request',
    at: 5,
    sentAt: 4,
    client: 'anna',
    request: 'put x fig',
    result: 'OK',
    state: 'idle',
  } as const;
  expect([4, 6].map((splitAt) => clientsWithOutcomes(clients, [put], splitAt)[0]?.result)).toEqual([
    'OK',
    undefined,
  ]);
});
