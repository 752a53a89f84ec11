/** Implements the calls of {@link ClusterControl} as tasks that run between steps. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import type { ProcessStatus } from '#base/process-status.ts';
import { whyUnreadable } from '#sim/run/scenario-limits.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { groupNameOf } from '#sim/state/client-groups.ts';
import { routeTo } from '#sim/state/sim-state.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import {
  ControlError,
  type ClientStatus,
  type ClusterControl,
  type ClusterStatus,
  type MemberStatus,
} from '#node/server/control/cluster-control.ts';
import { playTask, readControlLine, type ControlledRun } from '#node/server/control/play-task.ts';
import { isLeaderPossible, reachableLeader } from '#node/server/control/quorum.ts';
import { timeoutMicros, skipTime, skipUntil } from '#node/server/control/skip.ts';
import type { ControlTask } from '#node/server/control/tasks.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** What the controller needs from a headless cluster. */
export interface ControlTarget {
  /** Runs a task once the set-up is over, and waits for the ports to match its result. */
  run<T>(task: (run: ControlledRun) => ControlTask<T>): Promise<T>;
  reset(): Promise<void>;
  /** Returns a member's client URL on this machine, if it has one. */
  endpointOf(member: SimMember): string | undefined;
}

/** Every heartbeat is simulated, so skipping a day already takes minutes. */
const ADVANCE_HOURS_MAX = 24;

const TOO_LONG = 'it was too long to be recorded in full. A reset starts a new recording.';

const STATES: Readonly<Record<ProcessStatus, MemberStatus['state']>> = {
  up: 'running',
  frozen: 'frozen',
  dead: 'stopped',
  crashed: 'stopped',
};

export function createControl(target: ControlTarget): ClusterControl {
  const read = <T>(query: (sim: Simulator) => T): Promise<T> =>
    // oxlint-disable-next-line require-yield -- A query takes no time.
    target.run(function* ({ sim }) {
      return query(sim);
    });
  return {
    status: () => read((sim) => statusOf(sim, target)),
    leader: () => target.run(({ sim }) => awaitLeader(sim)),
    play: async (line) => {
      const words = readControlLine(line);
      return await target.run((run) => playTask(run, words));
    },
    advance: async (micros) => {
      if (!(micros >= 0 && micros <= ADVANCE_HOURS_MAX * 3600e6))
        throw new ControlError(`the duration must be from 0 to ${ADVANCE_HOURS_MAX} hours`);
      await target.run(({ sim, host }) => skipTime(sim, host, Math.ceil(micros)));
    },
    reset: () => target.reset(),
    script: () => read(scriptOf),
  };
}

const clientsOf = ({ core }: Simulator): readonly ClientStatus[] =>
  [...core.clients.values()].flatMap(({ name, processes }) =>
    [...processes.values()].flatMap(({ argv: [program, endpoint] }) => {
      if (program !== EXTERNAL_PROGRAM || endpoint === undefined) return [];
      const member = core.slots[routeTo(core, endpoint) - 1]?.name;
      return member === undefined ? [] : [{ name, group: groupNameOf(name) ?? name, member }];
    }),
  );

const statusOf = (sim: Simulator, target: ControlTarget): ClusterStatus => ({
  members: sim.core.slots.map((member) => ({
    name: member.name,
    endpoint: target.endpointOf(member) ?? '',
    state: STATES[member.life],
  })),
  leader: reachableLeader(sim)?.name ?? null,
  timeMillis: sim.now / 1000,
  clients: clientsOf(sim),
});

function* awaitLeader(sim: Simulator): ControlTask<string> {
  yield* skipUntil(sim, () => reachableLeader(sim) !== undefined);
  const leader = reachableLeader(sim);
  if (leader !== undefined) return leader.name;
  const reason = isLeaderPossible(sim) ? '' : ': no member can reach a quorum';
  throw new ControlError(
    `no leader was elected within ${timeoutMicros(sim) / MICROS_PER_SECOND} s of simulated time${reason}`,
  );
}

function scriptOf(sim: Simulator): string {
  const script = formatRunAsScenario(sim);
  const problem = sim.isRecorded ? whyUnreadable(script) : TOO_LONG;
  if (problem !== undefined)
    throw new ControlError(`this run cannot be written as a scenario: ${problem}`);
  return script;
}
