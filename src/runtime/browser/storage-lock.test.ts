import { afterEach, expect, it, vi } from 'vitest';
import { webLocks } from '#runtime/browser/storage-lock.ts';

afterEach(() => vi.restoreAllMocks());

/** As Chromium does if the abort comes right after a worker's first request. */
function ignoreAborts(): void {
  const request = navigator.locks.request.bind(navigator.locks);
  vi.spyOn(navigator.locks, 'request').mockImplementation((name, _options, hold) =>
    request(name, hold),
  );
}

it.each([false, true])('leaves a run to its owner (aborts ignored: %s)', async (isIgnored) => {
  if (isIgnored) ignoreAborts();
  const [first, second, third] = [webLocks(''), webLocks(''), webLocks('')];
  const release = await first.take('1');
  expect(await second.take('1')).toBeUndefined();
  release?.();
  await first.taken();

  // The second tab's request may be granted now, and must not keep the run from a third.
  const releaseAgain = await third.take('1');
  expect(releaseAgain).toBeDefined();
  releaseAgain?.();
  expect(await third.taken()).toEqual(new Set());
});

it('reports a lock that the browser denies', async () => {
  vi.spyOn(navigator.locks, 'request').mockRejectedValue(new Error('denied'));
  await expect(webLocks('').take('1')).rejects.toThrow('denied');
});
