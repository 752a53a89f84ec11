/**
 * Formats and parses `play launch NAME FLAG…`, which starts a member exactly as recorded. The flags
 * are etcd's, and the line round-trips losslessly.
 */

import { parseMicros } from '#terminal/text/duration.ts';
import type { LaunchFlags, LaunchMember } from '#terminal/launch.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import { formatCommandTime } from '#terminal/text/format-time.ts';
import type { SettingType, SettingValue } from '#etcd/api/settings/definition.ts';
import { SETTINGS, SHARED_SETTINGS, type SettingField } from '#etcd/api/settings/values.ts';

/** The syntax of a flag value. */
type Kind = 'text' | 'list' | 'cluster' | 'switch' | 'number' | 'time' | 'compaction';
type Value = SettingValue | readonly string[] | readonly LaunchMember[] | undefined;

const KINDS: Readonly<Record<SettingType, Kind>> = {
  bool: 'switch',
  choice: 'switch',
  gate: 'switch',
  uint: 'number',
  int: 'number',
  millis: 'time',
  duration: 'time',
  file: 'text',
  urls: 'text',
  jwt: 'text',
  name: 'text',
  compaction: 'compaction',
};

interface RecordedFlag {
  readonly flag: string;
  readonly field: keyof LaunchFlags | SettingField;
  readonly kind: Kind;
  /** Whether the field is under `settings`. */
  readonly isNested?: boolean;
}

const FLAGS: readonly RecordedFlag[] = [
  { flag: 'data-dir', field: 'dataDir', kind: 'text' },
  { flag: 'initial-advertise-peer-urls', field: 'peerUrls', kind: 'list' },
  { flag: 'listen-peer-urls', field: 'listenPeerUrls', kind: 'list' },
  { flag: 'advertise-client-urls', field: 'clientUrls', kind: 'list' },
  { flag: 'listen-client-urls', field: 'listenClientUrls', kind: 'list' },
  { flag: 'initial-cluster', field: 'initialCluster', kind: 'cluster' },
  { flag: 'initial-cluster-token', field: 'initialClusterToken', kind: 'text' },
  { flag: 'initial-cluster-state', field: 'initialClusterState', kind: 'text' },
  { flag: 'force-new-cluster', field: 'forceNewCluster', kind: 'switch' },
  ...SETTINGS.map(({ flag, launchFlag, field, type, isCore }) => ({
    flag: launchFlag ?? flag,
    field,
    kind: KINDS[type],
    isNested: !isCore,
  })),
];

const FIELDS: ReadonlyMap<string, RecordedFlag> = new Map(FLAGS.map((row) => [row.field, row]));

/** Returns the name of the flag that sets a field of `LaunchFlags` or of its `settings`. */
export const launchFlagOf = (field: string): string | undefined => FIELDS.get(field)?.flag;

/** Returns the arguments that follow `play launch --`. */
export function recordedLaunchWords(flags: LaunchFlags): readonly string[] {
  const { name, settings = {}, ...own } = flags;
  return [name, ...recordedFlagWords(own), ...recordedFlagWords(settings)];
}

/** Formats launch flags or settings as `--FLAG=VALUE`. */
export const recordedFlagWords = (fields: object): readonly string[] =>
  Object.entries(fields).flatMap(([key, value]) => {
    const { flag, kind } = FIELDS.get(key) ?? { flag: key, kind: 'text' };
    // Every field is listed in the table above.
    return value === undefined ? [] : [`--${flag}=${formatFlagValue(kind, value as Value)}`];
  });

function formatFlagValue(kind: Kind, value: Value): string {
  if (value === undefined) return '';
  if (kind === 'time' && typeof value === 'number') return formatCommandTime(value);
  if (typeof value !== 'object') return String(value);
  if ('mode' in value) {
    if (value.mode === 'off') return 'off';
    return value.mode === 'periodic'
      ? formatCommandTime(value.retentionMicros)
      : String(value.retentionRevisions);
  }
  return value
    .map((item) =>
      typeof item === 'string' ? item : `${item.name}=${item.peerUrls.join(`,${item.name}=`)}`,
    )
    .join(',');
}

export type RecordedLaunch = { readonly type: 'ok'; readonly flags: LaunchFlags } | LineSyntaxError;

const problem = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});

