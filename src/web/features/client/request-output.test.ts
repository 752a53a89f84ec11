import { describe, expect, it } from 'vitest';
import type { RequestInput, RequestStep } from '#protocol/panel-request.ts';
import type { RequestRecord } from '#protocol/request-record.ts';
import { resultOf } from '#web/features/client/request-result.ts';

const GET = { method: 'get', key: 'a', prefix: false } as const;
const PUT = { method: 'put', key: 'a', value: '1' } as const;

const result = (
  input: RequestInput,
  text: string,
  code = 0,
  step: RequestStep = { type: 'responding' },
  fact?: RequestRecord,
) =>
  resultOf({
    id: 1,
    terminal: 'request-1',
    input,
    members: ['etcd-1'],
    stdout: code === 0 ? text : '',
    stderr: code === 0 ? '' : text,
    code,
    events: [],
    hasDroppedEvents: false,
    progress: { member: 'etcd-1', step, revision: 0 },
    record: fact && { member: 'etcd-1', id: 1, at: 0, fact },
  });

describe('the result of a request', () => {
  it('distinguishes a missing key from an empty value', () => {
    expect(result(GET, '')).toEqual({ type: 'no-key' });
    expect(result(GET, 'a\n\n')).toEqual({ type: 'value', text: '' });
    expect(result(GET, 'a\nx\ny\n')).toEqual({ type: 'value', text: 'x\ny' });
  });

  it('does not guess the number of keys in a result that an older release stored', () => {
    const keys = result({ ...GET, prefix: true }, 'a\n1\nab\n2\n');
    expect(keys).toEqual({ type: 'keys', text: 'a\n1\nab\n2', count: undefined, isPartial: false });
  });

  it('marks a shortened list of keys', () => {
    const keys = result({ ...GET, prefix: true }, 'a\n1\n'.repeat(7));
    expect(keys).toMatchObject({ text: `${'a\n1\n'.repeat(6).trim()}…`, isPartial: true });
  });

  it('shortens a long value', () => {
    expect(result(GET, `a\n${'x'.repeat(9000)}\n`)).toEqual({
      type: 'value',
      text: `${'x'.repeat(300)}…`,
    });
  });

  const failed = {
    type: 'request-failed',
    label: '',
    kind: 'timed-out',
    reason: undefined,
  } as const;
  const settled = { ...failed, type: 'write-settled' } as const;
  const down = { type: 'down', member: 'etcd-1', cause: 'stopped' } as const;
  const problem = { type: 'error', text: 'etcdserver: requested lease not found' } as const;

  it.each([
    [PUT, 'write-unknown', { type: 'replicating', written: 1, quorum: 2 }, failed],
    [PUT, 'unlogged', { type: 'unreachable' }, { ...settled, result: { type: 'unlogged' } }],
    [
      PUT,
      'no-effect',
      { type: 'received' },
      { ...settled, result: { type: 'committed', problem } },
    ],
    [GET, 'unreachable', { type: 'unreachable' }, { ...failed, reason: down }],
    [GET, 'removed', { type: 'unreachable' }, { ...failed, reason: { ...down, cause: 'removed' } }],
    [
      GET,
      'read-timeout',
      { type: 'confirming' },
      { ...failed, reason: { ...down, isLeader: true } },
    ],
    [GET, 'no-response', { type: 'sent' }, failed],
  ] as const)('explains a timeout of %j with %s', (input, advice, step, fact) => {
    const text = 'Error: context deadline exceeded';
    expect(result(input, `${text}\n`, 1, step, fact)).toEqual({ type: 'error', text, advice });
  });
});
