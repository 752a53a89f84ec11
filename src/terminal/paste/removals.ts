/** Finds the repairs that could make a paste remove something that bash would keep. */

import { mentionsRemoval, type IsKnown } from '#terminal/paste/line-shapes.ts';
import type { FoundCommand } from '#terminal/paste/split-commands.ts';

const HIDDEN_COMMAND =
  /(?:^|[;&|(]|\b(?:do|then|else|sudo) )[ \t]*(?:"?\$|\.\s)|\b(?:eval|source|(?:ba)?sh)(?:\s|$)/m;
const PIPE_OR_FILE = /\||(?<!<)<(?!<)/;
/** Sets a variable or the working directory for later lines, unlike `NAME=value etcdctl …`. */
const SETS_STATE = /(?:^|[\s;&|(])(?:\w+\+?=(?![\w.:/,-]* etcd[cu]tl )|(?:cd|read)\s)/;
/** A variable that could hold a subcommand or a URL, and not just part of a key or a flag. */
const VARIABLE_WORD = /\s"?\$|\$\{?\w+\}?\/v[23]/;

const textOf = ({ text, input }: FoundCommand): string => [text, ...input].join('\n');

/** Returns whether a text runs commands or requests that it does not show. */
const hidesCommands = (text: string): boolean =>
  HIDDEN_COMMAND.test(text.replaceAll('\\\n', ' ')) ||
  (/\btxn\b/.test(text) && PIPE_OR_FILE.test(text));

/**
 * Returns the index of the first repaired command that may lead to a removal, or -1.
 * @param isDefined returns whether a word is a function or an alias
 */
export function findRiskyRepair(commands: readonly FoundCommand[], isDefined: IsKnown): number {
  const hasRemoval = commands.some((command) => mentionsRemoval(textOf(command)));
  return commands.findIndex((command) => {
    const { text, original } = command;
    return (
      original !== undefined &&
      // Without the repair, an open quote may have enclosed the next commands.
      (mentionsRemoval(`${textOf(command)}\n${original}`) ||
        hidesCommands(text) ||
        text.split(/[\s;&|()`]+/).some(isDefined) ||
        (hasRemoval && (SETS_STATE.test(text) || VARIABLE_WORD.test(text))))
    );
  });
}
