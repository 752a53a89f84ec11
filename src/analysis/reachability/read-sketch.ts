/**
 * Parses a sketch with one member per line: `NAME [leader TERM] [term TERM] [dead]: 1 1 3* 3 5`.
 * `_` is a hole, `*` follows a committed entry, and `?` is an unknown log.
 */

import {
  ENTRIES_MAX,
  HOLE,
  MEMBERS_MAX,
  TERM_MAX,
  type StateSketch,
  type SketchMember,
} from '#analysis/reachability/state-sketch.ts';

export type ParseSketchResult =
  | { readonly type: 'ok'; readonly drawing: StateSketch }
  /** `line` is 1-based. */
  | { readonly type: 'error'; readonly line: number; readonly message: string };

const LINE = /^([^\s:]+)((?:\s[^:]*)?):(.*)$/;
const NAME_MAX = 40;

/** Parses a sketch file with LF line endings. */
export function parseSketch(text: string): ParseSketchResult {
  const drawing: SketchMember[] = [];
  const lines = text.split('\n');
  for (const [i, whole] of lines.entries()) {
    const line = whole.replace(/#.*/, '').trim();
    if (line === '') continue;
    const member = readMember(line);
    const problem =
      typeof member === 'string'
        ? member
        : drawing.some(({ name }) => name === member.name)
          ? `the sketch lists member ${member.name} more than once: rename or remove one`
          : drawing.length === MEMBERS_MAX
            ? `a sketch can have at most ${MEMBERS_MAX} members`
            : undefined;
    if (problem !== undefined) return { type: 'error', line: i + 1, message: problem };
    if (typeof member !== 'string') drawing.push(member);
  }
  return drawing.length === 0
    ? { type: 'error', line: lines.length, message: 'no member is described' }
    : { type: 'ok', drawing };
}

/** The attributes that follow a member's name. */
type MemberAttributes = Pick<SketchMember, 'leads' | 'term' | 'isDead'>;

const WORDS: Readonly<Record<string, 'leader' | 'term' | 'dead' | 'alive'>> = {
  leader: 'leader',
  term: 'term',
  dead: 'dead',
  down: 'dead',
  alive: 'alive',
  up: 'alive',
};
const wordOf = (text: string | undefined): 'leader' | 'term' | 'dead' | 'alive' | undefined =>
  text !== undefined && Object.hasOwn(WORDS, text) ? WORDS[text] : undefined;

/**
 * Parses `leader 4`, `term 5` and `dead` in any order. Returns an error message if they are
 * invalid.
 */
function readAttributes(text: string): MemberAttributes | string {
  const words = text.split(/[\s,]+/).filter(Boolean);
  const said = new Map<string, number | undefined>();
  for (let i = 0; i < words.length; i++) {
    const word = wordOf(words[i]);
    if (word === undefined)
      return `${words[i]} is not recognized: expected leader TERM, term TERM and dead`;
    if (said.has(word)) return `${words[i]} is repeated`;
    const hasTerm =
      (word === 'leader' || word === 'term') &&
      i + 1 < words.length &&
      wordOf(words[i + 1]) === undefined;
    const term = hasTerm ? termOf(words[++i] ?? '', word === 'term' ? 0 : 1) : undefined;
    if (term === undefined && (hasTerm || word === 'term')) return needsTerm(word);
    said.set(word, term);
  }
  if (said.has('dead') && said.has('alive')) return 'a member is dead or alive, not both';
  const term = said.get('term');
  // `leader term 4` means leader of term 4.
  const leads = said.has('leader') ? (said.get('leader') ?? term) : undefined;
  if (said.has('leader') && (leads ?? 0) < 1) return needsTerm('leader');
  return { leads, term: term === leads ? undefined : term, isDead: said.has('dead') };
}

const needsTerm = (word: string): string =>
  `${word} needs its term, a number from ${word === 'term' ? 0 : 1} to ${TERM_MAX}`;

/** Parses a member's line. Returns an error message if it is invalid. */
function readMember(line: string): SketchMember | string {
  const [, name = '', words = '', entries = ''] = LINE.exec(line) ?? [];
  if (name === '')
    return `expected NAME: TERMS or NAME leader TERM: TERMS, such as etcd-1 leader 3: 1 1 3`;
  if (name.length > NAME_MAX) return `a name has at most ${NAME_MAX} characters`;
  const said = readAttributes(words);
  if (typeof said === 'string') return said;
  const log = readLog(entries);
  if (typeof log === 'string') return log;
  if (log.log === undefined && said.leads !== undefined) return 'the log of a leader must be known';
  return { name, ...said, ...log };
}

function readLog(entries: string): Pick<SketchMember, 'log' | 'committed'> | string {
  const words = entries
    .replaceAll(/(?<!\s)\s+\*/g, '*')
    .trim()
    .split(/\s+/)
    .filter(Boolean);
  if (words.length === 1 && words[0] === '?') return { log: undefined, committed: 0 };
  const log: number[] = [];
  let committed = 0;
  for (const word of words) {
    const isCommitted = word.endsWith('*');
    const text = isCommitted ? word.slice(0, -1) : word;
    const entry = text === '_' ? HOLE : termOf(text);
    if (entry === undefined)
      return `${word} is not a term: use a number from 1 to ${TERM_MAX}, _ for a hole, * after a committed entry`;
    if (entry === HOLE && isCommitted) return 'a hole cannot be committed';
    log.push(entry);
    if (isCommitted) committed = log.length;
  }
  // Trailing holes only mean that the log ends earlier.
  while (log.at(-1) === HOLE) log.pop();
  return log.length > ENTRIES_MAX
    ? `a log can have at most ${ENTRIES_MAX} entries`
    : { log, committed };
}

function termOf(text: string, least = 1): number | undefined {
  const term = /^\d{1,3}$/.test(text) ? Number(text) : -1;
  return term >= least && term <= TERM_MAX ? term : undefined;
}
