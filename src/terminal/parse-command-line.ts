/** Reads a command line with its program's own parser, and derives a label from the result. */

import { PROFILES_DEFAULT_FIRST } from '#base/etcd-version.ts';
import type { CommandLine } from '#terminal/command-line.ts';
import { JOIN_SUBCOMMAND } from '#terminal/discovery-program.ts';
import { resolveEtcdctl } from '#terminal/etcdctl-program.ts';
import { resolveEtcdctlV2 } from '#terminal/etcdctl-v2/program.ts';
import type { Invocation } from '#terminal/etcdctl/command.ts';
import { isList } from '#terminal/etcdctl/flags.ts';
import { resolveEtcdutl } from '#terminal/etcdutl/program.ts';
import { parseCurl } from '#terminal/http/curl-options.ts';
import { HttpieError, parseHttpie, splitOperands } from '#terminal/http/httpie-arguments.ts';
import type { ProgramRegistry } from '#terminal/program.ts';

type Run = Extract<Invocation, { readonly type: 'run' }>;

const INVALID: CommandLine = { label: '' };

/** Uses the first release that accepts the line, because the trace records only the arguments. */
function resolveAny(resolve: typeof resolveEtcdctl, words: readonly string[]): Run | undefined {
  for (const profile of PROFILES_DEFAULT_FIRST) {
    const found = resolve(profile, words);
    if (found.type === 'run') return found;
  }
  return undefined;
}

/** Removes the password from `user add NAME:PASSWORD`. */
const withoutPassword = (path: readonly string[], args: readonly string[]): readonly string[] =>
  path.join(' ') === 'user add' ? args.slice(0, 1).map((arg) => arg.replace(/:.*/s, '')) : args;

/** Returns the index of the argument that starts the command to run, if there can be one. */
function childStart({ path: [name], args, dash }: Run): number {
  if (name === 'lock') return 1;
  return name === 'watch' && dash >= 0 ? dash : args.length;
}

/** Returns the subcommand, then its arguments and own flags in the order that they were typed. */
function cobraLabel(run: Run): string {
  const { path, typedPath, args, ownFlags, dash } = run;
  const start = childStart(run);
  const child = args.length > start ? [childLabel(args.slice(start))] : [];
  const shown = [...withoutPassword(path, args.slice(0, start)), ...child];
  const words = [...typedPath];
  for (let at = 0; at <= args.length; at++) {
    for (const { word, position } of ownFlags) if (position === at) words.push(word);
    if (at === dash && at < shown.length) words.push('--');
    words.push(...shown.slice(at, at + 1));
  }
  return words.join(' ');
}

function parseEtcdctl(words: readonly string[]): CommandLine {
  const run = resolveAny(resolveEtcdctl, words);
  if (run === undefined) {
    const v2 = resolveEtcdctlV2(words);
    if (v2.type !== 'run') return INVALID;
    return {
      label: [...v2.path, ...withoutPassword(v2.path, v2.args), ...v2.ownFlags].join(' '),
      repeatsWatch:
        v2.path[0] === 'exec-watch' ||
        (v2.path[0] === 'watch' &&
          v2.ownFlags.some((flag) => /^--?f(orever)?(=true)?$/.test(flag))),
    };
  }
  const { path, args, flags, changed, ownFlags } = run;
  const endpoints = isList(flags['endpoints']) ? flags['endpoints'] : [];
  return {
    label: cobraLabel(run),
    etcdctl: { subcommand: path.join(' '), args, flags, changed, ownFlags, endpoints },
  };
}

function parseEtcdutl(words: readonly string[]): CommandLine {
  const run = resolveAny(resolveEtcdutl, words);
  return run === undefined ? INVALID : { label: cobraLabel(run) };
}

/** Removes the credentials, and makes a bare host name recognizable as a URL. */
function urlLabel(url: string): string {
  const shown = url.replace(/^([a-z][a-z\d+.-]*:\/\/)?[^/]*@/i, '$1');
  return /[:/]/.test(shown) ? shown : `http://${shown}`;
}

function parseCurlLine(words: readonly string[]): CommandLine {
  const parsed = parseCurl(words, () => '');
  if (parsed.type !== 'ok') return INVALID;
  return { label: parsed.options.targets.map(({ url }) => urlLabel(url)).join(' ') };
}

function parseHttpieLine(words: readonly string[]): CommandLine {
  try {
    const { address } = splitOperands(parseHttpie(words).operands);
    return address === undefined ? INVALID : { label: urlLabel(address) };
  } catch (error) {
    if (error instanceof HttpieError) return INVALID;
    throw error;
  }
}

const PARSERS: ReadonlyMap<string, (words: readonly string[]) => CommandLine> = new Map([
  ['etcdctl', parseEtcdctl],
  ['etcdutl', parseEtcdutl],
  ['etcd', ([first]) => ({ label: first === JOIN_SUBCOMMAND ? 'discovery' : '' })],
  ['curl', parseCurlLine],
  ['http', parseHttpieLine],
]);

/**
 * Labels a shell command, such as `sleep 5`. It stops at the first flag, script, assignment or URL,
 * because any of them can contain a password.
 */
function shellLabel([program = '', ...args]: readonly string[]): string {
  const end = args.findIndex((word) => !/^[\p{L}\d_./][\p{L}\d_./-]*$/u.test(word));
  return [program, ...(end < 0 ? args : args.slice(0, end))].join(' ');
}

/** Labels the command that `lock` or `watch` runs. */
function childLabel(argv: readonly string[]): string {
  const [program = '', ...words] = argv;
  const line = PARSERS.get(program)?.(words);
  return line === undefined ? shellLabel(argv) : `${program} ${line.label}`.trimEnd();
}

/** Returns undefined unless the program is one of `programs`. */
export function parseCommandLine(
  argv: readonly string[],
  programs: ProgramRegistry,
): CommandLine | undefined {
  const [program = '', ...words] = argv;
  if (!Object.hasOwn(programs, program)) return undefined;
  return PARSERS.get(program)?.(words) ?? { label: shellLabel(argv) };
}
