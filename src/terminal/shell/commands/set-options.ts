/** The `set`, `shopt`, `umask` and `ulimit` builtins. */

import { elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { PLAIN_AMPERSAND } from '#terminal/shell/words/parameter.ts';
import { quoteWord } from '#base/text/shell-quote.ts';

/**
 * Maps `-o` names to internal option names. Options that have no effect here are still accepted.
 */
const NAMES: Readonly<Record<string, string>> = {
  allexport: 'a',
  errexit: 'e',
  nounset: 'u',
  xtrace: 'x',
  pipefail: 'pipefail',
  errtrace: 'E',
  functrace: 'T',
  histexpand: 'H',
  monitor: 'm',
  noclobber: 'C',
  noglob: 'f',
  posix: 'posix',
  verbose: 'v',
  emacs: 'emacs',
  vi: 'vi',
  history: 'history',
  hashall: 'h',
  braceexpand: 'B',
  physical: 'P',
  notify: 'b',
  ignoreeof: 'ignoreeof',
  privileged: 'p',
  nolog: 'nolog',
  'interactive-comments': 'interactive-comments',
};

export const SET_LETTERS = 'aeuxETHmCfvhBPbp';

export const setOptions: ShellCommand = function* (frame, args) {
  const { state } = frame;
  if (args.length === 0) {
    const lines = [...state.variables].flatMap(([name, { value }]) =>
      value === undefined ? [] : `${name}=${quoteWord(value)}\n`,
    );
    yield* print(frame, lines.sort().join(''));
  }
  for (let i = 0; i < args.length; i++) {
    const arg = elementAt(args, i);
    const [, sign, letters = ''] = /^([-+])([A-Za-z]+)$/.exec(arg) ?? [];
    if (sign === undefined) {
      if (/^--./.test(arg)) readOptions('set', [arg], SET_LETTERS);
      if (arg !== '-' || i + 1 < args.length)
        state.args = args.slice(arg === '--' || arg === '-' ? i + 1 : i);
      return 0;
    }
    for (const letter of letters) {
      if (letter !== 'o')
        readOptions('set', [`-${letter}`], sign === '+' ? `${SET_LETTERS}knt` : SET_LETTERS);
      const name = letter === 'o' ? args[++i] : undefined;
      if (letter === 'o' && name === undefined) {
        for (const [long, short] of Object.entries(NAMES))
          yield* print(
            frame,
            sign === '+'
              ? `set ${state.options.has(short) ? '-' : '+'}o ${long}\n`
              : settingLine(long, state.options.has(short)),
          );
        return 0;
      }
      // These options are always off.
      if (sign === '+' && /^(?:keyword|noexec|onecmd)$/.test(name ?? '')) continue;
      const option =
        name === undefined ? letter : Object.hasOwn(NAMES, name) ? NAMES[name] : undefined;
      if (option === undefined)
        throw new CommandError(`set: ${name ?? ''}: invalid option name`, 2);
      if (sign + option === '+B') throw unsupported('set', '+B', 'quote the braces');
      if (sign + option === '-v') yield* printError(frame, 'set: -v shows nothing here: use -x\n');
      if (sign === '-') state.options.add(option);
      else state.options.delete(option);
    }
  }
  return 0;
};

const settingLine = (name: string, isOn: boolean): string =>
  `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`;

const SHOPT_SUPPORTED = [
  'dotglob',
  'extglob',
  'failglob',
  'globstar',
  'inherit_errexit',
  'lastpipe',
  'nocaseglob',
  'nocasematch',
  'nullglob',
];
/** Aliases are always expanded, and the other options affect line editing, which the UI handles. */
const SHOPT_HARMLESS =
  /^(?:expand_aliases|hist\w+|\w+hist|check\w+|\w+spell|\w*comp(?!at)\w*|autocd|huponexit|direxpand|force_fignore|mailwarn|promptvars)$/;
/** Options that bash enables by default. */
const SHOPT_DEFAULTS =
  /^(?:extquote|globasciiranges|globskipdots|interactive_comments|sourcepath)$/;
/** Options that affect only rare cases. Setting one prints a notice, and the script continues. */
const SHOPT_RARE =
  /^(?:compat\d\d|localvar_\w+|assoc_expand_once|cdable_vars|execfail|extdebug|gnu_errfmt|shift_verbose|varredir_close|xpg_echo)$/;

export const shopt: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('shopt', args, 'suqpo');
  const { options } = frame.state;
  const changes = rest.length > 0 && (flags.has('s') || flags.has('u'));
  if (changes && flags.has('o'))
    return yield* setOptions(
      frame,
      rest.flatMap((name) => [flags.has('s') ? '-o' : '+o', name]),
      'set',
    );
  const isOn = (name: string): boolean => options.has(NAMES[name] ?? name);
  for (const name of rest.length > 0 ? rest : SHOPT_SUPPORTED) {
    const restoring = flags.has('o')
      ? `set ${isOn(name) ? '-' : '+'}o`
      : `shopt -${isOn(name) ? 's' : 'u'}`;
    if (!changes)
      yield* print(
        frame,
        flags.has('q')
          ? ''
          : flags.has('p')
            ? `${restoring} ${name}\n`
            : settingLine(name, isOn(name)),
      );
    else if (name === 'patsub_replacement')
      options[flags.has('u') ? 'add' : 'delete'](PLAIN_AMPERSAND);
    else if (flags.has('u')) options.delete(name);
    else if (
      SHOPT_SUPPORTED.includes(name) ||
      SHOPT_HARMLESS.test(name) ||
      SHOPT_DEFAULTS.test(name)
    )
      options.add(name);
    else if (SHOPT_RARE.test(name))
      yield* printError(frame, `shopt: ${name} changes nothing here\n`);
    else throw unsupported('shopt', name, `there are ${SHOPT_SUPPORTED.join(' ')}`);
  }
  return changes || rest.every(isOn) ? 0 : 1;
};

/** Stores the mask without applying it, since files have no permissions. */
export const umask: ShellCommand = function* (frame, args) {
  const [mask] = readOptions('umask', args, '').rest;
  const { state } = frame;
  if (mask === undefined) yield* print(frame, `${state.limits['umask'] ?? '0022'}\n`);
  else state.limits = { ...state.limits, umask: mask.padStart(4, '0') };
  return 0;
};

/** Stores limits without applying them. The simulated machine has its own. */
export const ulimit: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('ulimit', args, 'SHcdefilmnqrstuvx');
  const { state } = frame;
  const kind = [...flags.keys()].find((letter) => /[a-z]/.test(letter)) ?? 'f';
  if (rest[0] === undefined)
    yield* print(frame, `${state.limits[kind] ?? (kind === 'n' ? '1048576' : 'unlimited')}\n`);
  else state.limits = { ...state.limits, [kind]: rest[0] };
  return 0;
};
