/** Parses `play` commands, which act on the simulator or on the session that drives it. */

import { goQuote } from '#base/text/go-quote.ts';
import { DEFAULT_PROFILE, PROFILE_CHOICES_TEXT, profileOf, releaseOf } from '#base/etcd-version.ts';
import { parseMicros } from '#terminal/text/duration.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import {
  omitUndefined,
  flagBoolean,
  flagNumber,
  flagRange,
  flagText,
  splitFlags,
  type FlagKind,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import { RECORDED_COMMANDS } from '#terminal/recorded-command.ts';
import type { PlayContext } from '#terminal/play/play-nodes.ts';
import { CERTS_FLAGS, readCerts } from '#terminal/play/play-certs.ts';
import { readStart, START_FLAGS } from '#terminal/play/play-start.ts';
import { readTraffic, TRAFFIC_FLAGS } from '#terminal/play/play-traffic.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import type { BreakAction, PlayCommand, RunOptionsInput } from '#terminal/sim-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { syntaxError } from '#sim/faults/definition.ts';
import { faultFlags, FAULTS, parseFault } from '#sim/faults/registry.ts';
import { NEW_SETTINGS, readPlaySettings } from '#terminal/play/play-settings.ts';
import { NEW_FLAGS } from '#sim/run/format-play-new.ts';
import { CORE_DEFAULTS, flattenSettings } from '#etcd/api/settings/values.ts';
import { explainSettings } from '#sim/commands/explain-issue.ts';
import { readSharedSettings } from '#terminal/recorded-launch.ts';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';

export type PlayResult =
  | { readonly type: 'ok'; readonly command: PlayCommand<SimCommand> }
  | LineSyntaxError;

/** Default timeout of `play until` without `--within`, in µs. */
export const UNTIL_WITHIN_MICROS = 60_000_000;
const NODES_MAX = 9;
/** Maximum `--client-port`, which leaves room for the other members' ports above it. */
const CLIENT_PORT_MAX = 64_000;

type Reader = (split: PlayArgs, head: Word, context: PlayContext | undefined) => PlayResult;

interface CommandEntry {
  readonly flags: Readonly<Record<string, FlagKind>>;
  readonly read: Reader;
}

const noMore = (split: PlayArgs, head: Word, command: PlayCommand): PlayResult => {
  const [extra] = split.words;
  return extra === undefined
    ? { type: 'ok', command }
    : syntaxError(
        `play ${head.text} does not accept the argument ${goQuote(extra.text)} (see play help)`,
        extra.column,
      );
};

const FAULT_COMMANDS = Object.fromEntries(
  FAULTS.map((fault): [string, CommandEntry] => [
    fault.type,
    {
      flags: faultFlags(fault),
      read(split, head, context) {
        const command = parseFault(fault, split, head, context);
        return command.type === 'error'
          ? command
          : { type: 'ok', command: { type: 'world', command } };
      },
    },
  ]),
);

const NEW_FLAG_KINDS: readonly (readonly [string, FlagKind])[] = [
  ['nodes', 'count'],
  ['seed', 'count'],
  ['profile', 'text'],
  ['empty', 'switch'],
  ...NEW_FLAGS.map(({ playFlag, kind }) => [playFlag, kind] as const),
  ['paper', 'switch'],
];

const COMMANDS: Readonly<Record<string, CommandEntry>> = {
  new: { flags: Object.fromEntries(NEW_FLAG_KINDS), read: readNew },
  start: { flags: START_FLAGS, read: readStart },
  ...FAULT_COMMANDS,
  traffic: {
    flags: TRAFFIC_FLAGS,
    read: (split, head, context) => readTraffic(split, head, context?.members),
  },
  run: { flags: { within: 'time' }, read: readRun },
  until: { flags: { within: 'time' }, read: readUntil },
  break: { flags: {}, read: readBreak },
  status: { flags: {}, read: (split, head) => noMore(split, head, { type: 'status' }) },
  step: { flags: {}, read: (split, head) => noMore(split, head, { type: 'step' }) },
  script: { flags: {}, read: (split, head) => noMore(split, head, { type: 'script' }) },
  load: { flags: {}, read: readLoad },
  possible: { flags: {}, read: readPossible },
  certs: { flags: CERTS_FLAGS, read: readCerts },
  ...RECORDED_COMMANDS,
  help: { flags: {}, read: () => ({ type: 'ok', command: { type: 'help' } }) },
  ready: { flags: {}, read: (split, head) => noMore(split, head, { type: 'ready' }) },
};

