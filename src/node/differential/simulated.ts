/**
 * Target backed by the simulator. Each request runs as a simulated curl command, and virtual time
 * skips ahead.
 */

import {
  ReplayCluster,
  replayOptions,
  type ProcessOutput,
  type RecordedCluster,
} from '#node/conformance/etcd/replay-cluster.ts';
import {
  curlArgs,
  type TargetResponse,
  type RequestOperation,
} from '#node/differential/operation.ts';
import type { DifferentialTarget } from '#node/differential/target.ts';

const BASE = 'http://127.0.0.1:2379';
const MICROS_PER_MILLI = 1000;
const SETTLE_MICROS = 300_000;
const TRAILER = 'Grpc-Trailer-Content-Type: application/grpc\r\n';

/** Parses the output of `curl -i`. */
function parseCurlOutput({ stdout, code }: ProcessOutput): TargetResponse {
  const outcome =
    code === '0' ? 'ended' : code === '28' || code.startsWith('signal') ? 'open' : 'broken';
  const cut = stdout.indexOf('\r\n\r\n');
  if (cut < 0) return { outcome, status: 0, headers: [], body: '' };
  const [first = '', ...headers] = stdout.slice(0, cut).split('\r\n');
  const body = stdout.slice(cut + 4);
  const hasTrailer =
    headers.includes('Trailer: Grpc-Trailer-Content-Type') && body.endsWith(TRAILER);
  return {
    outcome,
    status: Number(first.split(' ')[1] ?? 0),
    headers: hasTrailer ? [...headers, TRAILER.trimEnd()] : headers,
    body: hasTrailer ? body.slice(0, -TRAILER.length) : body,
  };
}

/** The etcd and JSON gateway versions to simulate. */
export type SimulatedEtcd = Pick<RecordedCluster, 'version' | 'gateway'>;

/** Mutable; owns a simulator. */
export class SimulatedTarget implements DifferentialTarget {
  readonly #lab: ReplayCluster;
  readonly #streams = new Map<string, string>();

  /** @throws Error if the version or a flag is unknown */
  constructor(etcd: SimulatedEtcd, args: readonly string[]) {
    const options = replayOptions({ cluster: 'single', ...etcd, args });
    if (typeof options === 'string') throw new Error(options);
    this.#lab = new ReplayCluster(options);
    this.#lab.begin(undefined);
  }

  ask(request: RequestOperation): Promise<TargetResponse> {
    const limit = request.lookMillis === undefined ? [] : ['-m', `${request.lookMillis / 1000}`];
    const words = [
      'curl',
      '-s',
      '-i',
      '-N',
      ...limit,
      ...curlArgs(request, `${BASE}${request.path}`),
    ];
    const answer = parseCurlOutput(this.#lab.run(words));
    if (answer.outcome === 'open') this.#lab.pass(SETTLE_MICROS);
    return Promise.resolve(answer);
  }

  open(name: string, path: string, body: string): Promise<void> {
    this.#streams.set(
      name,
      this.#lab.launch([
        'curl',
        '-s',
        '-i',
        '-N',
        ...curlArgs({ method: 'POST', headers: [], body }, `${BASE}${path}`),
      ]),
    );
    this.#lab.pass(SETTLE_MICROS);
    return Promise.resolve();
  }

  close(name: string): Promise<TargetResponse> {
    const process = this.#streams.get(name);
    if (process === undefined) return Promise.reject(new Error(`no stream ${name}`));
    this.#streams.delete(name);
    this.#lab.pass(SETTLE_MICROS);
    return Promise.resolve(parseCurlOutput(this.#lab.finish(process, 'INT')));
  }

  pass(millis: number): Promise<void> {
    this.#lab.pass(millis * MICROS_PER_MILLI);
    return Promise.resolve();
  }

  dispose(): Promise<void> {
    this.#lab.dispose();
    return Promise.resolve();
  }
}
