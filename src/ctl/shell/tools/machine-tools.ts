/** Tools about the machine and time: sleep, date, clear, uname, sha256sum and the like. Time is the run's. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { knownOptions, readOptions, type ShellCommand } from '#ctl/shell/commands/command.ts';
import { isListening } from '#ctl/shell/special-files.ts';
import { complain, print } from '#ctl/shell/frame.ts';
import { readAll } from '#ctl/shell/streams.ts';
import { formatDate } from '#ctl/text/dates.ts';
import { openInputs, readLines } from '#ctl/shell/tools/inputs.ts';
import { spanMicros } from '#ctl/shell/tools/span.ts';
import { dateOf } from '#ctl/text/date-words.ts';
import { toHex, type Bytes } from '#kernel/bytes.ts';
import { walk } from '#ctl/shell/tools/file-tools.ts';
import { variable } from '#ctl/shell/state.ts';

const sleep: ShellCommand = function* (frame, args) {
  if (args.length === 0) throw new CommandProblem('sleep: missing operand');
  let total = 0;
  for (const arg of args) {
    if (arg === 'infinity') total += 365 * 86_400_000_000;
    else {
      const micros = spanMicros(arg);
      if (micros === undefined) throw new CommandProblem(`sleep: invalid time interval '${arg}'`);
      total += micros;
    }
  }
  yield* frame.state.shared.host.sleep(total);
  return 0;
};

const DATE_FORMS: readonly (readonly [flag: RegExp, format: string])[] = [
  [/^(?:-u?I|--iso.*=)s/, '%FT%T+00:00'],
  [/^(?:-u?I|--iso.*=)m/, '%FT%R+00:00'],
  [/^--rfc-3339=s/, '%F %T+00:00'],
  [/^--rfc-3339=n/, '%F %T.%N+00:00'],
  [/^(?:-u?I|--iso|--rfc-3339)/, '%F'],
  [/^-u?R/, '%a, %d %b %Y %T %z'],
];

const date: ShellCommand = function* (frame, args) {
  const { host } = frame.state.shared;
  const { flags, rest } = knownOptions(
    'date',
    args.filter((arg) => !/^-(?:u?I|-iso|-rfc-3339)/.test(arg)),
    'uRd:s:r:',
    { date: 'd', set: 's', reference: 'r', utc: 'u', universal: 'u' },
  );
  if (!flags.has('u') && !/^(?:Etc\/)?(?:UTC|GMT)?0?$/.test(variable(frame.state, 'TZ') ?? ''))
    yield* complain(frame, 'date: there are no time zones here, this is UTC: add hours as in -d "+8 hours"\n');
  const format = rest.find((a) => a.startsWith('+'))?.slice(1) ?? DATE_FORMS.find(([flag]) => args.some((arg) => flag.test(arg)))?.[1];
  const wanted = flags.get('d') ?? flags.get('s');
  const file = flags.get('r');
  const micros = file === undefined ? host.now() : ((yield* walk(frame, file))[0]?.entry.changedAt ?? 0);
  const present = host.epochMillis() + Math.floor(micros / 1000);
  const millis = wanted === undefined ? present : dateOf(wanted, present);
  if (millis === undefined) throw new CommandProblem(`date: invalid date '${wanted ?? ''}'`);
  yield* print(frame, `${formatDate(millis, micros, format ?? '%a %b %e %T UTC %Y')}\n`);
  return 0;
};

/** `sha256sum` and its like; `-c` checks what one of them wrote. */
const sum = (hash: (data: Bytes) => Bytes): ShellCommand =>
  function* (frame, args, tool) {
    const names = args.filter((a) => !a.startsWith('-') || a === '-');
    const { inputs, missing } = yield* openInputs(frame, tool, names);
    let code = missing > 0 ? 1 : 0;
    if (!args.includes('-c') && !args.includes('--check')) {
      for (const { name, pipe } of inputs) yield* print(frame, `${toHex(hash(yield* readAll(pipe)))}  ${name}\n`);
      return code;
    }
    const lines = yield* readLines(inputs);
    if (lines.length === 0 && missing === 0) throw new CommandProblem(`${tool}: no properly formatted checksum lines found`);
    for (const line of lines) {
      const [wanted = '', name = ''] = line.split(/\s+\*?(.*)/s);
      const opened = yield* openInputs(frame, tool, [name]);
      const [input] = opened.inputs;
      const isSame = input !== undefined && toHex(hash(yield* readAll(input.pipe))) === wanted;
      if (!isSame) code = 1;
      if (!args.includes('--status') && !(isSame && args.includes('--quiet')))
        yield* print(frame, `${name}: ${isSame ? 'OK' : 'FAILED'}\n`);
    }
    return code;
  };

