/**
 * A client that gives the members' background jobs traffic: `maintenance ENDPOINT...`. Each round
 * calls HashKV, Hash and Snapshot on the next member at once, so that the jobs take turns.
 */

import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import {
  defineProgram,
  type Program,
  type ProgramEffect,
  type ProgramStep,
} from '#terminal/program.ts';

const METHODS = [MaintenanceService.HashKV, MaintenanceService.Hash, MaintenanceService.Snapshot];
const ROUND_MICROS = 2_500_000;
const NEXT_ROUND: ProgramEffect = { type: 'timer', timer: 0, afterMicros: ROUND_MICROS };

interface State {
  readonly endpoints: readonly string[];
  readonly round: number;
  /** The calls that have not ended. The next round cancels them. */
  readonly open: readonly number[];
}

function startRound({ endpoints, round, open }: State): ProgramStep<State> {
  const endpoint = elementAt(endpoints, round % endpoints.length);
  const calls = METHODS.map(({ path: method }, i) => {
    const call = round * METHODS.length + i + 1;
    return { type: 'open', call, endpoint, method, body: EMPTY_BYTES, token: '' } as const;
  });
  return {
    state: { endpoints, round: round + 1, open: calls.map(({ call }) => call) },
    effects: [...open.map((call) => ({ type: 'cancel', call }) as const), ...calls, NEXT_ROUND],
  };
}

export const maintenanceClient: Program = defineProgram<State>({
  start: ({ argv }) => ({
    state: { endpoints: argv.slice(1), round: 0, open: [] },
    effects: [NEXT_ROUND],
  }),

  step(state, event) {
    if (event.type === 'timer') return startRound(state);
    if (event.type === 'signal') return { state: null, effects: [{ type: 'exit', code: 0 }] };
    if (event.type !== 'call' || event.event.type === 'message') return { state, effects: [] };
    const open = state.open.filter((call) => call !== event.call);
    return { state: { ...state, open }, effects: [] };
  },
});
