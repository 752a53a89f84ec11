/**
 * The shell used by terminals. It includes every command, because the user may type any of them.
 */

import { DEFAULT_PROFILE } from '#base/etcd-version.ts';
import { runsUntilInterrupted } from '#sim/shell/notes/client-advisor.ts';
import { readClientLine } from '#sim/shell/notes/client-line.ts';
import { readPaste } from '#terminal/paste/read-paste.ts';
import { parseShell } from '#terminal/shell/parse.ts';
import { hasRemainingCommands } from '#runtime/terminal/remaining-commands.ts';
import type { Shell } from '#runtime/terminal/terminal.ts';
import { loadGuardedScenario } from '#runtime/memory/load-guarded-scenario.ts';
import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { ShellSession } from '#sim/shell/session.ts';
import { hidesInput, readsInput } from '#sim/shell/standard-input.ts';

export const SHELL: Shell = {
  open: (setting) => new ShellSession({ ...setting, possible: runReachabilityCommand }),
  isWhole: (text) => parseShell(text).type !== 'incomplete',
  loadScenario: loadGuardedScenario,
  readsInput,
  hidesInput,
  readPaste,
  hasRemainingCommands,
  keepsRunning: (process) => runsUntilInterrupted(readClientLine(process, DEFAULT_PROFILE)),
};
