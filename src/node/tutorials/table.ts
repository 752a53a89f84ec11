/** Renders the examples as a Markdown report. */

import type { Example, TutorialSection } from '#node/tutorials/examples.ts';
import { shorten } from '#base/text/shorten.ts';

const HEAD = `# Tutorial examples

These examples were written in the style of etcd tutorials. A test pastes each one into the terminal,
including prompts and line numbers, and looks for the expected text. It does not run real etcd.

- \`works\`: the example runs, and prints the expected text, if any.
- \`explained\`: it does not apply here or contains a mistake, and the terminal says why.

If an example's server conflicts with the running members, the test follows the terminal's note.
`;

function row({ id, paste, outcome, says }: Example): string {
  const shown = cell(paste.replace(/(?<!\s)[^\S\n]*\n\s*/g, ' ⏎ '), 110);
  const answer = cell((says[0] ?? '').trim().replaceAll('\n', ' ⏎ '), 70);
  return `| ${id} | ${shown} | ${outcome} | ${answer} |`;
}

/** Formats text as inline code for a table cell, truncated to `length`. */
function cell(text: string, length: number): string {
  if (text === '') return '';
  const short = shorten(text, length);
  const fence = short.includes('`') ? '``' : '`';
  return `${fence}${short.replaceAll('|', '\\|').replaceAll('\t', ' ')}${fence}`;
}

/** Returns the report, with one table per section. */
export function tutorialsTable(parts: readonly TutorialSection[]): string {
  const all = parts.flatMap((part) => part.examples);
  const count = (outcome: Example['outcome']): number =>
    all.filter((e) => e.outcome === outcome).length;
  const total = `${all.length} examples: ${count('works')} work, ${count('explained')} print an explanation.\n`;
  const tables = parts.map(
    (part) =>
      `\n## ${part.title}\n\n| ID | Input | Result | Output |\n|---|---|---|---|\n${part.examples.map(row).join('\n')}\n`,
  );
  return `${HEAD}\n${total}${tables.join('')}`;
}
