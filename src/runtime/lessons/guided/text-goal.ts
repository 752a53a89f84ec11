/** Goals about the learner's commands and their output. */

/** Alternatives, each a list of texts that must all be present or absent. */
export type TextTest = readonly (readonly {
  readonly text: string;
  readonly isWanted: boolean;
}[])[];

export interface TextGoal {
  /** Commands that the learner must run, in this order. */
  readonly commands: readonly TextTest[];
  /** The output of the first of them, or of any command if there are none. */
  readonly output: TextTest | undefined;
  /** A command that replaces the later ones if it runs before the first. */
  readonly earlier?: TextTest | undefined;
}

export interface RanCommand {
  /** The line and its standard input. */
  readonly text: string;
  readonly output: string;
}

const EXPRESSION = /^(?:not )?"[^"]+"(?: (?:and|or) (?:not )?"[^"]+")*$/;
const TERM = /(or )?(not )?"([^"]+)"/g;

/** Parses quoted texts joined by `not`, `and` and `or`. Anything else is one literal text. */
export function readTextTest(value: string): TextTest {
  if (!EXPRESSION.test(value)) return [[{ text: value, isWanted: true }]];
  const alternatives: TextTest[number][number][][] = [[]];
  for (const [, or, not, text = ''] of value.matchAll(TERM)) {
    if (or !== undefined) alternatives.push([]);
    alternatives.at(-1)?.push({ text, isWanted: not === undefined });
  }
  return alternatives;
}

/** Returns where the wanted texts start, or undefined if the test fails. */
function find(test: TextTest, subject: string): number | undefined {
  const met = test.find((terms) =>
    terms.every(({ text, isWanted }) => subject.includes(text) === isWanted),
  );
  if (met === undefined) return undefined;
  const starts = met.filter(({ isWanted }) => isWanted).map(({ text }) => subject.indexOf(text));
  return starts.length === 0 ? 0 : Math.min(...starts);
}

/** Evens out spellings, so that `--rev="9";` contains `--rev 9 `. */
const normalize = (command: string): string =>
  `${command} `
    .replaceAll(/["']/g, '')
    .replaceAll(/[;|&]+/g, ' $& ')
    .replaceAll(/[=\s]+/g, ' ');

export function meetsTextGoal(goal: TextGoal, ran: readonly RanCommand[]): boolean {
  const [text = [[]], ...later] = goal.commands;
  const first = { text, output: goal.output };
  return (
    ranInOrder([first, ...later.map((each) => ({ text: each }))], ran) ||
    (goal.earlier !== undefined && ranInOrder([{ text: goal.earlier }, first], ran))
  );
}

function ranInOrder(
  wanted: readonly { readonly text: TextTest; readonly output?: TextTest | undefined }[],
  ran: readonly RanCommand[],
): boolean {
  const waiting = [...wanted];
  for (const command of ran) {
    // One line can hold several commands.
    let rest = normalize(command.text);
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      if (next.output !== undefined && find(next.output, command.output) === undefined) break;
      const at = find(next.text, rest);
      if (at === undefined) break;
      rest = rest.slice(at);
      waiting.shift();
    }
  }
  return waiting.length === 0;
}

/** Applies {@link normalize} to an author's texts, so that either spelling works there too. */
export const readCommandTest = (value: string): TextTest =>
  readTextTest(value).map((terms) =>
    terms.map((term) => {
      const text = normalize(term.text);
      return { ...term, text: term.text.endsWith(' ') ? text : text.trimEnd() };
    }),
  );
