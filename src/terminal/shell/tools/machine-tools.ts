/**
 * System and time tools, such as sleep, date, clear, uname and sha256sum. All times are virtual.
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { noopCommand, readOptions, type Options } from '#terminal/shell/commands/options.ts';
import { isListening } from '#terminal/shell/special-files.ts';
import { printError, print } from '#terminal/shell/exec-context.ts';
import { readAll, readLine } from '#terminal/shell/streams.ts';
import { exists } from '#terminal/shell/tools/whole-file.ts';
import { formatDate } from '#terminal/text/dates.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { parseIntervalMicros } from '#terminal/shell/tools/interval.ts';
import { parseDateString } from '#terminal/text/parse-date.ts';
import { toHex, type Bytes } from '#base/bytes.ts';
import { walk } from '#terminal/shell/tools/file-tools.ts';
import { variable } from '#terminal/shell/state.ts';

/** Only the echo setting has an effect. */
const stty: ShellCommand = (frame, args, name) => {
  const echo = args.findLast((arg) => /^(?:-?echo|sane)$/.test(arg));
  if (echo !== undefined) frame.streams.stdin.isEchoOff = echo === '-echo';
  const settings = /^-(?:echo\w*|icanon|ix\w+|isig|icrnl|onlcr|opost|raw|cooked|cbreak|tostop)$/;
  return noopCommand('g')(
    frame,
    args.filter((arg) => !settings.test(arg)),
    name,
  );
};

const sleep: ShellCommand = function* (frame, args) {
  if (args.length === 0) throw new CommandError('sleep: missing operand');
  let total = 0;
  for (const arg of args) {
    if (arg === 'infinity') total += 365 * 86_400_000_000;
    else {
      const micros = parseIntervalMicros(arg);
      if (micros === undefined) throw new CommandError(`sleep: invalid time interval '${arg}'`);
      total += micros;
    }
  }
  yield* frame.state.shared.host.sleep(total);
  return 0;
};

/** Formats for `-I` and `--rfc-3339`, keyed by the first letter of the precision. */
const TIME_FORMS: Readonly<Record<string, string>> = {
  h: 'T%H%:z',
  m: 'T%R%:z',
  s: 'T%T%:z',
  n: 'T%T,%N%:z',
};

const date: ShellCommand = function* (frame, args) {
  const { host } = frame.state.shared;
  const { flags, rest } = readOptions(
    'date',
    args,
    'uRI::d:r:',
    'date=d reference=r utc=u universal=u iso-8601=I iso=I rfc-3339: rfc-email=R debug',
  );
  if (!flags.has('u') && !/^(?:Etc\/)?(?:UTC|GMT)?0?$/.test(variable(frame.state, 'TZ') ?? ''))
    yield* printError(
      frame,
      'date: there are no time zones here, this is UTC: add hours as in -d "+8 hours"\n',
    );
  if (rest.length > 1 || rest[0]?.startsWith('+') === false)
    throw new CommandError(`date: extra operand '${rest.at(-1) ?? ''}'`);
  const precision = flags.get('I') ?? flags.get('rfc-3339');
  const iso = precision === undefined ? undefined : `%F${TIME_FORMS[precision.charAt(0)] ?? ''}`;
  const format =
    rest[0]?.slice(1) ??
    (flags.has('R')
      ? '%a, %d %b %Y %T %z'
      : flags.has('I')
        ? iso
        : iso?.replace('T', ' ').replace(',', '.'));
  const wanted = flags.get('d');
  const file = flags.get('r');
  const micros =
    file === undefined ? host.now() : ((yield* walk(frame, file))[0]?.entry.changedAt ?? 0);
  const present = host.epochMillis() + Math.floor(micros / 1000);
  const millis = wanted === undefined ? present : parseDateString(wanted, present);
  if (millis === undefined) throw new CommandError(`date: invalid date '${wanted ?? ''}'`);
  yield* print(
    frame,
    `${formatDate(millis, wanted === undefined ? micros : 0, format ?? '%a %b %e %T UTC %Y')}\n`,
  );
  return 0;
};

/** Creates a checksum command such as `sha256sum`. `-c` verifies a checksum file. */
const sum = (hash: (data: Bytes) => Bytes): ShellCommand =>
  function* (frame, args, tool) {
    const { flags, rest: names } = readOptions(
      tool,
      args,
      'cbt',
      'check=c binary=b text=t status quiet strict ignore-missing',
    );
    const { inputs, missing } = yield* openInputs(frame, tool, names);
    let code = missing > 0 ? 1 : 0;
    if (!flags.has('c')) {
      for (const { name, pipe } of inputs)
        yield* print(
          frame,
          `${toHex(hash(yield* readAll(pipe)))} ${flags.has('b') ? '*' : ' '}${name}\n`,
        );
      return code;
    }
    const lines = yield* readLines(inputs);
    if (lines.length === 0 && missing === 0)
      throw new CommandError(`${tool}: no properly formatted checksum lines found`);
    for (const line of lines) {
      const [wanted = '', name = ''] = line.split(/\s+\*?(.*)/s);
      if (flags.has('ignore-missing') && !(yield* exists(frame, name))) continue;
      const opened = yield* openInputs(frame, tool, [name]);
      const [input] = opened.inputs;
      const isSame = input !== undefined && toHex(hash(yield* readAll(input.pipe))) === wanted;
      if (!isSame) code = 1;
      if (!flags.has('status') && !(isSame && flags.has('quiet')))
        yield* print(frame, `${name}: ${isSame ? 'OK' : 'FAILED'}\n`);
    }
    return code;
  };

