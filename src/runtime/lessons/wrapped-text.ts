/**
 * Recognizes the rest of a wrapped text before it runs. Running it is not enough: the shell accepts
 * `set to fig.`, and the apostrophe in `leader's log` would swallow the lines below.
 */

/** Lines whose arguments can be any words. If they are prose, their subcommand is unknown. */
const TAKES_PROSE = /^(?:[@&<#]|(?:play|etcd[cu]tl|echo|printf|expect|input)\s|at\s+\S+:\s|\w+=)/;
/** Flags, variables, pipes, redirections and commands in a list. */
const SHELL_SIGN = /\s--?[a-z]|[$|<>=\\]|&&|\b(?:etcd[cu]tl|echo|printf|play)\s/;
const PROSE_SIGN =
  /[\p{L}\d`*)"”’][.?!]["”)]?$|[，。？！；：、]|\s(?:the|is|are|of|that)\s|\*\*\p{L}|^[^']*\p{L}'(?:s|t|re|ll|ve)\b[^']*$/u;

/** Returns whether a line reads as prose. `lines` is the whole file, which may define functions. */
export function isProse(line: string, lines: readonly string[]): boolean {
  const text = line.trim();
  if (TAKES_PROSE.test(text)) return false;
  const [word = ''] = text.split(/\s/);
  const isDefined = lines.some((each) =>
    [`${word}()`, `${word} ()`, `function ${word}`, `alias ${word}=`].some((start) =>
      each.trimStart().startsWith(start),
    ),
  );
  // Code spans, quoted words and a command's comment can contain anything.
  const bare = text.replaceAll(/`[^`]*`|"[^"]*"|(?<=\s)'[^']*'/g, '""').replace(/\s#(?!\d).*/, '');
  return !isDefined && !SHELL_SIGN.test(bare) && PROSE_SIGN.test(bare);
}
