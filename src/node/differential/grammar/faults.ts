/** Random `play` commands. A test compares them with the faults and flags that `play` offers. */

import { assert, elementAt } from '#base/assert.ts';
import { CRASH_POINT_NAMES } from '#etcd/server/contract/crash-points.ts';
import type { RandomSource } from '#node/differential/random-source.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { FaultCommand } from '#sim/faults/registry.ts';
import { playCommandIn } from '#sim/scenario/play-lines.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** The arguments of each fault. Words in capitals are chosen at random. */
const RECOVERABLE: Readonly<Record<Exclude<FaultCommand['type'], 'wipe'>, readonly string[]>> = {
  kill: ['NODE', 'NODE --power-loss', 'all --power-loss', 'NODE --term', 'NODE --at POINT'],
  crash: ['NODE --reason test'],
  restart: ['all', 'NODE --etcd RELEASE --stable-flags'],
  freeze: ['NODE', 'CLIENT'],
  thaw: ['all'],
  trim: ['NODE'],
  // A blind retry really applies a write twice.
  client: ['CLIENT --retry none'],
  disk: [
    'NODE --latency TIME',
    'NODE --backend-latency TIME',
    'NODE --full',
    'NODE --fail-fsync',
    'NODE --tear 10',
  ],
  clock: ['NODE --rate RATE', 'all --rate RATE', 'NODE --jump 1h', 'NODE --jump=-1h'],
  timeout: ['NODE', 'leader --step-down'],
  timers: ['align', 'spread'],
  partition: ['leader / followers', '1,2 / 3'],
  isolate: ['NODE', 'CLIENT'],
  link: [
    'NODE > all --cut',
    'NODE <> all --latency TIME',
    'NODE > all --loss 30% --duplicate 20% --reorder 30%',
    'NODE > all --bandwidth 64KiB/s',
  ],
  message: ['EVENT --drop', 'EVENT --duplicate', 'EVENT --deliver', 'EVENT --delay TIME'],
  // The other decisions can break Raft's rules, which the checkers must report.
  decide: ['EVENT ignore'],
  heal: ['', '--all'],
};

export const RECOVERABLE_FAULTS = Object.entries(RECOVERABLE).flatMap(([type, all]) =>
  all.map((args) => `${type} ${args}`),
);

/** Raft's guarantees do not cover a member that restarts after one of these. */
export const DATA_LOSS_FAULTS = ['wipe NODE', 'disk NODE --corrupt --file wal'];

export const REPAIRS = ['heal --all', 'restart all'];

/** Returns one of the faults. The simulator rejects it if it does not fit the current state. */
export function drawFault(faults: readonly string[], sim: Simulator, d: RandomSource): SimCommand {
  // A duplicated proposal would really be applied twice.
  const events = sim.core.agenda
    .entries()
    .flatMap(({ item }) =>
      item.type === 'peer' && item.flight.kind !== 'MsgProp' ? [item.flight.sent] : [],
    );
  const choices: Readonly<Record<string, readonly (string | number)[]>> = {
    NODE: ['leader', 1, 2, 3],
    CLIENT: [...sim.core.clients.values()].map(({ name }) => name),
    POINT: CRASH_POINT_NAMES,
    RELEASE: [sim.options.profile],
    TIME: ['20ms', '300ms', '1500ms'],
    RATE: [0.01, 0.5, 1.2, 2, 10],
    EVENT: events.length === 0 ? [1] : events,
  };
  const pick = <T>(all: readonly T[]): T => elementAt(all, d.below(all.length));
  const line = pick(faults).replaceAll(/[A-Z]{4,}/g, (word) => `${pick(choices[word] ?? [])}`);
  const parsed = playCommandIn(`play ${line}`);
  assert(parsed?.type === 'world', `play ${line} is a fault`);
  return parsed.command;
}
