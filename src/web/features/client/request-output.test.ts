import { describe, expect, it } from 'vitest';
import type { RequestStep } from '#protocol/explain/request-progress.ts';
import type { RequestInput } from '#web/store/command-lines.ts';
import { EMPTY_TERMINAL, withOutput } from '#web/store/terminal/terminal-history.ts';
import { resultOf } from '#web/features/client/request-result.ts';
import { latestEvents } from '#web/features/client/watch-events.ts';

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
    endpoint: undefined,
    versions: [],
    output: { ...withOutput(EMPTY_TERMINAL, text, code !== 0), code },
    outcome: { member: 'etcd-1', step, revision: 0 },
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
    expect(result(input, `{"level":"warn"}\n${text}\n`, 1, step)).toEqual({
      type: 'error',
      text,
      advice,
    });
  });
});

describe('the events of a watch', () => {
  const line = (...Events: readonly object[]): string => `${JSON.stringify({ Events })}\n`;

  it('are decoded, newest first, without an incomplete line', () => {
    const text =
      line({ kv: { key: btoa('a'), value: btoa('\u0000x'), mod_revision: 2 } }) +
      line({ type: 1, kv: { key: btoa('a'), mod_revision: 3 } }) +
      '{"Events":[';
    expect(latestEvents(withOutput(EMPTY_TERMINAL, text, false), 10)).toEqual([
      { type: 'DELETE', key: 'a', value: '', revision: 3 },
      { type: 'PUT', key: 'a', value: '\\x00x', revision: 2 },
    ]);
  });

  it('are limited to the latest ones', () => {
    const lines = Array.from({ length: 301 }, (_, at) =>
      line({ kv: { key: '', mod_revision: at } }),
    );
    const events = latestEvents(withOutput(EMPTY_TERMINAL, lines.join(''), false), 3);
    expect(events.map(({ revision }) => revision)).toEqual([300, 299, 298]);
  });
});
