/**
 * Tells whether an unfinished scenario was waiting for something to happen, or only for time to
 * pass.
 */

import type { JobWait } from '#sim/conditions/waits.ts';

/** How far a scenario has come. Lines count from 1. */
export interface ScenarioProgress {
  /** The line that has not finished. */
  readonly line: number;
  /**
   * The first line that may still have been played. It is later than `line` if that is a background
   * command.
   */
  readonly nextLine: number;
  readonly isWaitingForCondition: boolean;
}

const UNTIL_LOOP = /(?:^|[\n;&|({'"]|\b(?:do|then|else) )[ \t]{0,80}until\s/;
const WHILE_LOOP = /\bwhile\s[^;\n]{0,200}(?:!|\betcdctl\b|\bcurl\b)/;
const BLOCKING_REQUEST = /\s(?:watch|exec-watch|lock|elect)\s|\bwait=true\b/;

/** Returns whether a running command polls or blocks. Endless and counting loops do neither. */
export function isWaitingForCondition(command: string, waits: readonly JobWait[]): boolean {
  const has = (type: JobWait['type']): boolean => waits.some((wait) => wait.type === type);
  const polls =
    UNTIL_LOOP.test(command) ||
    WHILE_LOOP.test(command) ||
    (/\bwhile\s/.test(command) && /\bbreak\b/.test(command));
  return has('condition') || polls || (BLOCKING_REQUEST.test(command) && !has('time'));
}
