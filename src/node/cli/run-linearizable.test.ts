import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';

import { runLinearizable } from '#node/cli/run-linearizable.ts';

const PUT = '{"client":"a","begin":0,"end":1,"op":"put","key":"x","value":"1"}\n';

async function check(...histories: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'histories-'));
  const lines: string[] = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      lines.push(...text.replace(join(folder, 'h'), 'h').split('\n'));
    });
  onTestFinished(() => {
    vi.restoreAllMocks();
    rmSync(folder, { recursive: true });
  });
  const files = histories.map((text, at) => {
    const file = join(folder, `h${at}`);
    writeFileSync(file, text);
    return file;
  });
  return { code: await runLinearizable(files), lines };
}

it('gives no verdict and no count of violations for an unreadable file', async () => {
  expect(await check(PUT.replace('"end"', '"finish"'))).toEqual({
    code: 2,
    lines: [
      'h0: line 1: put has no "end" (unknown field: "finish")',
      'No history was checked, 1 unreadable',
    ],
  });
});

it('counts unknown outcomes and unreadable files', async () => {
  const { code, lines } = await check(PUT + PUT.replace('"end":1,', ''), 'hello');
  expect(code).toBe(2);
  expect(lines.slice(0, 2)).toEqual([
    'h0: linearizable',
    '  1 of 2 operations had no known outcome',
  ]);
  expect(lines.at(-1)).toBe('1 histories, 0 violations, 1 unreadable');
});

it('lists the fields that a verdict ignored', async () => {
  const { code, lines } = await check(PUT.replace('{', '{"node":"n1","took":3,'));
  expect(code).toBe(0);
  expect(lines).toContain('  ignored fields: "node", "took"');
});
