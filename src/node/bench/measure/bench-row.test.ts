import { describe, expect, it } from 'vitest';
import { ratioRow, rowOf } from '#node/bench/measure/bench-row.ts';

describe('rowOf', () => {
  it('takes the median of an odd number of samples', () => {
    expect(rowOf('x', 'ms', [5, 1, 3])).toEqual({
      name: 'x',
      unit: 'ms',
      median: 3,
      low: 1,
      high: 5,
    });
  });

  it('averages the middle two of an even number of samples', () => {
    expect(rowOf('x', 'ms', [4, 1, 3, 2], 'warm')).toEqual({
      name: 'x',
      unit: 'ms',
      median: 2.5,
      low: 1,
      high: 4,
      note: 'warm',
    });
  });

  it('throws if there are no samples', () => {
    expect(() => rowOf('x', 'ms', [])).toThrow('x: no measurement');
  });
});

describe('ratioRow', () => {
  it('divides the medians and spans the extreme ratios', () => {
    const [row, baseline] = [rowOf('new', 'ms', [1, 2, 4]), rowOf('old', 'ms', [4, 8, 10])];
    expect(ratioRow('ratio', row, baseline)).toEqual({
      name: 'ratio',
      unit: '×',
      median: 0.25,
      low: 0.1,
      high: 1,
    });
  });
});
