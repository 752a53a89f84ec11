/** Decides whether a running line still needs its shell. */

import { parseShell, type ParsedShell } from '#terminal/shell/parse.ts';

type Node = Extract<ParsedShell, { type: 'ok' }>['script']['commands'][number]['command'];

/** Matches the commands that start further commands. */
const RUNNER = /^(?:watch|source|\.|(?:\S*\/)?(?:ba)?sh|\S+\.sh)$/;

function isScript(node: Node): boolean {
  if (node.type === 'Pipeline') return node.commands.some(isScript);
  return node.type !== 'Command' || RUNNER.test(node.name?.value ?? '');
}

/**
 * Returns whether a line may have commands left to start.
 * @param offset where its running command starts, or 0 if that is unknown
 */
export function hasRemainingCommands(line: string, offset: number): boolean {
  const parsed = parseShell(line);
  if (parsed.type !== 'ok') return false;
  const remaining = parsed.script.commands
    .flatMap(({ command }) => (command.type === 'AndOr' ? command.commands : [command]))
    .filter(({ end }) => end > offset);
  return remaining.length > 1 || remaining.some(isScript);
}
