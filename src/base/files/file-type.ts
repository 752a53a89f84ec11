/**
 * Detects a file's type from its leading bytes and characteristic lines. Runs before the file is
 * opened or any state changes.
 */

import { decodeText } from '#base/files/text.ts';
import type { FileReadError } from '#base/files/read-error.ts';
import { unpack } from '#base/files/unpack.ts';
import { utf8, type Bytes } from '#base/bytes.ts';

/** File types that the page recognizes but does not open. */
export type UnsupportedFileType =
  | 'snapshot'
  | 'simulated-snapshot'
  | 'history'
  | 'member-log'
  | 'configuration'
  | 'image'
  | 'archive'
  | 'document'
  | 'page'
  | 'data';

const NAMES: Readonly<Record<UnsupportedFileType, string>> = {
  snapshot: 'an etcd snapshot',
  'simulated-snapshot': 'a snapshot of a simulated cluster',
  history: 'a history of operations',
  'member-log': 'the log of an etcd member',
  configuration: 'an etcd configuration',
  image: 'an image',
  archive: 'an archive',
  document: 'a PDF document',
  page: 'a web page',
  data: 'JSON data, but not a saved run or trace',
};

/** Describes a file type in English, for terminal and CLI output. */
export const describeFileType = (kind: UnsupportedFileType): string => NAMES[kind];

/**
 * The result of file type detection. `run` is one or more saved runs, a trace that includes its
 * run, or a run link. `script` is text whose lines are tried as commands.
 */
export type DetectedFile =
  | { readonly type: 'run'; readonly text: string }
  | { readonly type: 'script'; readonly text: string }
  | { readonly type: 'lesson'; readonly text: string }
  | { readonly type: 'other'; readonly kind: UnsupportedFileType }
  | { readonly type: 'problem'; readonly problem: FileReadError };

/** Magic numbers of binary formats. `at` is the byte offset. */
const MAGIC_NUMBERS: readonly {
  readonly kind: UnsupportedFileType;
  readonly at?: number;
  readonly bytes: Bytes;
}[] = [
  { kind: 'simulated-snapshot', bytes: utf8('etcd playground db\n') },
  // A bbolt database starts with a meta page, whose magic number follows the page header.
  { kind: 'snapshot', at: 16, bytes: Uint8Array.of(0xed, 0xda, 0x0c, 0xed) },
  { kind: 'image', bytes: Uint8Array.of(0x89, 0x50, 0x4e, 0x47) },
  { kind: 'image', bytes: Uint8Array.of(0xff, 0xd8, 0xff) },
  { kind: 'image', bytes: utf8('GIF8') },
  { kind: 'image', at: 8, bytes: utf8('WEBP') },
  { kind: 'document', bytes: utf8('%PDF') },
  { kind: 'archive', bytes: Uint8Array.of(0x50, 0x4b, 3, 4) },
  { kind: 'archive', bytes: Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd) },
  { kind: 'archive', bytes: Uint8Array.of(0xfd, 0x37, 0x7a, 0x58) },
  { kind: 'archive', bytes: Uint8Array.of(0x37, 0x7a, 0xbc, 0xaf) },
  { kind: 'archive', bytes: utf8('BZh') },
  { kind: 'archive', at: 257, bytes: utf8('ustar') },
];

/**
 * Matches only the first command of a script, because later lines may contain other file types in
 * here-documents.
 */