/** Command names, for completion. */
export const PLAY_COMMANDS: readonly string[] = Object.keys(COMMANDS);

/**
 * Parses the arguments after `play`.
 * @param words The words of the command line, without their quotes.
 */
export function parsePlay(words: readonly Word[], context?: PlayContext): PlayResult {
  const [head, ...rest] = words;
  if (head === undefined) return { type: 'ok', command: { type: 'help' } };
  const entry = Object.hasOwn(COMMANDS, head.text) ? COMMANDS[head.text] : undefined;
  if (entry === undefined) {
    const hint =
      head.text === 'member'
        ? 'members are added and removed with `etcdctl member`'
        : `there are ${PLAY_COMMANDS.join(', ')}`;
    return syntaxError(`unknown command play ${head.text}: ${hint}`, head.column);
  }
  const split = splitFlags(head.text, rest, entry.flags);
  return split.type === 'error' ? split : entry.read(split, head, context);
}

/** Parses the comma-separated rules of `--break`. Returns undefined if the flag is absent. */
function readBroken(
  flags: PlayArgs['flags'],
  head: Word,
): readonly BrokenRule[] | undefined | LineSyntaxError {
  const names = flagText(flags, 'break')?.split(',');
  if (names === undefined) return undefined;
  const rules = BROKEN_RULES.filter((rule) => names.includes(rule));
  const unknown = names.find((name) => !rules.some((rule) => rule === name));
  return unknown === undefined
    ? rules
    : syntaxError(
        `--break: no rule ${goQuote(unknown)}: choose from ${BROKEN_RULES.join(', ')}`,
        head.column,
      );
}

function readPaperOptions({ flags }: PlayArgs, head: Word): RunOptionsInput | LineSyntaxError {
  // `--paper` is short for the preset and both switches, which can still be turned off.
  const paper = flagBoolean(flags, 'paper');
  const preset = flagText(flags, 'preset') ?? (paper === true ? 'paper' : undefined);
  if (preset !== undefined && preset !== 'paper')
    return syntaxError(`--preset: the value must be paper, not ${goQuote(preset)}`, head.column);
  if (preset !== undefined && flagBoolean(flags, 'empty') === true)
    return syntaxError(
      `--empty starts no members, so remove ${paper === true ? '--paper' : '--preset'}`,
      head.column,
    );
  const maxAppendEntries = flagNumber(flags, 'max-append-entries');
  if (maxAppendEntries === 0)
    return syntaxError('--max-append-entries: the value must be at least 1, not 0', head.column);
  return omitUndefined({
    preset,
    rejectStaleTerms: flagBoolean(flags, 'reject-stale-terms') ?? paper,
    paperElections: flagBoolean(flags, 'paper-elections') ?? paper,
    maxAppendEntries,
  } as const);
}

/** Only the words after `--` can still look like flags. */
const isEtcdFlag = ({ text }: Word): boolean => text.startsWith('--');

function readEtcdFlags(
  split: PlayArgs,
  head: Word,
): Pick<RunOptionsInput, 'settings'> | LineSyntaxError {
  if (!split.words.some(isEtcdFlag)) return {};
  const read = readSharedSettings(split.words);
  if (read.type === 'error') return read;
  const settings = flattenSettings(read.flags);
  const problem = explainSettings(settings);
  return problem === undefined ? { settings } : syntaxError(problem, head.column);
}

