/** Starts the clusters that the `ports` benchmark measures, each in separate processes. */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { chromium } from '@playwright/test';
import * as v from 'valibot';

import { assertDefined, elementAt } from '#base/assert.ts';
import { hostPortsFrom } from '#base/text/host-ports.ts';
import { CHROMIUM } from '#node/bench/measure/bench-harness.ts';
import type { Target } from '#node/bench/ports/load.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';

const MEMBERS = 3;
const ETCD_VERSION = '3.5.16';
const EXECUTABLE = 'tools/package/etcd-playground.mjs';

export interface Cluster extends Target {
  stop(): Promise<unknown>;
}

/** Members are identified by their position in `endpoints`, and keep their data. */
export interface RestartableCluster extends Cluster {
  kill(at: number): Promise<unknown>;
  restart(at: number): Promise<unknown>;
}

export interface HeadlessProcess extends RestartableCluster {
  /** Resets the cluster through its control port. */
  reset(): Promise<void>;
}

const ReadyLine = v.pipe(v.string(), v.parseJson(), v.object({ control: v.string() }));

/** Builds the package's command in a folder, and returns the path of its executable. */
export function bundleCommand(folder: string): string {
  const bundle = ['tools/package/bundle-package.mjs', join(folder, 'dist-node')];
  execFileSync(process.execPath, bundle, { stdio: 'inherit' });
  for (const file of [EXECUTABLE, 'package.json']) cpSync(file, join(folder, file));
  return join(folder, EXECUTABLE);
}

/** Launches real etcd with its default settings, without waiting for it to serve. */
export async function launchEtcd(): Promise<RestartableCluster> {
  const release = ETCD_RELEASES.find(({ version }) => version === ETCD_VERSION);
  if (release === undefined || release.isMissing)
    throw new Error(
      `etcd ${ETCD_VERSION} is not installed. Set ETCD to its path, or run: npm test -- --all`,
    );
  const { processes, ...cluster } = await startEtcd(MEMBERS, [], release.program);
  return {
    ...cluster,
    kill: (at) => {
      const member = elementAt(processes, at);
      member.signal('SIGKILL');
      return member.exited();
    },
    restart: (at) => elementAt(processes, at).restart(),
  };
}

/** Launches a headless cluster, without waiting for it to serve. */
export async function launchHeadless(
  command: string,
  flags: readonly string[],
): Promise<HeadlessProcess> {
  const port = await freeClientPort(MEMBERS);
  const args = [command, '--headless', '--json', `--client-port=${port}`, ...flags];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const exited = once(child, 'exit');
  const readyLine = new Promise((resolve) => createInterface(child.stdout).once('line', resolve));
  const call = async (action: string, body = ''): Promise<void> => {
    const { control } = v.parse(ReadyLine, await readyLine);
    const response = await fetch(`${control}/${action}`, { method: 'POST', body });
    const text = await response.text();
    if (!response.ok) throw new Error(`the ${action} failed: ${text}`);
  };
  return {
    endpoints: hostPortsFrom(port)
      .slice(0, MEMBERS)
      .map((each) => `http://127.0.0.1:${each}`),
    pids: [assertDefined(child.pid, 'process ID')],
    reset: () => call('reset'),
    kill: (at) => call('kill', `etcd-${at + 1}`),
    restart: (at) => call('restart', `etcd-${at + 1}`),
    stop: () => {
      child.kill();
      return exited;
    },
  };
}

/** Starts a cluster in a Chromium page, which renders it during the benchmark. */
export async function startInPage(): Promise<Cluster> {
  const browser = await chromium.launch(CHROMIUM);
  const program = 'src/node/cli/etcd-playground.ts';
  const child = spawn(process.execPath, [program, '--no-open', '--port=0', '--client-port=0'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const stop = async (): Promise<void> => {
    child.kill();
    await browser.close();
  };
  const page = await browser.newPage();
  for await (const line of createInterface(child.stdout)) {
    if (line.startsWith('http:')) await page.goto(line);
    const endpoints = /--endpoints=(\S+)/.exec(line)?.[1]?.split(',') ?? [];
    if (endpoints.length === MEMBERS)
      return { endpoints: endpoints.map((endpoint) => `http://${endpoint}`), pids: [], stop };
  }
  await stop();
  throw new Error('the page opened no client ports');
}
