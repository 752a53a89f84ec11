/** Distinguishes commands, prompts and sample output by the shape of a line. */

/** Returns whether the shell has a builtin, program, function or alias with this name. */
export type IsKnown = (name: string) => boolean;

const KEYWORDS = new Set('if for while until case select function time play at ! { [['.split(' '));
const ASSIGNMENT = /^\s*[a-z_]\w*(?:\[[^\]]*\])?\+?=/i;

export const isAssignment = (line: string): boolean => ASSIGNMENT.test(line);

export const startsWithOption = (line: string): boolean =>
  /^\s*(?:(?:--|[–—])[a-z]|-[a-z](?:\s|$))/i.test(line);

const firstWord = (line: string): string => /^\s*([^\s;&|<>()]*)/.exec(line)?.[1] ?? '';

/** Returns whether the shell could do more with a line than report an unknown command. */
export function startsCommand(line: string, isKnown: IsKnown): boolean {
  // A numbered heading or a comment from another language.
  if (/^\s*(?:\(\d+\)|\/\*\s)/.test(line)) return false;
  if (isAssignment(line) || /^\s*(?:\(|(?:\d|&)?[<>]|[\w.:-]+\s*\(\))/.test(line)) return true;
  if (/^\s*etcd\w* version:/i.test(line)) return false;
  const word = firstWord(line).replace(/^\.\\|["'\\\u200b]/g, '');
  if (/^(?:\$[\w({@*]|`)|^[\w.~-]*\/[^/]/.test(word) || /^\s*"?\$\(/.test(line)) return true;
  return KEYWORDS.has(word) || isKnown(word.replace(/\.exe$/, ''));
}

/** Returns whether a line reads like a command, and not like prose that starts with one's name. */
export function looksLikeCommand(line: string, isKnown: IsKnown): boolean {
  if (/^\s*[(<>!{]/.test(line) || !startsCommand(line, isKnown)) return false;
  const name = firstWord(line).split('/').at(-1) ?? '';
  if (/^etcd[cu]tl\b/.test(name)) return /^\s*\S+\s+[-–—$\\a-z]/.test(line);
  // No sentence starts with these names.
  if (/^\s*(?:cd|ls|mkdir|sudo|systemctl|kubectl|docker) [ -~]+$/.test(line)) return true;
  return isAssignment(line) || (isKnown(name) && /\s-|[/=$|>]/.test(line));
}

/** Prompts that no command starts with, such as `$`, `[root@host dir]#` and `user@host:~$`. */
const CLEAR_PROMPTS = [
  /^(?:> )?\$(?:\s|$)/,
  /^\[[^\s[\]][^\]]{0,120}\] ?[$#%]/,
  /^(?:[\w.-]+|I have no name!)@[\w.-]+(?::[^$#%]{0,120}| [^$#%]{0,120})?[$#%]/,
  /^(?:PS [^>]{0,120}|[A-Z]:\\[^>]{0,120})>/,
  /^[/~] [$#](?:\s|$)/,
];

/** Prompts that output can resemble. They count only if a command follows. */
const POSSIBLE_PROMPTS = [
  // A few words and a sign. A `#` or `>` after a space would be a comment or a redirection.
  /^[^"'=;&|<>#$]{0,120}?(?:\$>|[$%❯➜➤▶›»λ✗✖]|(?<=\S)[#>]|(?<=[:\s][~/]\S{0,80} )#)\s/,
  // An arrow, the directory and perhaps the branch.
  /^[➜→]\s+\S+\s+(?:git:\(\S+\)\s+)?(?:✗\s+)?/,
  /^(?:>{1,3}|→)\s(?=\s*(?:\S+\s+[^\s#;&|<>]|etcd))/,
  /^[$>](?=\.\/etcd|etcd[cu]tl\s|curl\s|sudo\s)/,
];

/** Returns the text after a line's prompt, or undefined if it has none. A lone `#` is not one. */
export function afterPrompt(line: string, isKnown: IsKnown): string | undefined {
  const text = line.trimStart().replace(/^\([\w.-]+\) (?![>#|&])/, '');
  const after = (prompt: RegExp): string[] =>
    prompt.test(text) ? [text.replace(prompt, '').trimStart()] : [];
  const [clear] = CLEAR_PROMPTS.flatMap(after);
  if (clear !== undefined) return clear;
  const word = firstWord(text);
  const isPromptLike = word.startsWith('$') || text.startsWith('>') || /[$#%]$/.test(word);
  // A host or directory can have the name of a command.
  const isPlace = /^(?:\S*etcd|[/~][\w/-]*)\s[$%❯]\s/.test(text) && !/bin\/./.test(word);
  if (!isPromptLike && !isPlace && startsCommand(text, isKnown)) return undefined;
  // `$etcdctl` is a variable if the script or the shell sets it.
  if (word.startsWith('$') && isKnown(word)) return undefined;
  // In `➜  etcd etcdctl …`, the directory has the name of a command.
  const prompts = /^➜ {2}(?!etcdctl)/.test(text) ? POSSIBLE_PROMPTS.toReversed() : POSSIBLE_PROMPTS;
  return prompts.flatMap(after).find((rest) => !/^[<>]/.test(rest) && startsCommand(rest, isKnown));
}

/** Returns the command that follows a `#`, which is either a root prompt or a comment. */
export function afterHash(line: string, isKnown: IsKnown): string | undefined {
  if (startsCommand(line, isKnown)) return undefined;
  const rest = /^\s*(?:[a-z][\w.-]* )?#(.*)/s.exec(line)?.[1]?.trimStart();
  return rest !== undefined && looksLikeCommand(rest, isKnown) ? rest : undefined;
}

/** Returns whether a line is recognizable as the start of a command's output. */
export function isOutputOf(command: string, line: string): boolean {
  if (
    /^(?:OK$|\d+$|\+-{3}|\[?\{"|[\da-f]{15,16}\b|Error: |\S+ is (?:un)?healthy|etcd\w* version:)/i.test(
      line.trim(),
    )
  )
    return true;
  // As in `get foo` and `foo`, or `member add` and `Member … added`.
  const [word = ''] = line.trim().toLowerCase().split(' ');
  return (
    word !== '' &&
    command
      .toLowerCase()
      .split(/[\s"']+/)
      .some(
        (own) =>
          own === word ||
          (own.startsWith('/') && word.startsWith(own) && !/\s(?:del|rm)\s/.test(command)),
      )
  );
}

/** Returns whether a text starts like source code or a configuration file. */
export const isOtherLanguage = (text: string): boolean =>
  /^\s*(?:package \w|import [\w("]|from \S+ import |func \w+\(|public |\[Unit\]|<[?\w]+>\n|(?:apiVersion|version|services):)/.test(
    text,
  );

/** Returns whether a line is output, although it would run as a redirection or a script's path. */
export function isDisguisedOutput(command: string, line: string): boolean {
  if (/^> ?(?:OK|SUCCESS|FAILURE)?$/.test(line.trimEnd())) return true;
  const isRead =
    command.includes('etcdctl') && /\s(?:get|watch)\s/.test(command) && !/[<>|;]/.test(command);
  return (
    isRead &&
    /^(?:> |\/)\S+$/.test(line) &&
    !/\s["']?\/["']?(?:\s|$)/.test(command) &&
    isOutputOf(command, line.replace('> ', ''))
  );
}

/** Also matches these words in keys and comments, where a false alarm costs only a second paste. */
const REMOVAL =
  /(?<![\w-])(?:del|rm|rmdir|mv|remove|revoke|compact|compaction|disable|p?kill|killall|truncate|shred|unlink)\b|delete/i;

export const mentionsRemoval = (text: string): boolean => REMOVAL.test(text);
