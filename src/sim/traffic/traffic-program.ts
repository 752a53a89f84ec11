/**
 * The traffic client for chaos runs: `traffic --endpoints A,B --name c1 --seed 7 --mix
 * put-delete-lease --keys 10 --pause-ms 100 --timeout-ms 1000`. It sends one request at a time
 * until it receives a signal. A failed request is not retried, and the next one goes to the next
 * endpoint.
 */

import { elementAt } from '#base/assert.ts';
import {
  LeaseGrantResponse,
  LeaseKeepAliveResponse,
  PutResponse,
  RangeResponse,
  TxnResponse,
} from '#etcd/api/gen/rpc.ts';
import type { KeyValue } from '#etcd/api/gen/kv.ts';
import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import {
  defineProgram,
  type CallEvent,
  type Program,
  type ProgramEffect,
  type ProgramStart,
  type ProgramStep,
} from '#terminal/program.ts';
import { millis } from '#base/brand.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { createPrng, restorePrng } from '#base/prng.ts';
import { pickTrafficCall, type TrafficMemory } from '#sim/traffic/traffic-mix.ts';

interface Settings {
  readonly endpoints: readonly string[];
  readonly mix: string;
  readonly keys: number;
  readonly pauseMicros: number;
  readonly timeoutMicros: number;
}

/** The program's state, as plain data. `call` is 0 during a pause. */
interface TrafficState {
  readonly settings: Settings;
  readonly random: readonly [number, number, number, number];
  readonly memory: TrafficMemory;
  readonly call: number;
  readonly method: string;
  readonly endpoint: number;
}

const TIMER = 1;

export function programFlag(argv: readonly string[], name: string, fallback: string): string {
  const at = argv.indexOf(`--${name}`);
  return at === -1 ? fallback : (argv[at + 1] ?? fallback);
}

function initialState({ argv }: ProgramStart): TrafficState {
  const client = programFlag(argv, 'name', 'traffic');
  return {
    settings: {
      endpoints: programFlag(argv, 'endpoints', '127.0.0.1:2379').split(','),
      mix: programFlag(argv, 'mix', 'put-delete-lease'),
      keys: Math.max(1, Number(programFlag(argv, 'keys', '10'))),
      pauseMicros: millis(Number(programFlag(argv, 'pause-ms', '100'))),
      timeoutMicros: millis(Number(programFlag(argv, 'timeout-ms', '1000'))),
    },
    random: createPrng(Number(programFlag(argv, 'seed', '1')), `traffic/${client}`).save(),
    memory: { client, next: 1, revision: 0, seen: {}, lease: 0n },
    call: 0,
    method: '',
    endpoint: 0,
  };
}

function sendRequest(state: TrafficState): {
  readonly state: TrafficState;
  readonly effects: readonly ProgramEffect[];
} {
  const { settings, memory } = state;
  const random = restorePrng(state.random);
  const { method, body } = pickTrafficCall(settings.mix, settings.keys, memory, random);
  const endpoint = elementAt(settings.endpoints, state.endpoint % settings.endpoints.length);
  const { client, next: call, revision, seen, lease } = memory;
  return {
    state: {
      settings,
      random: random.save(),
      memory: { client, next: call + 1, revision, seen, lease },
      call,
      method,
      endpoint: state.endpoint,
    },
    effects: [
      { type: 'open', call, endpoint, method, body, token: '' },
      { type: 'timer', timer: TIMER, afterMicros: settings.timeoutMicros },
    ],
  };
}

/**
 * Pauses before the next request.
 * @param isMoving Whether to switch to the next endpoint.
 */
function pause(
  state: TrafficState,
  isMoving: boolean,
  effects: readonly ProgramEffect[] = [],
): ProgramStep<TrafficState> {
  const { settings, random, memory, method } = state;
  const next: TrafficState = {
    settings,
    random,
    memory,
    call: 0,
    method,
    endpoint: state.endpoint + (isMoving ? 1 : 0),
  };
  return {
    state: next,
    effects: [
      ...effects,
      { type: 'timer', timer: TIMER, afterMicros: Math.max(1000, state.settings.pauseMicros) },
    ],
  };
}

function onCall(state: TrafficState, event: CallEvent): ProgramStep<TrafficState> {
  switch (event.type) {
    case 'message': {
      const { settings, random, call, method, endpoint } = state;
      const next: TrafficState = {
        settings,
        random,
        memory: learn(state.memory, method, event.body),
        call,
        method,
        endpoint,
      };
      if (state.method !== LeaseService.LeaseKeepAlive.path) return { state: next, effects: [] };
      return pause(next, false, [{ type: 'cancel', call: state.call }]);
    }
    case 'end':
      // Forget a lease that no longer exists.
      if (event.code === 5)
        return pause({ ...state, memory: { ...state.memory, lease: 0n } }, false);
      return pause(state, event.code !== 0 && event.code !== 11);
    case 'refused':
    case 'broken':
      return pause(state, true);
    case 'http-head':
    case 'http-body':
      return { state, effects: [] };
  }
}

/** Updates the client's memory from a response. */
function learn(memory: TrafficMemory, method: string, body: Bytes): TrafficMemory {
  const heard = (
    revision: bigint | undefined,
    seen: Readonly<Record<string, number>> = memory.seen,
  ): TrafficMemory => ({
    client: memory.client,
    next: memory.next,
    revision: Math.max(memory.revision, Number(revision ?? 0n)),
    seen,
    lease: memory.lease,
  });
  const seeing = (kvs: readonly KeyValue[]): Readonly<Record<string, number>> => {
    let { seen } = memory;
    for (const { key, modRevision } of kvs) {
      const name = fromUtf8(key);
      if (seen[name] !== Number(modRevision)) seen = { ...seen, [name]: Number(modRevision) };
    }
    return seen;
  };
  switch (method) {
    case KVService.Range.path: {
      const { header, kvs } = RangeResponse.decode(body);
      return heard(header?.revision, seeing(kvs));
    }
    case KVService.Txn.path: {
      const { header, responses } = TxnResponse.decode(body);
      return heard(
        header?.revision,
        seeing(
          responses.flatMap(({ response }) =>
            response?.type === 'responseRange' ? response.value.kvs : [],
          ),
        ),
      );
    }
    case LeaseService.LeaseGrant.path: {
      const { header, ID } = LeaseGrantResponse.decode(body);
      return { ...heard(header?.revision), lease: ID };
    }
    case LeaseService.LeaseKeepAlive.path: {
      const { TTL } = LeaseKeepAliveResponse.decode(body);
      return TTL === 0n ? { ...memory, lease: 0n } : memory;
    }
    case LeaseService.LeaseRevoke.path:
      return { ...memory, lease: 0n };
    default:
      return heard(PutResponse.decode(body).header?.revision);
  }
}

export const trafficProgram: Program = defineProgram<TrafficState>({
  start(start) {
    const { state, effects } = sendRequest(initialState(start));
    return { state, effects };
  },

  step(state, event) {
    switch (event.type) {
      case 'call':
        return event.call === state.call ? onCall(state, event.event) : { state, effects: [] };
      case 'timer': {
        if (state.call !== 0) return pause(state, true, [{ type: 'cancel', call: state.call }]);
        const next = sendRequest(state);
        return { state: next.state, effects: next.effects };
      }
      case 'signal':
        return { state: null, effects: [{ type: 'exit', code: 0 }] };
      default:
        return { state, effects: [] };
    }
  },
});