function readNew(split: PlayArgs, head: Word): PlayResult {
  const { flags } = split;
  const nodes = flagNumber(flags, 'nodes');
  if (nodes !== undefined && (nodes < 1 || nodes > NODES_MAX))
    return syntaxError(
      `--nodes: the value must be from 1 to ${NODES_MAX}, not ${nodes}`,
      head.column,
    );
  const isEmpty = flagBoolean(flags, 'empty') === true;
  if (isEmpty && nodes !== undefined)
    return syntaxError('--empty starts no members, so remove --nodes', head.column);
  const version = flagText(flags, 'profile');
  const profile = profileOf(version);
  if (version !== undefined && profile === undefined)
    return syntaxError(
      `--profile: the value must be ${PROFILE_CHOICES_TEXT}, not ${goQuote(version)}`,
      head.column,
    );
  const settings = readPlaySettings(NEW_SETTINGS, flags);
  const shared = readEtcdFlags(split, head);
  if ('message' in shared) return shared;
  const effective = { ...CORE_DEFAULTS, ...settings, ...shared.settings };
  if (effective.enableV2 === true && !releaseOf(profile ?? DEFAULT_PROFILE).hasV2)
    return syntaxError(
      '--enable-v2: etcd 3.6 removed the v2 API, so add --profile 3.5',
      head.column,
    );
  const storageText = flagText(flags, 'storage');
  const storage: 'sync' | 'async' | undefined =
    storageText === 'sync' || storageText === 'async' ? storageText : undefined;
  if (storageText !== undefined && storage === undefined)
    return syntaxError(
      `--storage: the value must be sync or async, not ${goQuote(storageText)}`,
      head.column,
    );
  const { heartbeatMicros, electionMicros } = effective;
  if (heartbeatMicros < 1000 || electionMicros < 5 * heartbeatMicros)
    return syntaxError(
      '--election-timeout must be at least 5 times --heartbeat, which must be at least 1ms (etcd rejects lower values)',
      head.column,
    );
  const broken = readBroken(flags, head);
  if (broken !== undefined && 'message' in broken) return broken;
  const clientPort = flagNumber(flags, 'client-port');
  if (clientPort !== undefined && (clientPort < 1 || clientPort > CLIENT_PORT_MAX))
    return syntaxError(
      `--client-port: the value must be from 1 to ${CLIENT_PORT_MAX}, not ${clientPort}`,
      head.column,
    );
  const compatibilityLevel = flagNumber(flags, 'compatibility-level');
  if (compatibilityLevel !== undefined && compatibilityLevel > NEWEST_LEVEL)
    return syntaxError(
      `--compatibility-level: the value must be from 0 to ${NEWEST_LEVEL}, not ${compatibilityLevel}`,
      head.column,
    );
  const paper = readPaperOptions(split, head);
  if ('message' in paper) return paper;
  const options: RunOptionsInput = omitUndefined({
    nodes: isEmpty ? 0 : nodes,
    seed: flagNumber(flags, 'seed'),
    profile,
    checkQuorum: flagBoolean(flags, 'check-quorum'),
    ...settings,
    latency: flagRange(flags, 'latency'),
    diskLatency: flagRange(flags, 'disk-latency'),
    clientLatency: flagRange(flags, 'client-latency'),
    backendLatency: flagRange(flags, 'backend-latency'),
    snapshotLatency: flagRange(flags, 'snapshot-latency'),
    epochMillis: flagNumber(flags, 'epoch'),
    walSegmentBytes: flagNumber(flags, 'wal-segment-bytes'),
    storage,
    timeGrid: flagBoolean(flags, 'time-grid'),
    failover: flagBoolean(flags, 'failover'),
    clientRetries: flagBoolean(flags, 'client-retries'),
    compatibilityLevel,
    clientPort,
    broken,
    ...paper,
    ...shared,
  });
  const words = split.words.filter((word) => !isEtcdFlag(word));
  return noMore({ ...split, words }, head, { type: 'new', options });
}

function readRun(split: PlayArgs, head: Word, context: PlayContext | undefined): PlayResult {
  const [first, ...rest] = split.words;
  if (first === undefined)
    return syntaxError('play run needs a duration, such as play run 500ms', head.column);
  if (first.text === 'until') return readUntil({ ...split, words: rest }, first, context);
  const time = parseMicros(first.text);
  if (time.type === 'error') return syntaxError(time.message, first.column);
  if (split.flags.size > 0) return syntaxError('--within requires play until', head.column);
  return noMore({ ...split, words: rest }, head, { type: 'run', micros: time.micros });
}

