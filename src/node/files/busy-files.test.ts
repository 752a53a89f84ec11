import fs from 'node:fs/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { move } from '#node/files/busy-files.mjs';

afterEach(() => vi.restoreAllMocks());

it.each([
  ['EPERM', 3],
  ['EACCES', 3],
  ['EBUSY', 3],
  ['ENOENT', 1],
])('reports a lasting %s after attempt %i to rename', async (code, attempts) => {
  const rename = vi.spyOn(fs, 'rename').mockRejectedValue({ code });
  await expect(move('from', 'to', [0, 0])).rejects.toEqual({ code });
  expect(rename).toHaveBeenCalledTimes(attempts);
});
