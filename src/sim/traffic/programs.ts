/**
 * The programs that simulated clients can start.
 *
 * Each has its own loop. Their traffic patterns differ, and checkpoints fix the shapes of their
 * states, so a shared loop would be no easier to follow.
 */

import type { ProgramRegistry } from '#terminal/program.ts';
import { PROGRAMS as CONTROL_PROGRAMS } from '#terminal/programs.ts';
import { LOAD_PROGRAM } from '#terminal/load-settings.ts';
import { externalProgram } from '#sim/external-clients/program.ts';
import { loadProgram } from '#sim/traffic/load-program.ts';
import { trafficProgram } from '#sim/traffic/traffic-program.ts';
import { v2TrafficProgram } from '#sim/traffic/v2-traffic-program.ts';
import { watcherProgram } from '#sim/traffic/watcher-program.ts';
import { writerProgram } from '#sim/traffic/writer-program.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

/** The control programs, plus the load generator and the proxy for external clients. */
export const PROGRAMS: ProgramRegistry = {
  ...CONTROL_PROGRAMS,
  [LOAD_PROGRAM]: loadProgram,
  [EXTERNAL_PROGRAM]: externalProgram,
};

/** Adds the chaos and benchmark workloads, which are not available in a terminal. */
export const LOAD_PROGRAMS: ProgramRegistry = {
  ...PROGRAMS,
  writer: writerProgram,
  traffic: trafficProgram,
  watcher: watcherProgram,
  'v2-traffic': v2TrafficProgram,
};
