/**
 * Recognizes the rest of a wrapped text before it runs. Running it is not enough: the shell accepts
 * `set to fig.`, and the apostrophe in `leader's log` would swallow the lines below.
 */

/** Lines whose arguments can be any words. If they are prose, their subcommand is unknown. */
const TAKES_PROSE = /^(?:[@&<#]|(?:play|etcd[cu]tl|echo|printf|expect|input)\s|at\s+\S+:\s|\w+=)/;
/** Flags, variables, pipes, redirections, commands in a list and the start of a block. */
const SHELL_SIGN = /\s--?[a-z]|[$|<>=\\]|&&|\b(?:etcd[cu]tl|echo|printf|play)\s|;\s*(?:do|then)$/;
/** Tools that take patterns or file names, and whose names are rare in a lesson's prose. */
const TOOL =
  /(?:^|[\s;(])(?:[ef]?grep|sed|awk|jq|tr|wc|uniq|cmp|diff|tee|xargs|cat|ls|cd|cp|mv|rm|mkdir|rmdir|touch|tar)\s/;
/** A final period, bold text, or an apostrophe that would leave a quote open. */
const PROSE_SIGN = /[\p{L}\d`*)"”’]\.["”)]?$|。$|\*\*\p{L}|^[^']*\p{L}'(?:s|t|re|ll|ve)\b[^']*$/u;
/** Common words and punctuation, which can also be the arguments of a {@link TOOL}. */
const WEAK_PROSE_SIGN = /[\p{L}\d`*)"”’][?!]["”)]?$|[，。？！；：、]|\s(?:the|is|are|of|that)\s/u;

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
  if (isDefined || SHELL_SIGN.test(bare)) return false;
  return PROSE_SIGN.test(bare) || (WEAK_PROSE_SIGN.test(bare) && !TOOL.test(bare));
}
