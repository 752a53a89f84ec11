import { expect, it } from 'vitest';
import { EXAMPLES, sketchFromText } from '#analysis/reachability/examples.ts';
import { parsePosition, positionQuery } from '#web/features/analysis/reachability/position-link.ts';

it.each([EXAMPLES['figure-7'], 'S1 leader 2: 1* 2\nS2 term 3 dead: 1\nS3: ?\nS4:'])(
  'reads back the address of %j',
  (text) => {
    const sketch = sketchFromText(text);
    const value = new URLSearchParams(positionQuery(sketch)).get('position');
    expect(parsePosition(value ?? '')).toEqual(sketch);
  },
);

it.each(['', 'figure-9', ': x'])('rejects the position %j', (value) => {
  expect(parsePosition(value)).toBeUndefined();
});
