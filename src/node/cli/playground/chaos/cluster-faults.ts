/** Injects faults into members and the network between them, and undoes each one. */

import { assertDefined } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';
import { isDown } from '#base/process-status.ts';
import { formatCommandTime } from '#terminal/text/format-time.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { FaultContext, Waiting } from '#node/cli/playground/chaos/fault-context.ts';
import type { ClusterFault, FaultPlan } from '#node/cli/playground/chaos/fault-plan.ts';

interface Injection {
  readonly members: readonly SimMember[];
  readonly command: SimCommand;
  readonly text: string;
  readonly undo: (context: FaultContext, members: readonly SimMember[]) => Waiting<unknown>;
}

const namesOf = (members: readonly SimMember[]): string[] => members.map(({ name }) => name);
const listOf = (members: readonly SimMember[]): string => namesOf(members).join(',');

function* restart(context: FaultContext, members: readonly SimMember[]): Waiting {
  // A graceful stop may be unfinished, and a crash point may not have been reached.
  const running = members.filter(({ life }) => life === 'up');
  if (running.length > 0)
    yield* context.run(
      { type: 'kill', nodes: namesOf(running), powerLoss: false },
      listOf(running),
      'Killed, because it had not stopped yet',
    );
  const stopped = members.filter(isDown);
  if (stopped.length > 0)
    yield* context.run({ type: 'restart', nodes: namesOf(stopped) }, listOf(stopped), 'Restarted');
}

function* heal(context: FaultContext, members: readonly SimMember[]): Waiting {
  yield* context.until(() => !context.isHoldingReply);
  yield* context.run({ type: 'heal' }, listOf(members), 'Network healed');
}

/**
 * Turns a planned fault into commands. Returns undefined if it needs more members.
 * @param running the running members in random order, with the fault's target first
 */
function injectionOf(
  { kind, latencyMicros }: ClusterFault,
  running: readonly SimMember[],
  leader: SimMember,
): Injection | undefined {
  const member = assertDefined(running[0], 'target');
  const [members, nodes] = [[member], [member.name]];
  const role = member === leader ? 'Leader' : 'Follower';
  const latency = { minMicros: latencyMicros, maxMicros: latencyMicros };
  const kill = { type: 'kill', nodes, powerLoss: false } as const;
  switch (kind) {
    case 'kill':
      return { members, command: kill, text: `${role} killed`, undo: restart };
    case 'crash before reply':
      return {
        members,
        command: { ...kill, at: 'playAfterApply' },
        text: `${role} set to crash after it applies a write, before it replies`,
        undo: restart,
      };
    case 'power loss':
      return {
        members,
        command: { ...kill, powerLoss: true },
        text: `${role} lost power`,
        undo: restart,
      };
    case 'power outage':
      return {
        members: running,
        command: { ...kill, nodes: namesOf(running), powerLoss: true },
        text: 'All members lost power',
        undo: restart,
      };
    case 'graceful stop':
      return {
        members,
        command: { ...kill, term: true },
        text: `${role} stopped gracefully`,
        undo: restart,
      };
    case 'freeze':
      return {
        members,
        command: { type: 'freeze', nodes },
        text: `${role} frozen`,
        undo: (context) => context.run({ type: 'thaw', nodes }, member.name, 'Thawed'),
      };
    case 'slow disk': {
      const restore = {
        type: 'disk',
        nodes,
        settings: { walLatency: member.latency.wal },
      } as const;
      return {
        members,
        command: { type: 'disk', nodes, settings: { walLatency: latency } },
        text: `${role}'s fsync slowed to ${formatCommandTime(latencyMicros)}`,
        undo: (context) => context.run(restore, member.name, 'Disk back to normal'),
      };
    }
    case 'leader isolation':
    case 'partition': {
      if (running.length === 1) return undefined;
      const minority =
        kind === 'partition' ? running.slice(0, Math.floor(running.length / 2)) : [leader];
      return {
        members: minority,
        // Unlisted members form the other side, and clients can still reach both.
        command: { type: 'partition', sides: [namesOf(minority)] },
        text: minority.includes(leader)
          ? 'Leader partitioned from the majority'
          : 'Partitioned from the leader',
        undo: heal,
      };
    }
    case 'slow link':
      if (running.length === 1) return undefined;
      return {
        members,
        command: { type: 'link', from: member.name, to: 'all', both: true, settings: { latency } },
        text: `${role}'s peer links slowed to ${formatCommandTime(latencyMicros)}`,
        undo: heal,
      };
  }
}

/** Waits until a fault can start, and returns its target. */
function* targetOf(context: FaultContext, fault: ClusterFault): Waiting<SimMember | undefined> {
  if (fault.kind === 'crash before reply') return (yield* context.write()).member;
  if (fault.target === 'leader') return leaderSimMember(context.sim.core);
  return fault.target === 'serving' ? context.latest?.member : undefined;
}

/** Injects one fault at a time, and lets the cluster elect a leader before the next one. */
export function* injectClusterFaults(context: FaultContext, plan: FaultPlan): Waiting<never> {
  const { core } = context.sim;
  // Each round ends with a yield, so that a skipped fault does not use the same requests again.
  for (; ; yield) {
    const fault = plan.cluster.next().value;
    yield* context.until(() => leaderSimMember(core) !== undefined);
    yield* context.trigger(fault.trigger);
    const target = yield* targetOf(context, fault);
    const leader = leaderSimMember(core);
    if (leader === undefined) continue;
    const running = shuffle(
      core.slots.filter(({ life }) => life === 'up'),
      createPrng(fault.choice, 'members'),
    ).toSorted((a, b) => Number(b === target) - Number(a === target));
    const injection = injectionOf(fault, running, leader);
    if (injection === undefined) continue;
    const { command, members, text, undo } = injection;
    if (!(yield* context.run(command, listOf(members), text, fault.kind))) continue;
    yield* context.sleep(fault.micros);
    yield* undo(context, members);
  }
}
