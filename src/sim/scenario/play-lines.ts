/** Recognizes the lines of a scenario that consist of one `play` command. */

import { parsePlay } from '#sim/commands/play-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { parseShell } from '#terminal/shell/parse.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import type { PlayCommand } from '#terminal/sim-command.ts';

/** Returns whether a line is a single `play new` command. */
export function isPlayNew(line: string): boolean {
  if (!/^play\s+new\b[^|&;<>()`$\n]*$/.test(line) || parseShell(line).type === 'incomplete')
    return false;
  return playCommandOf(line)?.type === 'new';
}

/** Returns the command of a line that consists of one valid `play` command. */
export function playCommandOf(line: string): PlayCommand<SimCommand> | undefined {
  const words = playWords(line);
  const play = words === undefined || 'type' in words ? undefined : parsePlay(words);
  return play?.type === 'ok' ? play.command : undefined;
}

/** Like {@link playCommandOf}, for a line of a scenario file. */
export function playCommandIn(line: string): PlayCommand<SimCommand> | undefined {
  const parsed = parseScenarioLine(line);
  return parsed.type === 'error' || parsed.body.type !== 'command' || parsed.body.open
    ? undefined
    : playCommandOf(parsed.body.line);
}

/** Returns the process that a `play exec` line names, if it is one. */
export function processStartedBy(line: string): readonly string[] {
  const play = playCommandIn(line);
  return play?.type === 'world' && play.command.type === 'start' ? [play.command.process] : [];
}
