/**
 * Compares a headless cluster in fast mode with three members of real etcd, through their gRPC
 * ports. Each client has its own connection and sends one 256-byte put at a time. It then measures
 * a headless cluster with simulated latency, and a cluster in the built page.
 *
 * - `ONLY=comparison` skips those last two.
 * - `ONLY=large-values` compares only puts of 1 MiB and ranges of 20 MiB.
 * - `ROUNDS=N` sets the number of repetitions.
 * - `PUTS=N` sets the length of the sustained load, which also fills the large store.
 * - `ENDPOINTS=http://127.0.0.1:2379,…` measures only that cluster.
 */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { ratioRow, rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import {
  bundleCommand,
  launchEtcd,
  launchHeadless,
  startInPage,
  type Cluster,
  type HeadlessProcess,
  type RestartableCluster,
} from '#node/bench/ports/clusters.ts';
import { firstPut, load, sustain, type LoadResult, type Target } from '#node/bench/ports/load.ts';
import { largeStoreRows } from '#node/bench/ports/large-store.ts';
import { largeValueRows } from '#node/bench/ports/large-values.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const ROUNDS = Number(process.env['ROUNDS'] ?? 7);
const MILLIS = 2000;
/** Node compiles hot code in the background, which takes about this many puts. */
const WARM_UP_PUTS = 10_000;
const MANY_CLIENTS = 100;
const CLIENTS = [1, MANY_CLIENTS];
const SUSTAINED_PUTS = Number(process.env['PUTS'] ?? 1_000_000);

type Launch<C extends Cluster> = () => Promise<C>;

const clientsText = (clients: number): string =>
  clients === 1 ? 'one client' : `${clients} clients`;

/** Runs `action` once the cluster has accepted a put, and passes it the time since the launch. */
async function withCluster<C extends Cluster, T>(
  launch: Launch<C>,
  action: (cluster: C, startMillis: number) => Promise<T> | T,
): Promise<T> {
  const cluster = await launch();
  const launchedAt = performance.now();
  try {
    await firstPut(cluster);
    const startMillis = performance.now() - launchedAt;
    // A quorum can serve before the last member has opened its port.
    for (const endpoint of cluster.endpoints) await firstPut({ endpoints: [endpoint], pids: [] });
    return await action(cluster, startMillis);
  } finally {
    await cluster.stop();
  }
}

function loadRows(who: string, runs: readonly LoadResult[]) {
  const row = (name: string, unit: string, field: keyof LoadResult): Row =>
    rowOf(
      name,
      unit,
      runs.map((run) => run[field]),
    );
  return {
    rate: row(who, 'puts/s', 'perSecond'),
    latency: row(`${who}, a put`, 'ms', 'medianMillis'),
    cpu: row(`${who}, server CPU per put`, 'µs', 'serverMicros'),
    generator: row(`${who}, load generator`, '% of a core', 'generatorPercent'),
  };
}

async function measure(name: string, target: Target): Promise<readonly Row[]> {
  const all: Row[] = [];
  for (const clients of CLIENTS) {
    await load(target, clients, MILLIS); // Warm up the JIT.
    const runs: LoadResult[] = [];
    for (let i = 0; i < ROUNDS; i++) runs.push(await load(target, clients, MILLIS));
    const { rate, latency } = loadRows(`${name}: ${clientsText(clients)}`, runs);
    all.push(rate, latency);
  }
  return all;
}

async function warmUp(target: Target): Promise<void> {
  for (let puts = 0; puts < WARM_UP_PUTS;) puts += (await load(target, 1, MILLIS)).puts;
}

/** Loads the two clusters in turns, so that both see the same conditions on the machine. */
async function compareLoad(fast: Target, etcd: Target): Promise<readonly Row[]> {
  await warmUp(fast);
  await warmUp(etcd);
  const all: Row[] = [];
  for (const clients of CLIENTS) {
    const fastRuns: LoadResult[] = [];
    const etcdRuns: LoadResult[] = [];
    for (let i = 0; i <= ROUNDS; i++) {
      fastRuns.push(await load(fast, clients, MILLIS));
      etcdRuns.push(await load(etcd, clients, MILLIS));
    }
    const who = clientsText(clients);
    // The first round warms up the code that only this number of clients uses.
    const ours = loadRows(`--fast: ${who}`, fastRuns.slice(1));
    const theirs = loadRows(`etcd: ${who}`, etcdRuns.slice(1));
    all.push(
      ...Object.values(ours),
      ...Object.values(theirs),
      ratioRow(`--fast / etcd: ${who}, puts/s`, ours.rate, theirs.rate),
      ratioRow(`--fast / etcd: ${who}, server CPU per put`, ours.cpu, theirs.cpu),
    );
  }
  return all.filter(({ median }) => !Number.isNaN(median));
}

const compareLargeValues = (fast: Target, etcd: Target): Promise<readonly Row[]> =>
  largeValueRows(fast, etcd, ROUNDS);

/** Loads a new cluster without a pause, for long enough that it takes several snapshots. */
async function sustainedRows(
  who: string,
  cluster: Cluster,
): Promise<Record<'rounds' | 'slowestRound' | 'slowestPut', Row>> {
  const { rates, slowestPutMillis } = await sustain(cluster, MANY_CLIENTS, SUSTAINED_PUTS, MILLIS);
  const name = `${who}: ${SUSTAINED_PUTS} puts`;
  const slowest = Math.min(...rates);
  const note = `round ${rates.indexOf(slowest) + 1} of ${rates.length}`;
  return {
    rounds: rowOf(`${name}, a round`, 'puts/s', rates),
    slowestRound: rowOf(`${name}, slowest round`, 'puts/s', [slowest], note),
    slowestPut: rowOf(`${name}, slowest put`, 'ms', [slowestPutMillis]),
  };
}

async function compareSustained(launchFast: Launch<RestartableCluster>): Promise<readonly Row[]> {
  const largeStore: Row[] = [];
  const run = (who: string, launch: Launch<RestartableCluster>): ReturnType<typeof sustainedRows> =>
    withCluster(launch, async (cluster) => {
      const sustained = await sustainedRows(who, cluster);
      largeStore.push(...(await largeStoreRows(who, cluster)));
      return sustained;
    });
  const ours = await run('--fast', launchFast);
  const theirs = await run('etcd', launchEtcd);
  return [
    ...Object.values(ours),
    ...Object.values(theirs),
    ratioRow('--fast / etcd: slowest round', ours.slowestRound, theirs.slowestRound),
    ratioRow(
      "--fast / etcd: slowest round, against etcd's median",
      ours.slowestRound,
      theirs.rounds,
    ),
    ...largeStore,
  ];
}

/** Returns the times from the start of a reset to the next successful put, in ms. */
async function timeResets(cluster: HeadlessProcess): Promise<readonly number[]> {
  const millis: number[] = [];
  for (let i = 0; i <= ROUNDS; i++) {
    const start = performance.now();
    await cluster.reset();
    await firstPut(cluster);
    millis.push(performance.now() - start);
  }
  // The first call also loads this process's HTTP client.
  return millis.slice(1);
}

interface Start {
  readonly millis: number;
  /** The rate of one client's first round, which is all that a short test would see. */
  readonly perSecond: number;
}

const timeStart = (launch: Launch<Cluster>): Promise<Start> =>
  withCluster(launch, async (cluster, millis) => ({
    millis,
    perSecond: (await load(cluster, 1, MILLIS)).perSecond,
  }));

const startRows = (who: string, starts: readonly Start[]): Record<'launch' | 'rate', Row> => ({
  launch: rowOf(
    `${who}: launch to first put`,
    'ms',
    starts.map(({ millis }) => millis),
  ),
  rate: rowOf(
    `${who}: one client, just started`,
    'puts/s',
    starts.map(({ perSecond }) => perSecond),
  ),
});

async function compareStart(launchFast: Launch<HeadlessProcess>): Promise<readonly Row[]> {
  const fastStarts: Start[] = [];
  const etcdStarts: Start[] = [];
  for (let i = 0; i < ROUNDS; i++) {
    fastStarts.push(await timeStart(launchFast));
    etcdStarts.push(await timeStart(launchEtcd));
  }
  const ours = startRows('--fast', fastStarts);
  const theirs = startRows('etcd', etcdStarts);
  const reset = rowOf(
    '--fast: reset to first put',
    'ms',
    await withCluster(launchFast, timeResets),
  );
  return [
    ...Object.values(ours),
    reset,
    ...Object.values(theirs),
    ratioRow('--fast / etcd: launch to first put', ours.launch, theirs.launch),
    ratioRow('--fast / etcd: one client, just started', ours.rate, theirs.rate),
    ratioRow("--fast / etcd: reset, against etcd's launch", reset, theirs.launch),
  ];
}

/** Rows for `npm run bench`. */
export async function rows(): Promise<readonly Row[]> {
  const given = process.env['ENDPOINTS'];
  if (given !== undefined) return measure('ports', { endpoints: given.split(','), pids: [] });
  const folder = mkdtempSync(join(tmpdir(), 'bench-ports-'));
  try {
    const command = bundleCommand(folder);
    const launchFast: Launch<HeadlessProcess> = () => launchHeadless(command, ['--fast']);
    const withBoth = (compare: typeof compareLoad): Promise<readonly Row[]> =>
      withCluster(launchEtcd, (etcd) => withCluster(launchFast, (fast) => compare(fast, etcd)));
    if (process.env['ONLY'] === 'large-values') return await withBoth(compareLargeValues);
    const comparison = [
      rowOf('--fast: first launch after installing', 'ms', [(await timeStart(launchFast)).millis]),
      ...(await withBoth(compareLoad)),
      ...(await withBoth(compareLargeValues)),
      ...(await compareStart(launchFast)),
      ...(await compareSustained(launchFast)),
    ];
    if (process.env['ONLY'] === 'comparison') return comparison;
    const launchDefault: Launch<Cluster> = () => launchHeadless(command, []);
    return [
      ...comparison,
      ...(await withCluster(launchDefault, (cluster) => measure('ports', cluster))),
      ...(await withCluster(startInPage, (cluster) => measure('ports of the page', cluster))),
    ];
  } finally {
    await cleanUp(folder);
  }
}
