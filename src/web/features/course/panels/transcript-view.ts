/** Selects and formats the commands that a guided lesson shows. */

import type { GuidedView, TranscriptEntry, TranscriptOutput } from '#protocol/lesson-picture.ts';

/** The number of earlier commands shown by a step that is about output but runs nothing. */
const RECALLED = 2;

/** Returns the commands that have started by `now`, with the output printed by then. */
export const transcriptAt = (
  transcript: readonly TranscriptEntry[],
  now: number,
): readonly TranscriptEntry[] =>
  transcript
    .filter(({ at }) => at <= now)
    .map((entry) => ({ ...entry, output: entry.output.filter(({ at }) => at <= now) }));

/** Standard error also carries the report of `time` and informational logs. */
const NOT_AN_ERROR = /^(?:\n?real\s|\{"level":"info"|\S+\tinfo\t)/;

/** Joins consecutive pieces of the same stream, because a piece can end within a line or table. */
export function outputBlocks({ output }: TranscriptEntry): readonly TranscriptOutput[] {
  const blocks: TranscriptOutput[] = [];
  for (const piece of output) {
    const last = blocks.at(-1)?.isError === piece.isError ? blocks.pop() : undefined;
    blocks.push({ ...piece, text: (last?.text ?? '') + piece.text });
  }
  return blocks.map((block) => ({
    ...block,
    isError: block.isError && (!NOT_AN_ERROR.test(block.text) || block.text.includes('Error:')),
  }));
}

/** Returns the latest time up to `now` at which a command started or printed, or -1. */
export const lastChange = (transcript: readonly TranscriptEntry[], now: number): number =>
  transcript
    .flatMap((entry) => [entry, ...entry.output])
    .reduce((last, { at }) => (at <= now ? Math.max(last, at) : last), -1);

type Step = Pick<GuidedView, 'highlights'> & { readonly picture: { readonly hasCluster: boolean } };

/** Returns whether a step needs the transcript even if it runs no commands. */
const isAboutOutput = ({ picture, highlights }: Step): boolean =>
  !picture.hasCluster || highlights.some(({ kind }) => kind === 'output');

/** Returns the commands among `started` that the step shows without being asked. */
export function featuredEntries(
  started: readonly TranscriptEntry[],
  guided: Step,
): readonly TranscriptEntry[] {
  const current = started.filter(({ isCurrent }) => isCurrent);
  return current.length === 0 && isAboutOutput(guided) ? started.slice(-RECALLED) : current;
}

const TXN_PARTS = ['compares', 'success', 'failure'] as const;

export interface TxnPart {
  readonly name: (typeof TXN_PARTS)[number];
  readonly lines: readonly string[];
  /** Undefined until etcd has responded. */
  readonly outcome: 'true' | 'false' | 'ran' | 'skipped' | undefined;
}

/** The outcome of each part, by the first line that etcdctl prints. */
const TXN_OUTCOMES = new Map<string, readonly TxnPart['outcome'][]>([
  ['SUCCESS', ['true', 'ran', 'skipped']],
  ['FAILURE', ['false', 'skipped', 'ran']],
]);

/** Splits the input of `etcdctl txn` at its empty lines. Returns undefined for other commands. */
export function txnParts({ line, input, output }: TranscriptEntry): readonly TxnPart[] | undefined {
  const words = line.split(' ');
  const isTxn = words.includes('txn') && !words.slice(0, words.indexOf('txn')).includes('put');
  if (!isTxn || input.trim() === '') return undefined;
  const groups: string[][] = [[]];
  for (const text of input.split('\n')) {
    if (text.trim() === '') groups.push([]);
    else groups.at(-1)?.push(text);
  }
  const outcomes = TXN_OUTCOMES.get(output[0]?.text.split('\n')[0] ?? '');
  return TXN_PARTS.map((name, at) => ({
    name,
    lines: groups[at] ?? [],
    outcome: outcomes?.[at],
  })).filter(({ lines }) => lines.length > 0);
}
