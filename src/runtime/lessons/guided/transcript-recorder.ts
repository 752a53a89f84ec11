/** Records the commands of a lesson and their output. */

import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { splitPrefix } from '#protocol/course/command-prefix.ts';
import {
  shownClientName,
  type TranscriptEntry,
  type TranscriptOutput,
} from '#protocol/lesson-picture.ts';
import type { RanCommand } from '#runtime/lessons/guided/text-goal.ts';
import { textStart } from '#base/text/shorten.ts';

/** Maximum output kept per command, in characters. */
const OUTPUT_MAX = 8000;
/** Commands that control the simulation or the shell, which a real client would not run. */
const UNLISTED = /^(?:play|sleep|export)\b|^\w+=(?!.*etcd)/;

interface Command extends Pick<TranscriptEntry, 'at' | 'client' | 'member' | 'line'> {
  input: string;
  output: readonly TranscriptOutput[];
  killedAt?: number;
  /** The last step in which it was active. Undefined if that was in hidden setup. */
  step: number | undefined;
}

/** Returns whether a command got a lock. Even from hidden setup, it shows who the holder is. */
const isAcquiredLock = ({ line, output }: Pick<Command, 'line' | 'output'>): boolean =>
  line.startsWith('etcdctl lock ') && output.some(({ isError }) => !isError);

/** Mutable. One per cluster. */
export class TranscriptRecorder {
  readonly #client: string;
  readonly #script: readonly string[];
  readonly #commands: Command[] = [];
  /** Also has the unlisted commands, each with its whole line. */
  readonly #everyCommand: (readonly [line: string, Command])[] = [];
  /** The latest command of each client. */
  readonly #latest = new Map<string, Command>();

  /** @param client the client of commands that do not name one */
  constructor(client: string, script: readonly string[]) {
    this.#client = client;
    this.#script = script;
  }

  /** Called before a 1-based line runs. `step` is undefined during hidden setup. */
  line(number: number, at: number, step: number | undefined): void {
    const parsed = parseScenarioLine(this.#script[number - 1] ?? '');
    if (parsed.type === 'error') return;
    if (parsed.body.type === 'signal' && parsed.body.signal === 'KILL')
      this.#kill(parsed.body.name, at, step);
    if (parsed.body.type !== 'command') return;
    const { name = this.#client, line: whole } = parsed.body;
    const { member, command: line } = splitPrefix(whole);
    const command = {
      at,
      client: shownClientName(name),
      member,
      line,
      input: this.#inputAfter(number),
      output: [],
      step,
    };
    this.#latest.set(name, command);
    this.#everyCommand.push([whole, command]);
    if (!UNLISTED.test(whole)) this.#commands.push(command);
  }

  #kill(name: string, at: number, step: number | undefined): void {
    const command = this.#latest.get(name);
    if (command === undefined) return;
    command.killedAt = at;
    command.step = step ?? command.step;
  }

  #inputAfter(number: number): string {
    const parsed = parseScenarioLine(this.#script[number] ?? '');
    return parsed.type === 'line' && parsed.body.type === 'input'
      ? parsed.body.data + this.#inputAfter(number + 1)
      : '';
  }

  hear(name: string, output: TranscriptOutput, step: number | undefined): void {
    const command = this.#latest.get(name);
    if (command === undefined) return;
    command.step = step ?? command.step;
    const room = OUTPUT_MAX - command.output.reduce((sum, { text }) => sum + text.length, 0);
    if (room <= 0) return;
    const text = output.text.length < room ? output.text : `${textStart(output.text, room)}…\n`;
    command.output = [...command.output, { ...output, text }];
  }

  /** Returns the commands that were active in a step, with their output since it started. */
  ranIn(current: number, from: number): readonly RanCommand[] {
    return this.#everyCommand
      .filter(([, { step }]) => step === current)
      .map(([line, { input, output }]) => ({
        text: `${line}\n${input}`,
        output: output.flatMap(({ at, text }) => (at < from ? [] : [text])).join(''),
      }));
  }

  /** Returns the transcript so far with its hidden setup, which alone is not current. */
  allEntries(): readonly TranscriptEntry[] {
    return this.#commands.map(({ step, ...entry }) => ({
      ...entry,
      isCurrent: step !== undefined,
    }));
  }

  /** Returns the transcript so far, as seen from a step. */
  entries(current: number): readonly TranscriptEntry[] {
    return this.#commands.flatMap(({ step, ...entry }) =>
      step === undefined && !isAcquiredLock(entry)
        ? []
        : [{ ...entry, isCurrent: step === current }],
    );
  }
}
