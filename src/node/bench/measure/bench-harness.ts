/**
 * Launches Chromium for benchmarks and loads the browser test harness, which runs simulations at
 * full speed without the UI.
 */
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import * as v from 'valibot';
import { build, preview, type InlineConfig, type PreviewServer } from 'vite';
import { CHROMIUM_FLAGS } from '#node/bench/measure/chromium-flags.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const executable = [
  process.env['CHROMIUM_PATH'],
  '/usr/bin/chromium',
  '/usr/bin/chromium-headless-shell',
].find((path) => path !== undefined && existsSync(path));

/** Chromium launch options. */
export const CHROMIUM = {
  args: CHROMIUM_FLAGS,
  ...(executable === undefined ? {} : { executablePath: executable }),
};

/** Serves a built site. */
export async function serve(config: InlineConfig): Promise<PreviewServer> {
  const server = await preview({
    // Vite's remark on a busy port would end up in the output of `--json`.
    logLevel: 'warn',
    ...config,
    preview: { host: '127.0.0.1', port: 4300, strictPort: false },
  });
  // A failed benchmark never closes the server, and the process must still exit.
  server.httpServer.unref();
  return server;
}

export const addressOf = (server: PreviewServer): string => server.resolvedUrls?.local[0] ?? '';

/**
 * Schema of the harness's response to `load`. The harness is test code, so its types are not
 * available here.
 */
const HarnessResponse = v.variant('type', [
  v.object({ type: v.literal('ok'), answer: v.looseObject({ perSecond: v.number() }) }),
  v.object({ type: v.literal('failed'), message: v.string() }),
]);

interface Load {
  readonly clients: number;
  readonly valueBytes: number;
  readonly wallMillis: number;
  readonly gets?: boolean;
}

interface Harness {
  /**
   * Measures requests per second against three members, in separate workers or a single one.
   * @throws Error if the run fails
   */
  readonly load: (workers: boolean, load: Load) => Promise<number>;
  readonly close: () => Promise<void>;
}

/** Opens the harness in a persistent profile, since private windows write more slowly. */
export async function openHarness(): Promise<Harness> {
  const config = 'e2e/harness/vite.config.ts';
  await build({ configFile: config, logLevel: 'warn' });
  const server = await serve({ configFile: config });
  const profile = mkdtempSync(join(tmpdir(), 'bench-'));
  const context = await chromium.launchPersistentContext(profile, CHROMIUM);
  const page = await context.newPage();
  await page.goto(addressOf(server));
  return {
    load: async (workers, load) => {
      const request = JSON.stringify({ type: 'load', workers, options: { nodes: 3, ...load } });
      const answer = v.parse(HarnessResponse, await page.evaluate(`window.harness(${request})`));
      if (answer.type === 'failed') throw new Error(answer.message);
      return answer.answer.perSecond;
    },
    close: async () => {
      await context.close();
      await server.close();
      await cleanUp(profile);
    },
  };
}
