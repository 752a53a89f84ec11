import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { callHarness, HARNESS_URL } from '../support/call-harness.ts';
import { hashInNode, runCommand } from '../support/commands.ts';

/** Number of seeds to compare. Set CHAOS_SEEDS=50 to cover all that the docs mention. */
const SEEDS = Number(process.env['CHAOS_SEEDS'] ?? 2);
const FIRST = 301;

test(`chaos traces for ${SEEDS} seeds match between Node and Chromium with one worker per member @full`, async ({
  page,
}) => {
  test.setTimeout(180_000 + SEEDS * 60_000);
  const folder = mkdtempSync(join(tmpdir(), 'chaos-'));
  runCommand(
    'chaos',
    '--seeds',
    `${FIRST}..${FIRST + SEEDS - 1}`,
    '--nodes',
    '3',
    '--for',
    '10s',
    '--write',
    folder,
  );
  const files = readdirSync(folder);
  expect(files.length).toBe(SEEDS);
  await page.goto(HARNESS_URL);
  for (const file of files) {
    const path = join(folder, file);
    const inNode = hashInNode(path, '--check');
    const played = await callHarness(page, 'scenario', {
      type: 'scenario',
      text: readFileSync(path, 'utf8'),
    });
    expect(played.failure, file).toBeUndefined();
    expect(played.hash, file).toBe(inNode);
  }
});
