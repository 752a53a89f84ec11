/** A headless cluster for tests, on free ports of this machine. */

import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { HeadlessCluster, type HeadlessEnd } from '#node/server/headless.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';

export interface TestCluster {
  readonly endpoints: readonly string[];
  /** What its terminal has shown. */
  readonly printed: () => string;
  /** Ends it; every port is closed then. */
  stop(): Promise<HeadlessEnd>;
}

/** @param text a scenario file */
export async function testCluster(text = '', cluster: RunOptionsInput = {}): Promise<TestCluster> {
  const nodes = cluster.nodes ?? 3;
  let printed = '';
  const headless = new HeadlessCluster({
    text,
    recordedBytesMax: Infinity,
    cluster: { seed: 7, ...cluster, nodes, clientPort: await freeClientPort(nodes) },
    print: (said) => {
      printed += said;
    },
  });
  const ended = headless.play(() => undefined);
  await Promise.race([headless.ready(), ended]);
  return {
    endpoints: headless.endpoints,
    printed: () => printed,
    stop: () => {
      headless.stop();
      return ended;
    },
  };
}
