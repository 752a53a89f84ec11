import { describe, expect, it } from 'vitest';

import type { JepsenOperation } from '#analysis/jepsen/operation.ts';
import { findStaleRead } from '#analysis/jepsen/stale-read.ts';

const operation = (
  process: string,
  type: 'read' | 'write',
  value: string,
  [invokedAt, returnedAt]: readonly [number, number],
): JepsenOperation => ({
  lines: [1, 1],
  process,
  steps: [type === 'read' ? { type, key: 'k', value, isKnown: true } : { type, key: 'k', value }],
  invokedAt,
  returnedAt,
  times: [undefined, undefined],
  revision: undefined,
});

const BEFORE = [
  operation('a', 'write', 'red', [0, 10]),
  operation('a', 'write', 'green', [20, 50]),
  operation('b', 'read', 'green', [24, 32]),
];
const STALE = [...BEFORE, operation('c', 'read', 'red', [36, 46])];

describe('findStaleRead', () => {
  it('names the read and the operation that had already seen a newer value', () => {
    expect(findStaleRead(STALE, STALE)).toEqual({
      client: 'c',
      value: 'red',
      newer: { client: 'b', type: 'read', value: 'green' },
    });
  });

  it('ignores reads that overlap', () => {
    const history = [...BEFORE, operation('c', 'read', 'red', [32, 46])];
    expect(findStaleRead(history, history)).toBeUndefined();
  });

  it('ignores a value that a write without a response may have restored', () => {
    const history = [...STALE, operation('d', 'write', 'red', [1, Infinity])];
    expect(findStaleRead(STALE, history)).toBeUndefined();
  });
});
