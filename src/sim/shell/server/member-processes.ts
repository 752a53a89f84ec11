/** Member processes as listed by `ps`. */

import { isRunning } from '#base/process-status.ts';
import { launchArgv } from '#terminal/launch-line.ts';
import type { MemberProcess } from '#terminal/shell/host.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Well above the PIDs of shell jobs. */
const FIRST_PID = 900_000;

export const memberProcesses = (core: SimState): readonly MemberProcess[] =>
  core.slots.filter(isRunning).map(({ name, startedAs, config }) => ({
    pid: String(FIRST_PID + startedAs),
    name,
    command: launchArgv(config).join(' '),
  }));