function readLoad(split: PlayArgs, head: Word): PlayResult {
  const [file, ...more] = split.words;
  if (file === undefined)
    return syntaxError(
      'play load needs a file, such as one created with `play script > run.play`',
      head.column,
    );
  return noMore({ ...split, words: more }, head, { type: 'load', path: file.text });
}

function readPossible(split: PlayArgs, head: Word): PlayResult {
  const [file, ...more] = split.words;
  if (file === undefined)
    return syntaxError(
      'play possible needs a file with one member per line, such as etcd-1 leader 3: 1 1 3',
      head.column,
    );
  return noMore({ ...split, words: more }, head, { type: 'possible', path: file.text });
}

function readUntil(split: PlayArgs, head: Word, context: PlayContext | undefined): PlayResult {
  const [first] = split.words;
  if (first === undefined)
    return syntaxError('play until needs a condition, such as play until "leader"', head.column);
  const read = readCondition(split.words, first, context);
  if (read.type === 'error') return read;
  const withinMicros = flagNumber(split.flags, 'within') ?? UNTIL_WITHIN_MICROS;
  return { type: 'ok', command: { type: 'until', condition: read.condition, withinMicros } };
}

function readCondition(
  words: readonly Word[],
  first: Word,
  context: PlayContext | undefined,
): { readonly type: 'ok'; readonly condition: string } | LineSyntaxError {
  const condition = words.length === 1 ? first.text : joinWords(words);
  const parsed = parsePredicate(condition, context);
  if (parsed.type === 'error')
    return syntaxError(
      `${parsed.message} (in the condition, at column ${parsed.column})`,
      first.column,
    );
  return { type: 'ok', condition };
}

/** Parses `play break "COND"`, `list`, `delete N|all`, `enable N` and `disable N`. */
function readBreak(split: PlayArgs, head: Word, context: PlayContext | undefined): PlayResult {
  const [first, number, extra] = split.words;
  const action = (command: BreakAction): PlayResult => ({
    type: 'ok',
    command: { type: 'break', action: command },
  });
  if (first === undefined)
    return syntaxError(
      'play break needs a condition, or list, delete N, enable N, disable N',
      head.column,
    );
  const verb = (['list', 'delete', 'enable', 'disable'] as const).find(
    (word) => !first.quoted && word === first.text,
  );
  if (verb === undefined) {
    const read = readCondition(split.words, first, context);
    return read.type === 'error' ? read : action({ type: 'add', condition: read.condition });
  }
  if (verb === 'list')
    return number === undefined
      ? action({ type: 'list' })
      : syntaxError('play break list takes no arguments', number.column);
  if (extra !== undefined) return syntaxError(`play break ${verb} takes one number`, extra.column);
  if (verb === 'delete' && number?.text === 'all') return action({ type: 'delete-all' });
  if (number === undefined || !/^\d{1,6}$/.test(number.text))
    return syntaxError(
      `play break ${verb} needs the number of a breakpoint: play break list shows them`,
      number?.column ?? head.column,
    );
  return action({ type: verb, id: Number(number.text) });
}

/**
 * Joins the words of an unquoted condition (`play until term >= 3`), keeping `>` and `=` together
 * if they were adjacent.
 */
function joinWords(words: readonly Word[]): string {
  let text = '';
  let previous: Word | undefined;
  for (const word of words) {
    const joined =
      previous !== undefined &&
      (previous.text === '>' || previous.text === '<') &&
      word.column === previous.column + 1;
    // A condition has no escapes such as `\n`, so only quotes and backslashes are escaped.
    const written = word.quoted ? `"${word.text.replace(/["\\]/g, '\\$&')}"` : word.text;
    text += `${previous === undefined || joined ? '' : ' '}${written}`;
    previous = word;
  }
  return text;
}