/** Creates a command that prints one line of system information. */
const infoCommand = (
  text: (flags: Options['flags']) => string,
  letters = '',
  long = '',
): ShellCommand =>
  function* (frame, args, name) {
    yield* print(frame, `${text(readOptions(name, args, letters, long).flags)}\n`);
    return 0;
  };

/** Implements `nc -z HOST PORT`, which tests whether a port is listening. */
const nc: ShellCommand = function* (frame, args, name) {
  const { flags, rest } = readOptions(name, args, 'zvn46w:dN');
  const [host, port] = rest;
  if (!flags.has('z') || host === undefined || port === undefined)
    throw new CommandError(
      `${name}: only \`${name} -z HOST PORT\` is here, which says whether somebody listens`,
    );
  const isThere = yield* isListening(frame, host, port);
  const said = isThere
    ? `Connection to ${host} ${port} port [tcp/*] succeeded!`
    : `${name}: connect to ${host} port ${port} (tcp) failed: Connection refused`;
  if (flags.has('v')) yield* printError(frame, `${said}\n`);
  return isThere ? 0 : 1;
};

const basename: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('basename', args, 'as:', 'suffix=s');
  const isMany = flags.size > 0;
  const suffix = (isMany ? flags.get('s') : rest[1]) ?? '';
  for (const path of isMany ? rest : [rest[0] ?? '']) {
    const name = path.replace(/(?<!\/)\/+$/, '').replace(/^.*\//s, '') || path.slice(0, 1);
    yield* print(
      frame,
      `${suffix !== '' && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`,
    );
  }
  return 0;
};

const dirname: ShellCommand = function* (frame, args) {
  for (const path of readOptions('dirname', args, '').rest) {
    const cut = path.replace(/(?<=^\/|[^/])\/+$/, '').lastIndexOf('/');
    yield* print(frame, `${cut < 0 ? '.' : path.slice(0, Math.max(1, cut))}\n`);
  }
  return 0;
};

const SYSTEM = {
  s: 'Linux',
  n: 'playground',
  r: '6.1.0',
  v: '#1 SMP',
  m: 'x86_64',
  p: 'unknown',
  i: 'unknown',
  o: 'GNU/Linux',
};

const systemText = (flags: Options['flags']): string =>
  Object.entries(SYSTEM)
    .flatMap(([letter, text]) =>
      flags.has(letter) || (flags.has('a') && text !== 'unknown') ? text : [],
    )
    .join(' ') || SYSTEM.s;

/** There is no system log, so messages appear only with `-s`. */
const logger: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'logger',
    args,
    'sit:p:eS:',
    'stderr=s tag=t priority=p id skip-empty=e size=S no-act rfc3164 rfc5424',
  );
  const say = (text: string) =>
    printError(frame, flags.has('s') ? `${flags.get('t') ?? 'you'}: ${text}\n` : '');
  const { stdin } = frame.streams;
  if (rest.length > 0) yield* say(rest.join(' '));
  else
    for (let line = yield* readLine(stdin); line !== undefined; line = yield* readLine(stdin))
      yield* say(line.text);
  return 0;
};

/** Describes a terminal without colors or cursor movement. */
const tput: ShellCommand = function* (frame, args) {
  const [name = ''] = readOptions('tput', args, 'T:x').rest;
  const number = { cols: frame.state.shared.host.columns || 80, lines: 24, colors: -1 }[name];
  if (typeof number === 'number') yield* print(frame, `${number}\n`);
  return 0;
};

/** The standard escape sequence for clearing the screen, which the UI terminal honors. */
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
  uname: infoCommand(
    systemText,
    'asnrvmpio',
    'nodename=n kernel-version=v processor=p hardware-platform=i operating-system=o all=a machine=m kernel-name=s kernel-release=r',
  ),
  hostname: infoCommand(
    (flags) => (flags.has('i') || flags.has('I') ? '127.0.0.1' : SYSTEM.n),
    'iIsfA',
    'short=s fqdn=f long=f all-fqdns=A ip-address=i all-ip-addresses=I',
  ),
  logger,
  tput,
  stty,
  // The only user has full privileges, so report UID 0 to scripts that check for root.
  id: infoCommand(
    (flags) => (flags.has('n') ? 'you' : flags.size > 0 ? '0' : 'uid=0(you) gid=0(you)'),
    'ugGnr',
    'user=u group=g groups=G real=r name=n',
  ),
  whoami: infoCommand(() => 'you'),
  tty: function* (frame, args) {
    if (!readOptions('tty', args, 's').flags.has('s'))
      yield* print(frame, frame.streams.typed ? '/dev/pts/0\n' : 'not a tty\n');
    return frame.streams.typed ? 0 : 1;
  },
  nproc: infoCommand(() => '1', '', 'all ignore:'),
  clear: function* (frame, args) {
    readOptions('clear', args, 'xT:');
    if (frame.streams.stdout.type === 'direct' && frame.streams.stdout.terminal)
      yield* print(frame, CLEAR);
    return 0;
  },
  sync: noopCommand('df', 'data=d file-system=f'),
};