/** Says a fixed thing. */
const says = (text: string): ShellCommand =>
  function* (frame) {
    yield* print(frame, `${text}\n`);
    return 0;
  };

/** `nc -z HOST PORT`: whether somebody listens there. */
const nc: ShellCommand = function* (frame, args, name) {
  const { flags, rest } = readOptions(args, 'zvuwn46w:');
  const [host, port] = rest;
  if (!flags.has('z') || host === undefined || port === undefined)
    throw new CommandProblem(`${name}: only \`${name} -z HOST PORT\` is here, which says whether somebody listens`);
  const isThere = yield* isListening(frame, host, port);
  const said = isThere
    ? `Connection to ${host} ${port} port [tcp/*] succeeded!`
    : `${name}: connect to ${host} port ${port} (tcp) failed: Connection refused`;
  if (flags.has('v')) yield* complain(frame, `${said}\n`);
  return isThere ? 0 : 1;
};

const basename: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('basename', args, 'as:', { suffix: 's' });
  const isMany = flags.size > 0;
  const suffix = (isMany ? flags.get('s') : rest[1]) ?? '';
  for (const path of isMany ? rest : [rest[0] ?? '']) {
    const name = path.replace(/\/+$/, '').replace(/.*\//, '');
    yield* print(frame, `${suffix !== '' && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`);
  }
  return 0;
};

const dirname: ShellCommand = function* (frame, args) {
  const [path = ''] = knownOptions('dirname', args, '').rest;
  const cut = path.replace(/\/+$/, '').lastIndexOf('/');
  yield* print(frame, `${cut < 0 ? '.' : path.slice(0, Math.max(1, cut))}\n`);
  return 0;
};

const uname: ShellCommand = function* (frame, args) {
  yield* print(
    frame,
    args.includes('-a')
      ? 'Linux playground 6.1.0 x86_64 GNU/Linux\n'
      : args.includes('-m')
        ? 'x86_64\n'
        : args.includes('-n')
          ? 'playground\n'
          : 'Linux\n',
  );
  return 0;
};

/* eslint-disable-next-line require-yield -- it waits for nothing */
const nothing: ShellCommand = function* () {
  return 0;
};

/** The page clears its terminal at this sequence, as terminals do. */
const CLEAR = '\u001b[H\u001b[2J';

export const MACHINE_TOOLS: Readonly<Record<string, ShellCommand>> = {
  sleep,
  date,
  nc,
  sha256sum: sum(sha256),
  sha512sum: sum(sha512),
  sha1sum: sum(sha1),
  md5sum: sum(md5),
  basename,
  dirname,
  uname,
  hostname: (frame, args) => says(args.some((a) => /^-[iI]/.test(a)) ? '127.0.0.1' : 'playground')(frame, args, 'hostname'),
  logger: nothing,
  tput: nothing,
  stty: nothing,
  // The one user may do everything, and scripts that ask want to hear that.
  id: (frame, args) =>
    says(args.some((a) => /^-\w*n/.test(a)) ? 'you' : args[0]?.startsWith('-') === true ? '0' : 'uid=0(you) gid=0(you)')(frame, args, 'id'),
  whoami: says('you'),
  tty: says('/dev/pts/0'),
  nproc: says('1'),
  clear: function* (frame) {
    if (frame.streams.stdout.type === 'direct' && frame.streams.stdout.terminal) yield* print(frame, CLEAR);
    return 0;
  },
  sync: nothing,
};
