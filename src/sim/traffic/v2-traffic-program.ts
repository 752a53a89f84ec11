/**
 * A v2 API client for chaos runs: `v2-traffic --endpoints A,B --name v0 --seed 7 --keys 5
 * --pause-ms 150 --timeout-ms 1000`. It sets, swaps, reads (locally and with quorum) and deletes a
 * few keys, one request at a time. A failed request is not retried, and the next one goes to the
 * next endpoint.
 */

import { elementAt } from '#base/assert.ts';
import {
  defineProgram,
  type CallEvent,
  type Program,
  type ProgramStart,
  type ProgramStep,
} from '#terminal/program.ts';
import { millis } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { createPrng, restorePrng, type Prng } from '#base/prng.ts';
import { programFlag } from '#sim/traffic/traffic-program.ts';

/** The program's state, as plain data. `call` is 0 during a pause. */
interface V2State {
  readonly name: string;
  readonly endpoints: readonly string[];
  readonly keys: number;
  readonly pauseMicros: number;
  readonly timeoutMicros: number;
  readonly random: readonly [number, number, number, number];
  readonly next: number;
  readonly call: number;
  readonly endpoint: number;
}

const TIMER = 1;
const FORM = ['Content-Type', 'application/x-www-form-urlencoded'] as const;

function initialState({ argv }: ProgramStart): V2State {
  const name = programFlag(argv, 'name', 'v2');
  return {
    name,
    endpoints: programFlag(argv, 'endpoints', '127.0.0.1:2379').split(','),
    keys: Math.max(1, Number(programFlag(argv, 'keys', '5'))),
    pauseMicros: millis(Math.max(1, Number(programFlag(argv, 'pause-ms', '150')))),
    timeoutMicros: millis(Number(programFlag(argv, 'timeout-ms', '1000'))),
    random: createPrng(Number(programFlag(argv, 'seed', '1')), `v2-traffic/${name}`).save(),
    next: 1,
    call: 0,
    endpoint: 0,
  };
}

interface V2TrafficRequest {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly query: string;
  readonly form: string;
}

function draw({ name, next }: V2State, random: Prng): V2TrafficRequest {
  const dice = random.nextBelow(10);
  const value = `${name}-${next}`;
  if (dice < 4) return { method: 'PUT', query: '', form: `value=${value}` };
  if (dice < 5) return { method: 'PUT', query: '?prevExist=true', form: `value=${value}` };
  if (dice < 6) return { method: 'DELETE', query: '', form: '' };
  return { method: 'GET', query: dice < 8 ? '?quorum=true' : '', form: '' };
}

function sendRequest(state: V2State): ProgramStep<V2State> {
  const random = restorePrng(state.random);
  const key = random.nextBelow(state.keys);
  const { method, query, form } = draw(state, random);
  const endpoint = elementAt(state.endpoints, state.endpoint % state.endpoints.length);
  const call = state.next;
  const headers = form === '' ? [] : [FORM];
  return {
    state: { ...state, random: random.save(), next: call + 1, call },
    effects: [
      {
        type: 'open-http',
        call,
        endpoint,
        method,
        target: `/v2/keys/hot/${key}${query}`,
        headers,
        body: form === '' ? EMPTY_BYTES : utf8(form),
      },
      { type: 'timer', timer: TIMER, afterMicros: state.timeoutMicros },
    ],
  };
}

/** Pauses before the next request. */
const pause = (state: V2State, isMoving: boolean, cancels = false): ProgramStep<V2State> => ({
  state: { ...state, call: 0, endpoint: state.endpoint + (isMoving ? 1 : 0) },
  effects: [
    ...(cancels ? [{ type: 'cancel' as const, call: state.call }] : []),
    { type: 'timer', timer: TIMER, afterMicros: state.pauseMicros },
  ],
});

function onCall(state: V2State, event: CallEvent): ProgramStep<V2State> {
  switch (event.type) {
    case 'http-body':
      return event.last ? pause(state, false) : { state, effects: [] };
    case 'end':
    case 'refused':
    case 'broken':
      return pause(state, true);
    case 'message':
    case 'http-head':
      return { state, effects: [] };
  }
}

export const v2TrafficProgram: Program = defineProgram<V2State>({
  start: (start) => sendRequest(initialState(start)),

  step(state, event) {
    switch (event.type) {
      case 'call':
        return event.call === state.call ? onCall(state, event.event) : { state, effects: [] };
      case 'timer':
        return state.call === 0 ? sendRequest(state) : pause(state, true, true);
      case 'signal':
        return { state, effects: [{ type: 'exit', code: 0 }] };
      default:
        return { state, effects: [] };
    }
  },
});
