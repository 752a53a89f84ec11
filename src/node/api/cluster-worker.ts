/** The worker thread of `startCluster`. It runs one cluster and its control port. */

import { readFileSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';

import { expose, proxy, type ProxyMarked } from 'comlink';

import { assertDefined } from '#base/assert.ts';
import { errorMessage } from '#base/error-message.ts';
import { profileOf } from '#base/etcd-version.ts';
import { readScript } from '#base/files/script.ts';
import { omitUndefined } from '#terminal/play/play-flags.ts';
import { endpointOf } from '#node/api/endpoint.ts';
import type { ClusterOptions } from '#node/api/public-types.ts';
import { saveCodeCache, scheduleCodeCache } from '#node/cli/playground/code-cache.ts';
import { findingsOf, whyFailed } from '#node/cli/playground/run-report.ts';
import { controlActions, type ControlActions } from '#node/server/control/actions.ts';
import { ControlError, type MemberStatus } from '#node/server/control/cluster-control.ts';
import { openControlPort, type ControlPort } from '#node/server/control/control-port.ts';
import { HeadlessCluster } from '#node/server/headless.ts';
import { reservePorts } from '#node/server/ports/reserved-ports.ts';
import { loadTls } from '#node/server/tls/load.ts';
import { createWarner } from '#node/server/warnings.ts';

/** A URL cannot be sent to a worker, so the scenario is a string by now. */
type WorkerOptions = ClusterOptions & { readonly scenario: string | undefined };

/** Another program can take a port between its reservation and the member's start. */
const START_ATTEMPTS = 5;

interface Started {
  readonly members: readonly MemberStatus[];
  readonly control: string;
}

export interface ClusterWorker {
  start(options: WorkerOptions): Promise<Started>;
  /** Available after `start`. */
  readonly actions: ControlActions & ProxyMarked;
  stop(): Promise<void>;
}

function readScenario(scenario: string | undefined): { name: string; text: string } {
  if (scenario === undefined || scenario.includes('\n'))
    return { name: 'scenario', text: scenario ?? '' };
  let file: Buffer;
  try {
    file = readFileSync(scenario);
  } catch (error) {
    throw new ControlError(
      `cannot read the scenario: ${errorMessage(error)}. To pass a single line as text, end it with a line break.`,
    );
  }
  const read = readScript(file, { lessons: false });
  if (read.type === 'error') throw new ControlError(`${scenario}: ${read.message}`);
  return { name: scenario, text: read.text };
}

const warn = createWarner();

async function readSetup({ nodes, seed, profile, tls, flags = [] }: WorkerOptions, text: string) {
  const setup = { cluster: omitUndefined({ nodes, seed, profile: profileOf(profile) }), tls };
  if (flags.length === 0) return setup;
  const { applyEtcdFlags } = await import('#node/server/flags/cluster-flags.ts');
  const applied = applyEtcdFlags(flags, setup, text, warn);
  if (typeof applied === 'string') throw new ControlError(applied);
  return applied;
}

async function launch(options: WorkerOptions, attempt = 1): Promise<ControlActions> {
  const { fast = true } = options;
  const { name, text } = readScenario(options.scenario);
  const setup = await readSetup(options, text);
  const tls = setup.tls && loadTls(setup.tls, options.tls && ((option) => `tls.${option}`));
  const ports = await reservePorts();
  const cluster = new HeadlessCluster({
    text,
    cluster: setup.cluster,
    hostPort: ports.first,
    portAdvice: 'Stop the program that uses this port, or start a new cluster to get free ports.',
    fast,
    tls,
    print: () => undefined,
    warn,
    onNote: warn,
  });
  const run = cluster.play(() => undefined);
  const findings = run.then((end) => findingsOf(name, text, end));
  const ended = whyFailed(findings).then(async (failure) => {
    await ports.release();
    return failure;
  });
  if (await cluster.ready()) return controlActions(cluster, ended);
  const failure = (await ended) ?? 'the run ended';
  if (failure.includes('EADDRINUSE') && attempt < START_ATTEMPTS)
    return launch(options, attempt + 1);
  throw new ControlError(`the cluster did not start: ${failure}`);
}

let running: { readonly actions: ControlActions; readonly port: ControlPort } | undefined;

expose(
  {
    async start(options) {
      const actions = await launch(options);
      running = { actions, port: await openControlPort(actions) };
      scheduleCodeCache();
      return { members: (await actions.status()).members, control: running.port.url };
    },
    get actions() {
      return proxy(assertDefined(running, 'the cluster').actions);
    },
    async stop() {
      const { actions, port } = assertDefined(running, 'the cluster');
      try {
        await actions.stop();
      } finally {
        await port.close();
        // A terminated worker has no exit event.
        saveCodeCache();
      }
    },
  } satisfies ClusterWorker,
  endpointOf(assertDefined(parentPort ?? undefined, 'the parent port')),
);
