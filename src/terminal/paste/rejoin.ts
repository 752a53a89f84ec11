/**
 * Rejoins a command that lost its backslashes. The lines below a command may also be its output or
 * an explanation, so the program's own parser decides.
 */

import { PROFILES } from '#base/etcd-version.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { readCommandLine } from '#terminal/etcd-flags/flag-values.ts';
import { resolveEtcdctl } from '#terminal/etcdctl-program.ts';
import { resolveEtcdutl } from '#terminal/etcdutl/program.ts';
import { parseCurl } from '#terminal/http/curl-options.ts';
import { commandText, type CommandText } from '#terminal/paste/command-text.ts';
import {
  isAssignment,
  mentionsRemoval,
  startsCommand,
  startsWithOption,
  type IsKnown,
} from '#terminal/paste/line-shapes.ts';
import { lex, type Token } from '#terminal/text/lexer.ts';

const PARTS_MAX = 50;
/** Stands for the value of a variable or a date, and is valid for flags of every type. */
const UNKNOWN = '0';

function tokensOf(text: string): readonly Token[] {
  const line = text.replaceAll('\\\n', '').replace(/\$\(date [^()]*\)|`date [^`]*`/g, UNKNOWN);
  const result = lex(line, () => UNKNOWN);
  return result.type === 'ok' && !/[`\n]|\s#/.test(line) ? result.tokens : [];
}

function etcdAccepts(args: readonly string[], profile: string): boolean {
  try {
    const parsed = readCommandLine(args, profile);
    // This flag removes the other members.
    return parsed.type === 'start' && !parsed.values.has('force-new-cluster');
  } catch (error) {
    if (error instanceof ServerStartError) return false;
    throw error;
  }
}

/** @param before the arguments without the joined lines */
function accepts(program: string, args: readonly string[], before: readonly string[]): boolean {
  if (program === 'curl') {
    const parsed = parseCurl(args, () => '');
    return parsed.type === 'ok' && parsed.options.targets.length === 1;
  }
  if (program === 'etcd') return PROFILES.some((profile) => etcdAccepts(args, profile));
  if (program !== 'etcdctl' && program !== 'etcdutl') return false;
  const resolve = program === 'etcdctl' ? resolveEtcdctl : resolveEtcdutl;
  return PROFILES.some((profile) => {
    const [whole, start] = [resolve(profile, args), resolve(profile, before)];
    // A subcommand can be abbreviated, and a transaction's requests come later.
    if (whole.type !== 'run' || mentionsRemoval(whole.path.join(' ')) || whole.path[0] === 'txn')
      return false;
    if (new Set(whole.changed).size < whole.changed.length) return false;
    // Many commands ignore extra operands, which are more likely an option's explanation.
    if (whole.args.length > (whole.use.match(/<|\[(?!options)/g)?.length ?? 0)) return false;
    if (whole.path[0] === 'snapshot') return whole.args.length === 1;
    return start.type !== 'run' || [0, whole.args.length].includes(start.args.length);
  });
}

function canJoin(start: string, whole: string, lines: readonly string[]): boolean {
  const [known, tokens] = [tokensOf(start).length, tokensOf(whole)];
  const operator = tokens.findIndex(({ type }) => type === 'operator');
  const words = (operator < 0 ? tokens : tokens.slice(0, operator)).map(({ text }) => text);
  if (words.length <= known || mentionsRemoval(`${whole} ${words.join(' ')}`)) return false;
  // A later removal could read the redirected output.
  if (operator >= 0 && lines.some(mentionsRemoval)) return false;
  // A variable or a file could hide the kind of request.
  if (/\bcurl\b/.test(start) && /[$@]/.test(whole)) return false;
  const isProse = (token: Token): boolean =>
    token.type === 'word' && !token.quoted && /[^ -~]/.test(token.text);
  if (tokens.slice(known).some(isProse)) return false;
  const first = words.findIndex(
    (word) => !isAssignment(word) && !/^(?:sudo|env|nohup)$/.test(word),
  );
  const isInContainer = words[first] === 'docker' || words[first] === 'kubectl';
  return words
    .slice(0, known)
    .some(
      (word, at) =>
        (at === first || isInContainer) &&
        accepts(word.replace(/^.*\//, ''), words.slice(at + 1), words.slice(at + 1, known)),
    );
}

/** Adds the options below a command, if its program accepts them all and it removes nothing. */
export function rejoined(
  command: CommandText,
  lines: readonly string[],
  isKnown: IsKnown,
): CommandText {
  const below = ({ next }: CommandText): string => lines[next] ?? '';
  const extended = (start: CommandText): CommandText => {
    const part = commandText(below(start), lines, start.next);
    return {
      ...part,
      text: `${start.text} \\\n${part.text}`,
      original: `${start.original ?? start.text}\n${part.original ?? part.text}`,
      notes: [...start.notes, ...part.notes, { id: 'fixed-continuation' }],
    };
  };
  const isValid = (one: CommandText): boolean =>
    one.isComplete && !startsWithOption(below(one)) && canJoin(command.text, one.text, lines);
  // A stored value can look like an option.
  if (command.text.includes('--print-value-only') && below(command).startsWith('-')) return command;
  let whole = command;
  for (let parts = 0; parts < PARTS_MAX && startsWithOption(below(whole)); parts++)
    whole = extended(whole);
  if (whole === command || isValid(whole)) return whole;
  // The subcommand or the snapshot file may have the last line to itself.
  const last = below(whole);
  if (!/^\s*\S+\.db\s*$/.test(last) && (!/^\s*[a-z]/.test(last) || startsCommand(last, isKnown)))
    return command;
  whole = extended(whole);
  return isValid(whole) ? whole : command;
}
