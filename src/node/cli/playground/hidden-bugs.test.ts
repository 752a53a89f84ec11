/** Runs the commands under "Expose hidden bugs" in the testing guide. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

import { main } from '#node/cli/playground/main.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const GUIDE = readFileSync('docs/guide/test-your-application.md', 'utf8');
/** The example exits with this code for a wrong result, and with 1 for any other error. */
const EXPOSED = 3;

// "order" is left out, because it can wait through minutes of random faults.
it.each(['stale', 'timeout', 'watch'])('the recipe exposes the %s bug', async (name) => {
  const folder = mkdtempSync(join(tmpdir(), 'hidden-bugs-'));
  const errors = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(async () => {
    errors.mockRestore();
    await cleanUp(folder);
  });
  const pattern = new RegExp(`^npx etcd-playground (.*) -- node bugs\\.mjs (${name}.*)$`, 'm');
  expect(GUIDE).toMatch(pattern);
  const [, flags = '', args = ''] = pattern.exec(GUIDE) ?? [];
  const options = [...flags.split(' '), '--save', join(folder, 'run.play')];
  const command = [process.execPath, 'examples/hidden-bugs/bugs.mjs', ...args.split(' ')];
  expect(await main([...options, '--', ...command])).toBe(EXPOSED);
});
