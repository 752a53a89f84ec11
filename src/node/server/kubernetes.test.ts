/** Runs a real kube-apiserver on the headless cluster, which it reaches over mutual TLS. */

import type { IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { expect, it, onTestFinished } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { makeCertificates, OPENSSL, type Certificates } from '#node/server/testing/certificates.ts';
import {
  KUBE_APISERVER,
  startKubeApiserver,
  type KubeApiserver,
} from '#node/server/testing/kube-apiserver.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { loadTls } from '#node/server/tls/load.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const WRITERS = 3;
const WRITES_PER_PHASE = 15;
const RETRY_MILLIS = 200;
const START_ATTEMPTS = 3;

const ConfigMap = v.pipe(
  v.object({ metadata: v.object({ name: v.string(), resourceVersion: v.string() }) }),
  v.transform(({ metadata }) => ({
    name: metadata.name,
    revision: Number(metadata.resourceVersion),
  })),
);
type ConfigMap = v.InferOutput<typeof ConfigMap>;
const ConfigMapList = v.object({ items: v.array(ConfigMap) });
const WatchEvent = v.object({ type: v.string(), object: v.unknown() });

/** Repeats a request until it succeeds or the server exits. */
async function retry(
  server: KubeApiserver,
  path: string,
  body?: () => object,
): Promise<IncomingMessage> {
  for (;;) {
    server.exited.throwIfAborted();
    const response = await server.send(path, body?.()).catch(() => undefined);
    if (response?.statusCode === 200 || response?.statusCode === 201) return response;
    response?.resume();
    await sleep(RETRY_MILLIS);
  }
}

/**
 * Starts a server and waits until it is ready. Until then it may exit, because its start-up steps
 * have fixed deadlines that a busy machine can miss, and another program can take its port.
 */
async function start(
  endpoints: readonly string[],
  certificates: Certificates,
): Promise<KubeApiserver> {
  for (let attempt = 1; ; attempt++) {
    const server = await startKubeApiserver(endpoints, certificates);
    onTestFinished(server.stop);
    try {
      (await retry(server, '/readyz')).resume();
      return server;
    } catch (error) {
      if (attempt === START_ATTEMPTS) throw error;
    }
  }
}

/**
 * Collects the ConfigMaps that are created after a revision, until the one named `last`. Like any
 * Kubernetes client, it resumes after an error, such as the one for a long election.
 */
async function watch(server: KubeApiserver, after: number): Promise<readonly ConfigMap[]> {
  const seen: ConfigMap[] = [];
  for (;;) {
    const revision = seen.at(-1)?.revision ?? after;
    const response = await server.send(`${CONFIG_MAPS}?watch=1&resourceVersion=${revision}`);
    for await (const line of createInterface({ input: response })) {
      if (response.statusCode !== 200) break;
      const { type, object } = v.parse(WatchEvent, JSON.parse(line));
      if (type === 'ERROR') break;
      expect(type).toBe('ADDED');
      const created = v.parse(ConfigMap, object);
      seen.push(created);
      if (!created.name.startsWith('last-')) continue;
      response.destroy();
      return seen;
    }
    response.destroy();
    await sleep(RETRY_MILLIS);
  }
}

it('Kubernetes loses no write and no watch event when the leader is killed', async (context) => {
  skipIfMissing(context, KUBE_APISERVER, OPENSSL);
  const certificates = makeCertificates();
  onTestFinished(() => cleanUp(certificates.folder));
  const { ca, cert, key } = certificates;
  const tls = loadTls({ certFile: cert, keyFile: key, trustedCaFile: ca, clientCertAuth: true });
  const cluster = await testCluster('', {}, { tls });
  onTestFinished(async () => {
    await cluster.stop();
  });
  const server = await start(cluster.endpoints, certificates);

  // Each attempt has a new name, because a failed one may still take effect.
  let attempts = 0;
  async function create(prefix: string): Promise<ConfigMap> {
    const body = (): object => ({ metadata: { name: `${prefix}-${++attempts}` } });
    return v.parse(ConfigMap, await json(await retry(server, CONFIG_MAPS, body)));
  }
  const acknowledged: ConfigMap[] = [];
  /** Writes while the action runs, and then until more writes have been acknowledged. */
  async function writeDuring(action: () => Promise<unknown>): Promise<void> {
    let goal = Infinity;
    const writers = Array.from({ length: WRITERS }, async () => {
      while (acknowledged.length < goal) acknowledged.push(await create('item'));
    });
    const acted = action().then(() => (goal = acknowledged.length + WRITES_PER_PHASE));
    await Promise.all([acted, ...writers]);
  }
  async function writeThroughFailover(): Promise<ConfigMap> {
    const { control } = cluster;
    await writeDuring(() => control.leader());
    const leader = await control.leader();
    await writeDuring(() => control.play(`kill ${leader}`));
    expect(await control.leader()).not.toBe(leader);
    await writeDuring(() => control.play(`restart ${leader}`));
    return create('last');
  }

  const first = await create('first');
  const [seen, last] = await Promise.all([watch(server, first.revision), writeThroughFailover()]);
  const { items } = v.parse(ConfigMapList, await json(await retry(server, CONFIG_MAPS)));
  const stored = items.toSorted((a, b) => a.revision - b.revision);
  expect(stored).toEqual(expect.arrayContaining([first, ...acknowledged, last]));
  const end = assertDefined(seen.at(-1), 'last event').revision;
  expect(seen).toEqual(
    stored.filter(({ revision }) => revision > first.revision && revision <= end),
  );
  expect(seen).toEqual(expect.arrayContaining(acknowledged));
  await server.stop();
  expect((await cluster.stop()).violations).toEqual([]);
});
