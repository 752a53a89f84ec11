/** Finds a step's highlights: those that it lists, and those that its text mentions. */

import { LessonSyntaxError, listOf } from '#runtime/lessons/directives.ts';
import type { LessonDirective } from '#runtime/lessons/lesson-lines.ts';
import { highlightId, type LessonHighlight, type LessonPicture } from '#protocol/lesson-picture.ts';
import type { ObjectChoice } from '#protocol/data/objects.ts';

const PLAIN: ReadonlyMap<string, LessonHighlight['kind']> = new Map([
  ['members', 'member'],
  ['terms', 'term'],
  ['timers', 'timer'],
  ['values', 'value'],
  ['messages', 'messages'],
  ['partition', 'partition'],
  ['quorum', 'quorum'],
  ['panel', 'panel'],
  ['output', 'output'],
]);
const NAMED = ['member', 'term', 'timer', 'value', 'row', 'client', 'key'] as const;
/** The highlights that each object can show. */
const IN_OBJECTS: Readonly<Record<ObjectChoice['type'], readonly LessonHighlight['kind'][]>> = {
  locks: ['client'],
  leases: ['client', 'key'],
  watches: ['client', 'key', 'revision'],
  quota: ['row'],
  backups: ['row', 'key', 'revision'],
  store: ['key', 'revision'],
  cache: ['client', 'key'],
  holder: ['key'],
};
const MEMBER = /(?<![\w-])etcd-\d+(?![\w-])/g;
/** Matches "entry 9", "index 9", "entries 9 and 10" and "entries 9 to 11". */
const ENTRY =
  /(?<!(?:commit|match|next|read|applied) )\b(?:(?:entry|index) (\d+)|(?:entries|indexes) (\d+)(?: (?:and|to) (\d+))?)/gi;

export function highlightsOf(
  picture: LessonPicture,
  listed: LessonDirective | undefined,
  texts: readonly LessonDirective[],
): readonly LessonHighlight[] {
  const own = listed === undefined ? [] : readList(listed, picture);
  // A listed part of a member, or cell of a column, is more precise than the whole.
  const isCovered = ({ kind, name, index }: LessonHighlight): boolean =>
    own.some((each) =>
      kind === 'entry'
        ? each.kind === 'entry' && each.index === index
        : each.name === name && ['term', 'timer', 'value'].includes(each.kind),
    );
  const mentioned = texts
    .flatMap(({ value }) => mentionsOf(value))
    .filter((each) => missingPart(each, picture) === undefined && !isCovered(each));
  return [...new Map([...own, ...mentioned].map((each) => [highlightId(each), each])).values()];
}

/** Returns the members and log entries that a text names. */
export function mentionsOf(text: string): readonly LessonHighlight[] {
  const members = [...text.matchAll(MEMBER)].map(([name]) => ({ kind: 'member', name }) as const);
  const entries = [...text.matchAll(ENTRY)]
    .flatMap(([, ...indexes]) => indexes.filter(Boolean))
    .map((index) => ({ kind: 'entry', index: Number(index) }) as const);
  return [...members, ...entries];
}

function readList(
  { word, value, line }: LessonDirective,
  picture: LessonPicture,
): readonly LessonHighlight[] {
  return listOf(value, ',').map((item) => {
    const highlight = readItem(item);
    if (highlight === undefined)
      throw new LessonSyntaxError(line, `${word}: unknown item "${item}"`);
    const missing = missingPart(highlight, picture);
    if (missing !== undefined)
      throw new LessonSyntaxError(line, `${word}: "${item}" needs ${missing} in the picture`);
    return highlight;
  });
}

function readItem(item: string): LessonHighlight | undefined {
  const plain = PLAIN.get(item);
  if (plain !== undefined) return { kind: plain };
  if (/^etcd-\d+$/.test(item)) return { kind: 'member', name: item };
  const [, index, on] = /^entry (\d{1,9})(?: on (\S+))?$/.exec(item) ?? [];
  if (index !== undefined)
    return { kind: 'entry', index: Number(index), ...(on === undefined ? {} : { name: on }) };
  const [, first, name] = /^(\S+) (\S+)$/.exec(item) ?? [];
  if (first === 'revision' && /^\d{1,15}$/.test(name ?? ''))
    return { kind: 'revision', index: Number(name) };
  const kind = NAMED.find((each) => each === first);
  return kind === undefined || name === undefined ? undefined : { kind, name };
}

/** Returns what a picture lacks in order to show a highlight. */
export function missingPart(
  { kind }: LessonHighlight,
  { hasCluster, details, valueKey, panel, objects = [] }: LessonPicture,
): string | undefined {
  if (objects.some(({ type }) => kind === 'panel' || IN_OBJECTS[type].includes(kind)))
    return undefined;
  const inCluster = (part: string, isShown: boolean): string | undefined =>
    hasCluster ? (isShown ? undefined : part) : 'cluster';
  const inPanel = (...panels: readonly string[]): string | undefined =>
    panels.includes(panel ?? '') ? undefined : panels.join(' or ');
  switch (kind) {
    case 'member':
    case 'client':
    case 'partition':
      return inCluster('cluster', true);
    case 'term':
      return inCluster('terms', details.includes('terms'));
    case 'timer':
      return inCluster('timers', details.includes('timers'));
    case 'value':
      return inCluster('value KEY', valueKey !== undefined);
    case 'messages':
      return inCluster('messages', details.includes('messages') || details.includes('heartbeats'));
    case 'quorum':
      return inCluster('quorum', details.includes('quorum'));
    case 'row':
      return inPanel('log', 'quota', 'disks');
    case 'entry':
      return inPanel('log');
    case 'key':
      return inPanel('keys', 'history');
    case 'revision':
      return inPanel('history');
    case 'panel':
      return panel === undefined ? 'a panel' : undefined;
    case 'output':
      return undefined;
  }
}
