/** Runs Debian's WebKitGTK MiniBrowser on a virtual display, using plain WebDriver calls. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startProcess } from './process.ts';
import type { OpenBrowser } from './open-browser.ts';
import { PLAIN_HOST } from '../support/plain-http.ts';

const CALL_MILLIS = 60_000;

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo; // A TCP server's address is an AddressInfo.
  server.close();
  await once(server, 'close');
  return port;
}

async function call(address: string, body: unknown): Promise<unknown> {
  const response = await fetch(address, {
    method: 'POST',
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(CALL_MILLIS),
  });
  // Response shape from the WebDriver spec.
  const answer = (await response.json()) as { readonly value: unknown };
  if (!response.ok) throw new Error(`WebDriver: ${JSON.stringify(answer.value)}`);
  return answer.value;
}

/** Polls until the driver is listening. */
async function ready(address: string): Promise<void> {
  for (let waited = 0; waited < CALL_MILLIS; waited += 100) {
    const answer = await fetch(`${address}/status`).catch(() => undefined);
    if (answer?.ok === true) return;
    await sleep(100);
  }
  throw new Error('the WebKit driver does not answer');
}

/** The driver deletes a session when the page's process dies, but not when the page hangs. */
async function isDeleted(sessionUrl: string): Promise<boolean> {
  const { status } = await fetch(`${sessionUrl}/window/handles`, {
    signal: AbortSignal.timeout(CALL_MILLIS),
  });
  return status === 404;
}

/** WebKit cannot map a host name to an address, so the journey's server acts as its proxy. */
export function proxyFor(address: string): string | undefined {
  const { hostname, port } = new URL(address);
  return hostname === PLAIN_HOST ? `127.0.0.1:${port}` : undefined;
}

export const openWebkit: OpenBrowser = async (address) => {
  // Xvfb picks the first free display number and writes it to file descriptor 3.
  const screen = startProcess(
    '/usr/bin/Xvfb',
    ['-displayfd', '3', '-screen', '0', '1440x900x24', '-nolisten', 'tcp'],
    {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    },
  );
  const ends = [screen.end];
  const close = async (): Promise<void> => {
    for (const end of ends.toReversed()) await end();
  };
  try {
    const said: unknown[] = await once(screen.child.stdio[3] ?? screen.child, 'data', {
      signal: AbortSignal.timeout(CALL_MILLIS),
    });
    const port = await freePort();
    // Without a GPU, emulating one costs more than everything else combined.
    const env = {
      DISPLAY: `:${String(said[0]).trim()}`,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1',
    };
    // Discard the driver's output, since it blocks if the output is not read.
    ends.push(
      startProcess('/usr/bin/WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], { env }).end,
    );
    const driver = `http://127.0.0.1:${port}`;
    await ready(driver);
    const httpProxy = proxyFor(address);
    const alwaysMatch = httpProxy ? { proxy: { proxyType: 'manual', httpProxy } } : {};
    const session = (await call(`${driver}/session`, { capabilities: { alwaysMatch } })) as {
      readonly sessionId: string;
    }; // Response shape from the WebDriver spec.
    const sessionUrl = `${driver}/session/${session.sessionId}`;
    await call(`${sessionUrl}/url`, { url: address });
    return { close, hasCrashed: () => isDeleted(sessionUrl) };
  } catch (error) {
    await close();
    throw error;
  }
};
