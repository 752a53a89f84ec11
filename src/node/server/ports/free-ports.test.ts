import { expect, it, onTestFinished, vi } from 'vitest';

import { freeClientPort } from '#node/server/ports/free-ports.ts';

/** The Fetch Standard's list of bad ports ends with this one. */
const HIGHEST_BLOCKED_PORT = 10_080;

it('never returns a port that browsers and fetch refuse to connect to', async () => {
  const random = vi.spyOn(Math, 'random').mockReturnValueOnce(0);
  onTestFinished(() => random.mockRestore());
  expect(await freeClientPort(1)).toBeGreaterThan(HIGHEST_BLOCKED_PORT);
});
