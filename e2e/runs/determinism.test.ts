import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { callHarness, HARNESS_URL } from '../support/call-harness.ts';
import { hashInNode } from '../support/commands.ts';

/**
 * A run must be byte-identical in Node without workers and in Chromium with one worker per member.
 */
for (const name of ['three-members', 'five-members']) {
  test(`${name}: the trace is the same in Node and in workers`, async ({ page }) => {
    test.slow();
    const file = `e2e/scenarios/${name}.play`;
    const text = readFileSync(file, 'utf8');
    const inNode = hashInNode(file);
    await page.goto(HARNESS_URL);
    const played = await callHarness(page, 'scenario', { type: 'scenario', text });
    expect(played.failure).toBeUndefined();
    expect(played.hash).toBe(inNode);
    const otherSeed = await callHarness(page, 'scenario', {
      type: 'scenario',
      text: text.replace(/--seed \d+/, '--seed 8'),
    });
    expect(otherSeed.hash).not.toBe(inNode);
  });
}
