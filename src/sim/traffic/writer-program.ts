/**
 * A closed-loop write client for chaos runs and benchmarks: `writer --endpoints A,B --lanes 100
 * --count 0 --bytes 256 --prefix k --report`.
 *
 * Each lane keeps one put in flight, and every put has its own key. After a failure, a lane pauses
 * and moves to the next endpoint. `--report` prints `ack KEY REVISION` or `fail KEY WHY` for each
 * put, and `--get` issues linearizable reads instead. The client exits after `--count` puts (0 for
 * no limit) or on a signal.
 */

import { elementAt } from '#base/assert.ts';
import { PutRequest, PutResponse, RangeRequest } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import {
  defineProgram,
  type CallEvent,
  type Program,
  type ProgramEffect,
  type ProgramStart,
  type ProgramStep,
} from '#terminal/program.ts';
import { millis } from '#base/brand.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { programFlag } from '#sim/traffic/traffic-program.ts';

interface Settings {
  readonly endpoints: readonly string[];
  readonly lanes: number;
  readonly count: number;
  readonly prefix: string;
  readonly report: boolean;
  /** Absent when writing, because states saved by older runs lack this field. */
  readonly gets?: true;
  readonly timeoutMicros: number;
  readonly pauseMicros: number;
  readonly value: Bytes;
}

/** A sequence of requests, one at a time. `call` is 0 during a pause. */
interface Lane {
  readonly call: number;
  readonly key: number;
  readonly endpoint: number;
  readonly revision: number;
}

/**
 * The program's state, as plain data. Each step makes a new state and mutates its own copy of
 * `lanes`.
 */
interface WriterState {
  readonly settings: Settings;
  readonly lanes: Lane[];
  nextKey: number;
  nextCall: number;
  acked: number;
}

/** Returns the lane of a call or timer, whose number is congruent to the lane's index. */
const laneOf = (state: WriterState, number: number): number => number % state.settings.lanes;

function readSettings({ argv }: ProgramStart): Settings {
  const value = new Uint8Array(Number(programFlag(argv, 'bytes', '256'))).fill(120);
  return {
    endpoints: programFlag(argv, 'endpoints', '127.0.0.1:2379').split(','),
    lanes: Math.max(1, Number(programFlag(argv, 'lanes', '1'))),
    count: Number(programFlag(argv, 'count', '0')),
    prefix: programFlag(argv, 'prefix', 'k'),
    report: argv.includes('--report'),
    timeoutMicros: millis(Number(programFlag(argv, 'timeout-ms', '5000'))),
    pauseMicros: millis(Number(programFlag(argv, 'pause-ms', '100'))),
    value,
    ...(argv.includes('--get') ? { gets: true } : {}),
  };
}

const line = (text: string): ProgramEffect => ({ type: 'stdout', data: utf8(`${text}\n`) });
const keyOf = (state: WriterState, lane: Lane): string => `${state.settings.prefix}${lane.key}`;

/** Sends the lane's next put or get, if any remain. */
function put(state: WriterState, at: number, effects: ProgramEffect[]): void {
  const { settings } = state;
  const before = state.lanes[at];
  if (before === undefined || (settings.count > 0 && state.nextKey >= settings.count)) return;
  const call = state.nextCall * settings.lanes + at;
  state.nextCall++;
  const lane: Lane = {
    call,
    key: settings.gets === true ? at : state.nextKey++,
    endpoint: before.endpoint,
    revision: 0,
  };
  state.lanes[at] = lane;
  const key = utf8(keyOf(state, lane));
  const [method, body] =
    settings.gets === true
      ? [KVService.Range.path, RangeRequest.encode(RangeRequest.create({ key })).finish()]
      : [
          KVService.Put.path,
          PutRequest.encode(PutRequest.create({ key, value: settings.value })).finish(),
        ];
  const endpoint = elementAt(settings.endpoints, lane.endpoint % settings.endpoints.length);
  effects.push(
    { type: 'open', call, endpoint, method, body, token: '' },
    { type: 'timer', timer: at, afterMicros: settings.timeoutMicros },
  );
}

function failLane(state: WriterState, at: number, why: string, effects: ProgramEffect[]): void {
  const lane = state.lanes[at];
  if (lane === undefined) return;
  if (state.settings.report) effects.push(line(`fail ${keyOf(state, lane)} ${why}`));
  state.lanes[at] = { ...lane, call: 0, endpoint: lane.endpoint + 1 };
  effects.push({
    type: 'timer',
    timer: at,
    afterMicros: Math.max(1000, state.settings.pauseMicros),
  });
}

function onCall(
  state: WriterState,
  call: number,
  event: CallEvent,
  effects: ProgramEffect[],
): void {
  const at = laneOf(state, call);
  const lane = state.lanes[at];
  if (lane?.call !== call) return; // The event belongs to an abandoned put.
  switch (event.type) {
    case 'message':
      // A range response starts with the same header.
      state.lanes[at] = {
        ...lane,
        revision: Number(PutResponse.decode(event.body).header?.revision ?? 0n),
      };
      return;
    case 'end':
      if (event.code !== 0) {
        failLane(state, at, `code ${event.code} ${event.message}`, effects);
        return;
      }
      state.acked++;
      if (state.settings.report) effects.push(line(`ack ${keyOf(state, lane)} ${lane.revision}`));
      state.lanes[at] = { ...lane, call: 0 };
      if (state.settings.pauseMicros > 0)
        effects.push({ type: 'timer', timer: at, afterMicros: state.settings.pauseMicros });
      else put(state, at, effects);
      return;
    case 'refused':
    case 'broken':
      failLane(state, at, event.type, effects);
      return;
    case 'http-head':
    case 'http-body':
  }
}

function finish(
  state: WriterState,
  effects: ProgramEffect[],
  code: number,
): ProgramStep<WriterState> {
  effects.push(line(`${state.acked} acknowledged`), { type: 'exit', code });
  return { state: null, effects };
}

export const writerProgram: Program = defineProgram<WriterState>({
  start(start) {
    const settings = readSettings(start);
    const lanes = Array.from({ length: settings.lanes }, (_, endpoint): Lane => ({
      call: 0,
      key: 0,
      endpoint,
      revision: 0,
    }));
    // Call numbers start above 0, which means "no call".
    const state: WriterState = { settings, lanes, nextKey: 0, nextCall: 1, acked: 0 };
    const effects: ProgramEffect[] = [];
    for (let at = 0; at < settings.lanes; at++) put(state, at, effects);
    return { state, effects };
  },

  step(old, event) {
    const state: WriterState = {
      settings: old.settings,
      lanes: [...old.lanes],
      nextKey: old.nextKey,
      nextCall: old.nextCall,
      acked: old.acked,
    };
    const effects: ProgramEffect[] = [];
    switch (event.type) {
      case 'call':
        onCall(state, event.call, event.event, effects);
        break;
      case 'timer': {
        const lane = state.lanes[event.timer];
        if (lane === undefined) break;
        if (lane.call === 0) put(state, event.timer, effects);
        else {
          effects.push({ type: 'cancel', call: lane.call });
          failLane(state, event.timer, 'timeout', effects);
        }
        break;
      }
      case 'signal':
        return finish(state, effects, 0);
      case 'stdin':
      case 'stdin-end':
      case 'file':
      case 'child':
    }
    const done =
      state.settings.count > 0 &&
      state.nextKey >= state.settings.count &&
      state.lanes.every((lane) => lane.call === 0);
    return done ? finish(state, effects, 0) : { state, effects };
  },
});
