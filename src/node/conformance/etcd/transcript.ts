/**
 * Parses transcripts of real etcd: headers, followed by steps and their output. The format is
 * documented next to the recordings.
 */

/** Recorded output and exit status of a command. */
export interface ExpectedOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** For example, `0` or `signal INT`. Undefined if the transcript omits it. */
  readonly code: string | undefined;
}

/** Sorting to apply to the actual output before comparing it. */
export type SortFlag = 'sortlines' | 'sortnodes' | 'sortmembers' | 'sortkeys' | 'sortlist';

interface Place {
  /** 1-based number of the step's first line. */
  readonly line: number;
}

interface Checked extends Place, ExpectedOutput {
  readonly flags: ReadonlySet<SortFlag>;
}

export type TranscriptStep =
  | (Checked & {
      readonly type: 'command';
      readonly command: string;
      readonly stdin: string | undefined;
    })
  | (Place & {
      readonly type: 'background';
      readonly name: string;
      readonly command: string;
      readonly stdin: string;
    })
  | (Checked & { readonly type: 'signal'; readonly name: string; readonly signal: string })
  | (Checked & { readonly type: 'wait'; readonly name: string })
  | (Place & { readonly type: 'sleep'; readonly seconds: number })
  | (Place & { readonly type: 'op'; readonly words: readonly string[] });

export interface Transcript {
  readonly cluster: string;
  /** Recorded etcd version, such as `3.5.16`. */
  readonly version: string;
  /**
   * JSON gateway version. It can differ from the upstream release's: Debian's builds of 3.5 use
   * version 2.
   */
  readonly gateway: string;
  readonly args: readonly string[];
  readonly leader: string | undefined;
  readonly steps: readonly TranscriptStep[];
}

/** Error thrown for a malformed transcript. */
export class TranscriptError extends Error {}

const FLAGS: ReadonlySet<string> = new Set<SortFlag>([
  'sortlines',
  'sortnodes',
  'sortmembers',
  'sortkeys',
  'sortlist',
]);

/** A partially parsed step. */
interface Draft {
  readonly line: number;
  readonly head: string;
  readonly flags: ReadonlySet<SortFlag>;
  stdin: string | undefined;
  stdout: string;
  stderr: string;
  code: string | undefined;
}

/**
 * Parses a transcript.
 * @throws TranscriptError if it is malformed
 */
export function parseTranscript(text: string): Transcript {
  // Mutable, so that header lines can override the defaults.
  const header: { -readonly [K in keyof Omit<Transcript, 'steps'>]: Transcript[K] } = {
    cluster: 'single',
    version: '3.4.23',
    gateway: '1',
    args: [],
    leader: undefined,
  };
  const drafts: Draft[] = [];
  let flags = new Set<SortFlag>();
  for (const [i, line] of text.split('\n').entries()) {
    const kind = line[0];
    if (kind === undefined || kind === '#') continue;
    if (kind === '@') {
      const [word = '', ...rest] = line.slice(1).trim().split(/\s+/);
      if (FLAGS.has(word)) flags.add(word as SortFlag); // Checked against `FLAGS`.
      else if (word === 'cluster') header.cluster = rest[0] ?? '';
      else if (word === 'etcd') header.version = rest[0] ?? '';
      else if (word === 'gateway') header.gateway = rest[0] ?? '';
      else if (word === 'args') header.args = rest;
      else if (word === 'leader') header.leader = rest[0];
      else throw new TranscriptError(`line ${i + 1}: ${line}`);
    } else if ('$&^.~!'.includes(kind)) {
      drafts.push({
        line: i + 1,
        head: line,
        flags,
        stdin: undefined,
        stdout: '',
        stderr: '',
        code: undefined,
      });
      flags = new Set();
    } else addLine(drafts.at(-1), line, i + 1);
  }
  return { ...header, steps: drafts.map(toStep) };
}

function addLine(draft: Draft | undefined, line: string, number: number): void {
  if (draft === undefined)
    throw new TranscriptError(`line ${number}: before the first step: ${line}`);
  const unfinished = line[1] === '!';
  const text = unfinished ? line.slice(3) : `${line.slice(2)}\n`;
  switch (line[0]) {
    case '<':
      draft.stdin = (draft.stdin ?? '') + inputOf(line, text);
      return;
    case '1':
      draft.stdout += text;
      return;
    case '2':
      draft.stderr += text;
      return;
    case '=':
      draft.code = line.slice(1).trim();
      return;
    default:
      throw new TranscriptError(`line ${number}: ${line}`);
  }
}

function inputOf(line: string, text: string): string {
  const repeated = /^<\*(\d+) (.*)$/.exec(line);
  return repeated === null ? text : (repeated[2] ?? '').repeat(Number(repeated[1]));
}

function toStep(d: Draft): TranscriptStep {
  const { line, head, flags, stdout, stderr, code } = d;
  const rest = head.slice(1).trim();
  const checked = { line, flags, stdout, stderr, code };
  const [first = '', second = ''] = rest.split(/\s+/);
  switch (head[0]) {
    case '$':
      return { type: 'command', ...checked, command: rest, stdin: d.stdin };
    case '&':
      return {
        type: 'background',
        line,
        name: first,
        command: rest.slice(first.length).trim(),
        stdin: d.stdin ?? '',
      };
    case '^':
      return { type: 'signal', ...checked, name: first, signal: second };
    case '.':
      return { type: 'wait', ...checked, name: first };
    case '~':
      return { type: 'sleep', line, seconds: Number(rest) };
    default:
      return { type: 'op', line, words: rest.split(/\s+/) };
  }
}
