/** `ps`, `pgrep` and `pidof`, which list member processes. Shell processes are listed by `jobs`. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { print, type ExecContext } from '#terminal/shell/exec-context.ts';
import type { MemberProcess } from '#terminal/shell/host.ts';
import { regexOf } from '#terminal/shell/regex/regex.ts';
import { SHELL_PID } from '#terminal/shell/state.ts';

export const membersOf = <W>(frame: ExecContext<W>): readonly MemberProcess[] =>
  frame.state.shared.host.members?.() ?? [];

/** Header and row formatter for each output format. Times and sizes are placeholders. */
const FORMS = {
  user: [
    'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
    ({ pid, command }) =>
      `root      ${pid}  0.0  0.0      0     0 ?        Ssl  00:00   0:00 ${command}`,
  ],
  full: [
    'UID          PID    PPID  C STIME TTY          TIME CMD',
    ({ pid, command }) => `root      ${pid}       1  0 00:00 ?        00:00:00 ${command}`,
  ],
  bsd: [
    '    PID TTY      STAT   TIME COMMAND',
    ({ pid, command }) => ` ${pid} ?        Ssl    0:00 ${command}`,
  ],
  short: ['    PID TTY          TIME CMD', ({ pid }) => ` ${pid} ?        00:00:00 etcd`],
} as const satisfies Record<string, readonly [string, (member: MemberProcess) => string]>;

const ps: ShellCommand = function* (frame, args) {
  const { flags, all, rest } = readOptions('ps', args, 'auxefwAp:o:', 'pid=p no-headers');
  const wanted = flags.get('p');
  const form = all('o').join(',');
  if (
    !/^[auxefw]*$/.test(rest.join('')) ||
    (form !== '' && (wanted === undefined || !/^(?:pid|comm)=$/.test(form)))
  )
    throw unsupported(
      'ps',
      args.join(' '),
      '`ps aux` and `ps -ef` show the members, `jobs` what runs in this shell',
    );
  const table = (lines: readonly string[]): string =>
    lines
      .slice(flags.has('no-headers') || form !== '' ? 1 : 0)
      .map((line) => `${line}\n`)
      .join('');
  if (wanted !== undefined) {
    const job = frame.state.shared.jobs.find(wanted);
    const name = membersOf(frame).some(({ pid }) => pid === wanted)
      ? 'etcd'
      : job?.task.done === false
        ? job.text.split(' ')[0]
        : wanted === SHELL_PID
          ? 'bash'
          : undefined;
    const row =
      form === 'comm='
        ? (name ?? '')
        : wanted.padStart(7) + (form === '' ? ` ?        00:00:00 ${name ?? ''}` : '');
    yield* print(frame, table([FORMS.short[0], ...(name === undefined ? [] : [row])]));
    return name === undefined ? 1 : 0;
  }
  const letters = [...flags.keys(), ...rest].join('');
  const [heading, row] =
    FORMS[
      letters.includes('u')
        ? 'user'
        : letters.includes('x')
          ? 'bsd'
          : letters.includes('f')
            ? 'full'
            : 'short'
    ];
  yield* print(frame, table([heading, ...membersOf(frame).map(row)]));
  return 0;
};

const pgrep: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('pgrep', args, 'acflx', 'full=f exact=x count=c');
  const [text] = rest;
  if (text === undefined) throw new CommandError('pgrep: usage: pgrep [-acflx] PATTERN', 2);
  const pattern = regexOf(flags.has('x') ? `^(?:${text})$` : text);
  const found = membersOf(frame).filter(({ command }) =>
    pattern.test(flags.has('f') ? command : 'etcd'),
  );
  const lines = found.map(
    ({ pid, command }) =>
      `${pid}${flags.has('a') ? ` ${command}` : flags.has('l') ? ' etcd' : ''}\n`,
  );
  yield* print(frame, flags.has('c') ? `${found.length}\n` : lines.join(''));
  return found.length > 0 ? 0 : 1;
};

const pidof: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('pidof', args, 'sxo:');
  const pids = rest.includes('etcd')
    ? membersOf(frame).flatMap(({ pid }) => (pid === flags.get('o') ? [] : pid))
    : [];
  if (pids.length === 0) return 1;
  yield* print(
    frame,
    `${pids
      .toReversed()
      .slice(0, flags.has('s') ? 1 : undefined)
      .join(' ')}\n`,
  );
  return 0;
};

export const PROCESS_COMMANDS: Readonly<Record<string, ShellCommand>> = { ps, pgrep, pidof };
