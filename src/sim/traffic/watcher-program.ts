/**
 * A watch client: `watcher --endpoints A,B --name w1 --pause-ms 100 [--require-leader yes]`. It
 * opens one stream with three watchers: all hot keys with previous values, a single key, and all
 * hot keys without deletions.
 *
 * If the stream breaks or a watcher is canceled, it reconnects to the next endpoint. Like etcd's
 * clients, each watcher resumes after the last revision it saw, or at the compacted revision. The
 * client requests progress periodically and runs until it receives a signal.
 */

import { elementAt } from '#base/assert.ts';
import {
  WatchCreateRequest,
  WatchCreateRequest_FilterType,
  WatchProgressRequest,
  WatchRequest,
  WatchResponse,
} from '#etcd/api/gen/rpc.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import {
  defineProgram,
  type CallEvent,
  type Program,
  type ProgramEffect,
  type ProgramStep,
} from '#terminal/program.ts';
import { millis } from '#base/brand.ts';
import { EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import { programFlag } from '#sim/traffic/traffic-program.ts';

/** The program's state, as plain data. */
interface WatcherState {
  readonly endpoints: readonly string[];
  /** Delay before reopening a broken stream, in µs. */
  readonly pauseMicros: number;
  readonly endpoint: number;
  /** Whether a member without a leader must close the stream. */
  readonly requireLeader: boolean;
  /** 0 during a pause. */
  readonly call: number;
  readonly nextCall: number;
  /** The next start revision of each watcher. 0 means the current revision. */
  readonly from: readonly number[];
}

const PAUSE = 1;
const PROGRESS = 2;
const PROGRESS_MICROS = millis(700);

const WATCHES: readonly Partial<WatchCreateRequest>[] = [
  { key: utf8('key/'), rangeEnd: utf8('key0'), prevKv: true },
  { key: utf8('key/1') },
  { key: utf8('key/'), rangeEnd: utf8('key0'), filters: [WatchCreateRequest_FilterType.NODELETE] },
];

const createBody = (index: number, startRevision: number): Bytes =>
  WatchRequest.encode({
    // A watch ID of 0 requests automatic assignment, which also starts at 0.
    requestUnion: {
      type: 'createRequest',
      value: WatchCreateRequest.create({
        ...WATCHES[index],
        startRevision: BigInt(startRevision),
        watchId: BigInt(index),
      }),
    },
  }).finish();

const PROGRESS_BODY = WatchRequest.encode({
  requestUnion: { type: 'progressRequest', value: WatchProgressRequest.create() },
}).finish();

function open(state: WatcherState): ProgramStep<WatcherState> {
  const call = state.nextCall;
  const endpoint = elementAt(state.endpoints, state.endpoint % state.endpoints.length);
  return {
    state: { ...state, call, nextCall: call + 1 },
    effects: [
      {
        type: 'open',
        call,
        endpoint,
        method: WatchService.Watch.path,
        body: EMPTY_BYTES,
        token: '',
        ...(state.requireLeader ? { requireLeader: true } : {}),
      },
      ...state.from.map((revision, i): ProgramEffect => ({
        type: 'send',
        call,
        body: createBody(i, revision),
      })),
      { type: 'timer', timer: PROGRESS, afterMicros: PROGRESS_MICROS },
    ],
  };
}

function reconnect(
  state: WatcherState,
  effects: readonly ProgramEffect[],
): ProgramStep<WatcherState> {
  return {
    state: { ...state, call: 0, endpoint: state.endpoint + 1 },
    effects: [
      ...effects,
      { type: 'cancel-timer', timer: PROGRESS },
      { type: 'timer', timer: PAUSE, afterMicros: state.pauseMicros },
    ],
  };
}

function onCall(state: WatcherState, event: CallEvent): ProgramStep<WatcherState> {
  if (event.type !== 'message') return reconnect(state, []);
  const { watchId, canceled, compactRevision, created, header, events } = WatchResponse.decode(
    event.body,
  );
  const id = Number(watchId);
  const from = state.from.map((revision, i) => {
    if (id !== i && id !== -1) return revision;
    if (canceled) return Math.max(revision, Number(compactRevision));
    const newest = Number(header?.revision ?? 0n);
    // A watch without a start revision starts after the revision at which it was created.
    if (created) return revision === 0 ? newest + 1 : revision;
    const last = events.at(-1)?.kv?.modRevision;
    return Math.max(revision, Number(last ?? header?.revision ?? 0n) + 1);
  });
  const { endpoints, pauseMicros, requireLeader, endpoint, call, nextCall } = state;
  const next: WatcherState = {
    endpoints,
    pauseMicros,
    requireLeader,
    endpoint,
    call,
    nextCall,
    from,
  };
  return canceled
    ? reconnect(next, [{ type: 'cancel', call: state.call }])
    : { state: next, effects: [] };
}

export const watcherProgram: Program = defineProgram<WatcherState>({
  start({ argv }) {
    const endpoints = programFlag(argv, 'endpoints', '127.0.0.1:2379').split(',');
    const pauseMicros = Math.max(1000, millis(Number(programFlag(argv, 'pause-ms', '100'))));
    const requireLeader = programFlag(argv, 'require-leader', 'no') === 'yes';
    return open({
      endpoints,
      pauseMicros,
      requireLeader,
      endpoint: 0,
      call: 0,
      nextCall: 1,
      from: WATCHES.map(() => 0),
    });
  },

  step(state, event) {
    switch (event.type) {
      case 'call':
        return event.call === state.call ? onCall(state, event.event) : { state, effects: [] };
      case 'timer':
        if (event.timer === PAUSE) return open(state);
        if (state.call === 0) return { state, effects: [] };
        return {
          state,
          effects: [
            { type: 'send', call: state.call, body: PROGRESS_BODY },
            { type: 'timer', timer: PROGRESS, afterMicros: PROGRESS_MICROS },
          ],
        };
      case 'signal':
        return { state: null, effects: [{ type: 'exit', code: 0 }] };
      default:
        return { state, effects: [] };
    }
  },
});
