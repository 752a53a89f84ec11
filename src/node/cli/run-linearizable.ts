/** `etcd-playground linearizable`: checks client histories by complete search. */

import { readFileSync, statSync } from 'node:fs';

import { errorMessage } from '#base/error-message.ts';
import { describeFileType, detectFileType } from '#base/files/file-type.ts';
import { FILE_BYTES_MAX, formatFileReadError } from '#base/files/read-error.ts';
import { readText } from '#base/files/text.ts';
import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';
import { MODELS, type ModelName } from '#analysis/jepsen/model.ts';
import { formatClientOperation } from '#analysis/jepsen/format-operation.ts';
import type { JepsenOperation } from '#analysis/jepsen/operation.ts';
import { parseTypedValue } from '#analysis/jepsen/value.ts';
import { defineSubcommand, UsageError, type ParsedArguments } from '#node/cli/subcommand.ts';
import { quoteFields } from '#protocol/explain/client-history.ts';

const HELP = `Usage: etcd-playground linearizable FILE… [options]

Checks whether the histories of a database's clients are linearizable. FILE is a history from Jepsen,
Knossos or Porcupine, or one in the playground's JSON lines format.

Each file is reported as "linearizable", as "not linearizable" with a minimal set of conflicting
operations, or as "undecided" if the search gave up. Each verdict says how many operations had no known
outcome, and lists the fields that it ignored.

  --model NAME      override the detected model: ${MODELS.join(', ')}
  --initial VALUE   set the initial value; '?' uses the first value read
  --help            show this help

The exit code is 1 if any history is not linearizable. Otherwise, it is 2 if a file is unreadable or
undecided, or if the arguments are wrong.`;

const OPTIONS = { model: { type: 'string' }, initial: { type: 'string' } } as const;

interface CheckOptions {
  readonly model: ModelName | undefined;
  readonly initial: string | undefined;
}

/** Introduces a minimal set of conflicting operations, out of `total`. */
function describeConflict(part: readonly JepsenOperation[], total: number): string {
  if (part.length > 1) {
    const detail = part.some(({ revision }) => revision !== undefined)
      ? 'with their revisions'
      : 'and removing any one of them (with the reads of its value) makes them linearizable';
    return `no order explains these ${part.length} of ${total} operations, ${detail}`;
  }
  const summary = `no order explains this one of ${total} operations`;
  const readsValue = part.some(({ steps }) =>
    steps.some(({ type }) => type === 'read' || type === 'cas'),
  );
  if (!readsValue) return summary;
  return `${summary}: it read a value that was never written. Set the initial value with --initial, or use --initial '?' if it is unknown`;
}

/** Returns a file's verdict and report. Throws if the file is not a readable history. */
function checkFile(
  file: string,
  { model, initial }: CheckOptions,
): { readonly lines: readonly string[]; readonly verdict: string } {
  // Reject an oversized file before reading it.
  if (statSync(file).size > FILE_BYTES_MAX)
    throw new Error(
      formatFileReadError({ type: 'too-large', max: FILE_BYTES_MAX, unpacked: false }),
    );
  const bytes = new Uint8Array(readFileSync(file));
  const text = readText(bytes);
  if (text.type === 'error') throw new Error(formatFileReadError(text.problem));
  const judged = checkHistoryFile(text.text, {
    model,
    initial: initial === undefined ? undefined : [parseTypedValue(initial)],
  });
  if (judged.type === 'error') {
    const given = detectFileType(bytes);
    const isOther = given.type === 'other' && given.kind !== 'history' && given.kind !== 'data';
    throw new Error(
      isOther
        ? `not a history: it looks like ${describeFileType(given.kind)}`
        : `line ${judged.line}: ${judged.message}`,
    );
  }
  const { verdict, operations, unknownOutcomes, nilReads, unknownFields } = judged;
  const unchecked = [
    `  ${unknownOutcomes} of ${operations.length} operations had no known outcome`,
    ...(nilReads > 0 ? [`  ${nilReads} read nil, which this format treats as any value`] : []),
    ...(unknownFields.length > 0 ? [`  ignored fields: ${quoteFields(unknownFields)}`] : []),
  ];
  switch (verdict.type) {
    case 'linearizable':
      return { lines: [`${file}: linearizable`, ...unchecked], verdict: verdict.type };
    case 'undecided':
      return {
        lines: [
          `${file}: undecided`,
          `  as a ${judged.model}, ${operations.length} operations: gave up after ${verdict.steps} steps`,
          ...unchecked,
        ],
        verdict: verdict.type,
      };
    case 'not linearizable': {
      const { part } = verdict;
      const head = `  as a ${judged.model}, ${describeConflict(part, operations.length)}:`;
      return {
        lines: [
          `${file}: not linearizable`,
          head,
          ...part.map((one) => `    ${formatClientOperation(one)}`),
          ...unchecked,
        ],
        verdict: verdict.type,
      };
    }
  }
}

function run({ values, positionals: files }: ParsedArguments<typeof OPTIONS>): number {
  const model = MODELS.find((name) => name === values.model);
  if (values.model !== undefined && model === undefined)
    throw new UsageError(`unknown model ${values.model}: expected one of ${MODELS.join(', ')}`);
  if (files.length === 0) throw new UsageError('missing FILE argument');
  let [wrong, undecided, unreadable] = [0, 0, 0];
  for (const file of files) {
    try {
      const { lines, verdict } = checkFile(file, { model, initial: values.initial });
      if (verdict === 'not linearizable') wrong++;
      if (verdict === 'undecided') undecided++;
      console.log(lines.join('\n'));
    } catch (error) {
      unreadable++;
      console.error(`${file}: ${errorMessage(error)}`);
    }
  }
  const checked = files.length - unreadable;
  const summary = [
    checked === 0 ? 'No history was checked' : `${checked} histories, ${wrong} violations`,
    ...(undecided > 0 ? [`${undecided} undecided`] : []),
    ...(unreadable > 0 ? [`${unreadable} unreadable`] : []),
  ];
  console.log(summary.join(', '));
  if (wrong > 0) return 1;
  return undecided + unreadable > 0 ? 2 : 0;
}

export const runLinearizable = defineSubcommand({
  name: 'linearizable',
  options: OPTIONS,
  help: HELP,
  run,
});
