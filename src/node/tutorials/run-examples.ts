/** Pastes tutorial examples into a shell on a simulated cluster and checks their output. */

import { cleanPaste } from '#terminal/text/paste.ts';
import type { Example, TutorialSection } from '#node/tutorials/examples.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

/** An example's output and the expected strings missing from it. */
export interface ExampleResult {
  readonly example: Example;
  readonly printed: string;
  readonly missing: readonly string[];
}

const SETTLE_MILLIS = 300;
const COLUMNS = 100;

/** Masks IDs, which vary between runs but keep their format. */
const comparable = (text: string): string => text.replace(/\b[0-9a-f]{16}\b/g, 'ID');

/** Runs a section's examples in order. */
export function runSection(part: TutorialSection): readonly ExampleResult[] {
  const lab = new ShellFixture({ nodes: part.nodes, enableV2: part.v2 === true }, {}, COLUMNS);
  lab.pass(2000);
  const watching: {
    readonly example: Example;
    readonly printed: () => string;
    readonly end: () => void;
  }[] = [];
  const tried = part.examples.flatMap((example): readonly ExampleResult[] => {
    if (example.before !== undefined) lab.line(example.before);
    const begun = lab.begin(cleanPaste(example.paste), undefined);
    if (example.watches === true) {
      lab.pass(SETTLE_MILLIS);
      watching.push({
        example,
        printed: () => begun.printed().all,
        end: () => {
          lab.session.signal(begun.run, 'INT');
          lab.finish(begun.run);
        },
      });
      return [];
    }
    lab.finish(begun.run);
    lab.pass(example.wait ?? SETTLE_MILLIS);
    return [checkExample(example, begun.printed().all)];
  });
  return [
    ...tried,
    ...watching.map(({ example, printed, end }) => {
      end();
      return checkExample(example, printed());
    }),
  ].toSorted((a, b) => part.examples.indexOf(a.example) - part.examples.indexOf(b.example));
}

function checkExample(example: Example, printed: string): ExampleResult {
  const missing = example.says.filter(
    (text) => !printed.includes(text) && !comparable(printed).includes(comparable(text)),
  );
  return {
    example,
    printed,
    missing: printed.includes('command not found')
      ? [...missing, 'no `command not found`']
      : missing,
  };
}
