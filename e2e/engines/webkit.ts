/** Runs Debian's WebKitGTK on a virtual display. */
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cleanUp } from '#node/files/busy-files.mjs';
import { startProcess } from './process.ts';
import { QUOTA_MIB, type OpenBrowser } from './open-browser.ts';
import { PLAIN_HOST } from '../support/plain-http.ts';

const DISPLAY_MILLIS = 60_000;

/** WebKit cannot map a host name to an address, so the journey's server acts as its proxy. */
export function proxyFor(address: string): string | undefined {
  const { hostname, port } = new URL(address);
  return hostname === PLAIN_HOST ? `127.0.0.1:${port}` : undefined;
}

export const openWebkit: OpenBrowser = async (address, options) => {
  // Xvfb picks the first free display number and writes it to file descriptor 3.
  const screen = startProcess(
    '/usr/bin/Xvfb',
    ['-displayfd', '3', '-screen', '0', '1440x900x24', '-nolisten', 'tcp'],
    { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] },
  );
  const said: unknown[] = await once(screen.child.stdio[3] ?? screen.child, 'data', {
    signal: AbortSignal.timeout(DISPLAY_MILLIS),
  }).catch(async (error: unknown) => {
    await screen.end();
    throw error;
  });
  const profile = mkdtempSync(join(tmpdir(), 'journey-webkit-'));
  const proxy = proxyFor(address);
  const browser = startProcess(
    '/usr/bin/python3',
    [
      join(import.meta.dirname, 'webkit-window.py'),
      address,
      `--profile=${profile}`,
      ...(proxy === undefined ? [] : [`--proxy=${proxy}`]),
      ...(options.hasServiceWorker ? [] : ['--no-service-worker']),
      ...(options.hasQuota ? [`--quota=${QUOTA_MIB * 2 ** 20}`] : []),
    ],
    {
      env: {
        DISPLAY: `:${String(said[0]).trim()}`,
        // Without a GPU, emulating one costs more than everything else combined.
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
        WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
      },
    },
  );
  return {
    close: async () => {
      await browser.end();
      await screen.end();
      await cleanUp(profile);
    },
    hasCrashed: () => (browser.child.exitCode ?? browser.child.signalCode) !== null,
  };
};