const SCRIPT =
  /^(?:\s|#.*\n)*(?:[@&]\S+ +|at \S+ *: *){0,3}(?:play|etcdctl|etcdutl|etcd|curl|export|cat|echo|printf|for|while|if|sleep|mkdir|cd)\s/;

/** A lesson is a scenario that starts with `lesson:`. */
const LESSON = /^(?:\s|#.*\n)*lesson[:：]/;

/** Patterns that identify a text format from its first lines. The first match wins. */
const TEXT_PATTERNS: readonly { readonly kind: UnsupportedFileType; readonly looks: RegExp }[] = [
  { kind: 'image', looks: /^\s*(?:<\?xml[^>]*>\s*)?(?:<!--[^>]*>\s*)*<svg\b/ },
  { kind: 'page', looks: /^\s*<(?:!doctype|html|\?xml)\b/i },
  // Jepsen histories as EDN maps, log columns or JSON.
  { kind: 'history', looks: /:type +[:"](?:invoke|ok|fail|info)\b/ },
  { kind: 'history', looks: /(?:^|\s)(?:\d+|:nemesis)\s+:(?:invoke|ok|fail|info)\s+:[\w-]+/m },
  { kind: 'history', looks: /^(?:INFO|WARN|ERROR|DEBUG) .*\bjepsen\b/m },
  {
    kind: 'history',
    looks: /^[\t ]*(?:\[\s*)?\{(?=[^}]*"(?:type|op|f)" *: *")(?=[^}]*"(?:process|client)" *:)/m,
  },
  // etcd 3.5's zap format and the older capnslog format, either with an optional journal prefix.
  // The start of each line may be truncated. 3.6's console format is also matched.
  { kind: 'member-log', looks: /caller\\?"{1,2} ?: ?\\?"{1,2}[\w-]+\/[\w.-]+\.go:\d+\\?"{1,2},/ },
  { kind: 'member-log', looks: /\betcd\[\d+\]: |"SYSLOG_IDENTIFIER" ?: ?"etcd"/ },
  {
    kind: 'member-log',
    looks:
      /\d\d:\d\d:\d\d\.\d+(?:Z|[+-]\d{4})\t(?:debug|info|warn|error|panic|fatal)\t[\w-]+\/[\w.-]+\.go:\d+\t/,
  },
  { kind: 'member-log', looks: /\{"level":"(?:debug|info|warn|error|panic|fatal)","ts":/ },
  { kind: 'member-log', looks: /\d{4}[-/]\d\d[-/]\d\d \d\d:\d\d:\d\d\.\d+ [DINWEC] \| [\w/]+: / },
  {
    kind: 'configuration',
    looks: /^["\t {]*(?:(?:initial|listen|advertise)-[\w-]+|data-dir)"?\s*:/m,
  },
];

const SCENARIO_LINE = /^[\t ]*(?:play|expect|expect-exit|[@&]\w\S*) /m;
const STARTS_AS_YAML_OR_UNIT = /^(?:\s|#.*\n|---\s)*(?:\w[\w-]*:\s|\[(?:Unit|Service)\])/;
const WORKLOAD_KEY = /^[\t -]*(?:image:|build:|kind:|ExecStart=|Environment(?:File)?=)/m;
const MEMBER_SETTING =
  /-(?:initial-cluster|listen-(?:peer|client)-urls)\b|^(?:export )?ETCD_(?:NAME=|DATA_DIR=|INITIAL_|LISTEN_)/m;
const CLIENT_COMMAND = /(?<!# )\b(?:etcdctl|etcdutl|curl) /;

/** Matches where a block, a subshell, a here-document or a multiline string may begin. */
const NESTING = /\b(?:do|then|case)\b|<<|(?<!\$)[({]|^[^"']*["'][^"']*$/;

function hasTopLevelBackground(text: string): boolean {
  const lines = text.split('\n').filter((line) => !line.trimStart().startsWith('#'));
  return (
    !lines.some((line) => NESTING.test(line)) &&
    lines.some((line) => !line.includes('#') && line.trimEnd().endsWith(' &'))
  );
}

const setsUpMembers = (text: string): boolean =>
  MEMBER_SETTING.test(text.slice(0, HEAD)) && /etcd/i.test(text) && !SCENARIO_LINE.test(text);

/**
 * Detects a script that configures members without using them. It is a scenario if it runs as one,
 * and otherwise a configuration.
 */
export const isStartScript = (text: string): boolean =>
  setsUpMembers(text) && !CLIENT_COMMAND.test(text);

/** Detects a file that only assigns etcd's variables, unless it is named like a scenario. */
export const isEnvironmentFile = (name: string, text: string): boolean =>
  !/\.(?:play|sh|txt)(?:\.gz)?$/i.test(name) &&
  isStartScript(text) &&
  text
    .replaceAll('\\\n', '')
    .split('\n')
    .every((line) => /^(?:$|#|(?:export )?\w+=)/.test(line.trim()));

/**
 * Detects text that only describes members. Scenarios must keep opening, so this accepts only what
 * no release could run: YAML, a unit file, and a script with a top-level `&` or a final `wait`.
 */
function isConfiguration(text: string, head: string): boolean {
  if (!/etcd/i.test(head) || SCENARIO_LINE.test(text)) return false;
  if (STARTS_AS_YAML_OR_UNIT.test(head) && WORKLOAD_KEY.test(head)) return true;
  if (text.trimEnd().endsWith('\nwait')) return setsUpMembers(text);
  return isStartScript(text) && hasTopLevelBackground(text);
}

/** Number of leading characters examined to detect a text format. */
const HEAD = 16 * 1024;

const hasMagicNumber = (
  bytes: Bytes,
  { at = 0, bytes: mark }: (typeof MAGIC_NUMBERS)[number],
): boolean => mark.every((byte, i) => bytes[at + i] === byte);

/**
 * Detects a saved run or trace (JSON with its marker) or a link (one word with a `run` parameter).
 */
function isRun(text: string): boolean {
  const trimmed = text.trim();
  if (trimmed.startsWith('{') && /"etcd-playground (?:runs?|trace)"/.test(trimmed)) return true;
  return !/\s/.test(trimmed) && /(?:^|[#&])run=./.test(trimmed);
}

/** Detects a file's type. The result includes the text if the page can open the file. */
export function detectFileType(file: Bytes): DetectedFile {
  const unpacked = unpack(file);
  if (unpacked.type === 'error') return { type: 'problem', problem: unpacked.problem };
  const { bytes } = unpacked;
  const marked = MAGIC_NUMBERS.find((mark) => hasMagicNumber(bytes, mark));
  if (marked !== undefined) return { type: 'other', kind: marked.kind };
  const decoded = decodeText(bytes);
  if (decoded.type === 'error') return { type: 'problem', problem: decoded.problem };
  const { text } = decoded;
  if (isRun(text)) return { type: 'run', text };
  const head = text.slice(0, HEAD);
  if (LESSON.test(head)) return { type: 'lesson', text };
  const isScript = SCRIPT.test(head);
  const known = isScript ? undefined : TEXT_PATTERNS.find(({ looks }) => looks.test(head));
  if (known !== undefined) return { type: 'other', kind: known.kind };
  if (isConfiguration(text, head)) return { type: 'other', kind: 'configuration' };
  return isJson(text) ? { type: 'other', kind: 'data' } : { type: 'script', text };
}

function isJson(text: string): boolean {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
