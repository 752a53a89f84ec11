import { describe, expect, it } from 'vitest';
import type { RequestInput, RequestStep } from '#protocol/panel-request.ts';
import { resultOf } from '#web/features/client/request-result.ts';

const GET = { method: 'get', key: 'a', prefix: false } as const;
const PUT = { method: 'put', key: 'a', value: '1' } as const;

const result = (
  input: RequestInput,
  text: string,
  code = 0,
  step: RequestStep = { type: 'responding' },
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
  });

describe('the result of a request', () => {
  it('distinguishes a missing key from an empty value', () => {
    expect(result(GET, '')).toEqual({ type: 'no-key' });
    expect(result(GET, 'a\n\n')).toEqual({ type: 'value', text: '' });
    expect(result(GET, 'a\nx\ny\n')).toEqual({ type: 'value', text: 'x\ny' });
  });

  it('shortens a long value', () => {
    expect(result(GET, `a\n${'x'.repeat(9000)}\n`)).toEqual({
      type: 'value',
      text: `${'x'.repeat(300)}…`,
    });
  });

  it.each([
    [PUT, { type: 'replicating', written: 1, quorum: 2 }, 'write-unknown'],
    [PUT, { type: 'unreachable' }, 'unreachable'],
    [GET, { type: 'confirming' }, 'read-timeout'],
    [GET, { type: 'sent' }, 'no-response'],
  ] as const)('explains a timeout of %j at %j', (input, step, advice) => {
    const text = 'Error: context deadline exceeded';
    expect(result(input, `${text}\n`, 1, step)).toEqual({
      type: 'error',
      text,
      advice,
    });
  });
});