/** Parses the output of {@link recordedLaunchWords}. */
export function readRecordedLaunch(words: readonly Word[], column: number): RecordedLaunch {
  const [name, ...rest] = words;
  if (name === undefined || !/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(name.text))
    return problem("play launch needs a member's name", name?.column ?? column);
  const read = readRecordedFlags('launch', rest, FLAGS);
  return read.type === 'error' ? read : { type: 'ok', flags: { name: name.text, ...read.flags } };
}

/** Parses the words after `play new --`. The caller must validate the values. */
export const readSharedSettings = (words: readonly Word[]): RecordedFlags =>
  readRecordedFlags(
    'new',
    words,
    FLAGS.filter(({ field }) => SHARED_SETTINGS.some((s) => s.field === field)),
  );

type RecordedFlags =
  | { readonly type: 'ok'; readonly flags: Partial<LaunchFlags> }
  | LineSyntaxError;

function readRecordedFlags(
  command: 'launch' | 'new',
  words: readonly Word[],
  known: readonly RecordedFlag[],
): RecordedFlags {
  const own: Record<string, Value> = {};
  const settings: Record<string, Value> = {};
  for (const word of words) {
    const [, flag = '', text = ''] = /^--([^=]+)=([\s\S]*)$/.exec(word.text) ?? [];
    const row = known.find((each) => each.flag === flag);
    if (row === undefined)
      return problem(
        `play ${command} takes --FLAG=VALUE with etcd's ${command === 'new' ? 'cluster-wide ' : ''}flags, not ${JSON.stringify(word.text)}. ${suggestFlag(command, word.text, known)}`,
        word.column,
      );
    const value = readValue(row.kind, text);
    if (value === undefined)
      return problem(`--${flag}: bad value ${JSON.stringify(text)}`, word.column);
    (row.isNested === true ? settings : own)[row.field] = value;
  }
  const all = {
    ...own,
    ...(Object.keys(settings).length > 0 ? { settings } : {}),
  };
  return { type: 'ok', flags: all };
}

/** Says what to use instead of a word that is not a recorded flag. */
function suggestFlag(
  command: 'launch' | 'new',
  word: string,
  known: readonly RecordedFlag[],
): string {
  const name = /^--([^=]+)/.exec(word)?.[1];
  if (name === 'auto-compaction-mode' || name === 'auto-compaction-retention')
    return 'Use --auto-compaction=1h to keep an hour of history, or --auto-compaction=1000 to keep 1,000 revisions.';
  const row = known.find(({ flag }) => flag === name);
  if (row !== undefined) return `Use --${row.flag}=${row.kind === 'switch' ? 'true' : 'VALUE'}.`;
  const setting = SETTINGS.find(({ flag }) => flag === name);
  if (setting?.type === 'choice' && setting.launchFlag !== undefined)
    return `Use --${setting.launchFlag}=true for --${setting.flag}=${setting.choice}.`;
  return command === 'new'
    ? 'For other flags, run play new --empty, and start each member with the etcd command.'
    : 'For other flags, start the member with the etcd command.';
}

function readValue(kind: Kind, text: string): Value {
  switch (kind) {
    case 'text':
      return text === '' ? undefined : text;
    case 'list':
      return text === '' ? undefined : text.split(',');
    case 'cluster':
      return readCluster(text);
    case 'switch':
      return text === 'true' || text === 'false' ? text === 'true' : undefined;
    case 'number':
      return /^-?\d{1,15}$/.test(text) ? Number(text) : undefined;
    case 'time':
      return readTime(text);
    case 'compaction': {
      if (text === 'off') return { mode: 'off' };
      if (/^\d{1,16}$/.test(text)) return { mode: 'revision', retentionRevisions: Number(text) };
      const retentionMicros = readTime(text);
      return retentionMicros === undefined ? undefined : { mode: 'periodic', retentionMicros };
    }
  }
}

function readTime(text: string): number | undefined {
  const time = parseMicros(text);
  return time.type === 'ok' ? time.micros : undefined;
}

function readCluster(text: string): readonly LaunchMember[] | undefined {
  const members: { readonly name: string; readonly peerUrls: string[] }[] = [];
  for (const item of text.split(',')) {
    const at = item.indexOf('=');
    if (at < 1) return undefined;
    const name = item.slice(0, at);
    const last = members.at(-1);
    if (last?.name === name) last.peerUrls.push(item.slice(at + 1));
    else members.push({ name, peerUrls: [item.slice(at + 1)] });
  }
  return members;
}
