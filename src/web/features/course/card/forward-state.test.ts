import { expect, it } from 'vitest';
import { forwardOf, isWaiting } from '#web/features/course/card/forward-state.ts';

const STEP = { name: 'quorum', stepIndex: 2, phase: 'standing' } as const;
const ALONE = { hasAudience: false, hasMore: false };
const NEXT = forwardOf(STEP, ALONE);

it('dims Next from a press until the step changes', () => {
  expect(NEXT.move).toBe('next');
  expect(isWaiting(undefined, NEXT)).toBe(false);
  expect(isWaiting(NEXT, forwardOf(STEP, ALONE))).toBe(true);
  expect(isWaiting(NEXT, forwardOf({ ...STEP, stepIndex: 3 }, ALONE))).toBe(false);
  expect(isWaiting(NEXT, forwardOf({ ...STEP, name: 'prevote' }, ALONE))).toBe(false);
});

it.each([
  ['skip', false],
  ['reveal', true],
])('dims the button after %s until the result is shown', (move, hasAudience) => {
  const layout = { ...ALONE, hasAudience };
  const pressed = forwardOf({ ...STEP, phase: 'asking' }, layout);
  expect(pressed.move).toBe(move);
  expect(isWaiting(pressed, pressed)).toBe(true);
  expect(isWaiting(pressed, forwardOf(STEP, layout))).toBe(false);
});

it('never dims More, which only scrolls', () => {
  const more = forwardOf(STEP, { ...ALONE, hasMore: true });
  expect(more.move).toBe('more');
  expect(isWaiting(more, more)).toBe(false);
});
