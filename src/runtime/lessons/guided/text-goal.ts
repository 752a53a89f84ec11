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

export function meetsTextGoal({ commands, output }: TextGoal, ran: readonly RanCommand[]): boolean {
  const [first = [[]], ...later] = commands;
  const waiting = [first, ...later];
  for (const command of ran) {
    const hasOutput = output === undefined || find(output, command.output) !== undefined;
    if (waiting[0] === first && !hasOutput) continue;
    // One line can hold several commands.
    let rest = normalize(command.text);
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      const at = find(next, rest);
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
