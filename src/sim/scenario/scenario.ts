/**
 * Runs a scenario file line by line, as a generator of driver requests
 * (sim/hosts/driver-requests.ts). A failed `play` command, or a command that the simulator refuses,
 * ends the run unless an expectation follows it. Other programs may fail freely.
 */

import { elementAt } from '#base/assert.ts';
import { parseScenarioLine, type ScenarioBody } from '#terminal/scenario-line.ts';
import { repairSpaces, SPECIAL_SPACE } from '#terminal/paste/repair.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { PlayCommand, RunOptionsInput } from '#terminal/sim-command.ts';
import { simTime } from '#base/brand.ts';
import { concatBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import type { ReachabilityOutput } from '#sim/shell/play-line.ts';
import { driveSession, type NewRun } from '#sim/shell/drive.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import { LINES_MAX } from '#sim/run/scenario-limits.ts';
import { isWaitingForCondition, type ScenarioProgress } from '#sim/scenario/progress.ts';
import type { Refusal } from '#sim/shell/client-processes.ts';
import { ShellSession, type RunningLine } from '#sim/shell/session.ts';
import {
  playBefore,
  playNext,
  type DriverGenerator,
  type DriverResponse,
} from '#sim/hosts/driver-requests.ts';
import { withLegacyWording } from '#terminal/play/legacy-wording.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { lastLineOfCommand, parseShell } from '#terminal/shell/parse.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import { Simulator, type Endless, type RunListener } from '#sim/simulator/simulator.ts';
import { withLegacyHelp } from '#terminal/help/legacy-help.ts';

/** The location and cause of a scenario failure. `line` is 1-based. */
export interface ScenarioFailure {
  readonly line: number;
  readonly text: string;
  readonly message: string;
}

export interface ScenarioEnd {
  readonly sim: Simulator;
  readonly failure: ScenarioFailure | undefined;
}

/**
 * Receives command output. `name` is the `&NAME` of a background command, or else the client's
 * name.
 */
export type OutputSink = (name: string, stderr: boolean, data: Bytes) => void;

export interface ScenarioSetup {
  readonly text: string;
  readonly programs: ProgramRegistry;
  /** Receives the echoed command lines. */
  readonly print: (text: string) => void;
  readonly output: OutputSink;
  readonly trace?: TraceSink;
  /** Cluster options used if the file does not start with `play new`. */
  readonly defaults?: RunOptionsInput;
  /** Overrides the options of each cluster that the file creates. */
  readonly options?: (asked: RunOptionsInput) => RunOptionsInput;
  readonly endless?: Endless;
  /** Rules to break deliberately in every cluster. */
  readonly broken?: readonly BrokenRule[];
  /** Loads another file for `play load`, or returns an error. */
  readonly load?: (
    file: string,
    text: string,
  ) =>
    | { readonly type: 'ok'; readonly spec: RunSpec }
    | { readonly type: 'error'; readonly message: string };
  /** Receives events about client calls and processes. */
  readonly listener?: Pick<RunListener, 'call' | 'member' | 'exited' | 'submitted'>;
  /** Returns the violated properties, for use in conditions. */
  readonly violations?: () => readonly string[];
  /** Handles `play possible`. */
  readonly possible?: (file: Bytes) => ReachabilityOutput;
  /** The client that runs the programs. Defaults to `client`. */
  readonly client?: string;
  /** The number in the name of that client's first process. Defaults to 1. */
  readonly firstProcess?: number | undefined;
  /**
   * Receives a function that reports the progress, for callers that may stop the scenario early.
   */
  readonly onStart?: (progress: () => ScenarioProgress | undefined) => void;
}

/** The shell's exit code for an unknown command. */
const NOT_FOUND = 127;
const COLUMNS = 0;

/** Runs a whole scenario. */
export function* playScenario(setup: ScenarioSetup): DriverGenerator<ScenarioEnd> {
  const scenario = new Scenario(setup);
  setup.onStart?.(() => scenario.progress());
  const failure = yield* scenario.play();
  return { sim: yield* scenario.sim(), failure };
}

interface Finished {
  readonly output: string;
  readonly code: number;
  readonly refusals: readonly Omit<Refusal, 'of'>[];
}

/** Returns a command's output as earlier releases worded it. */
const legacyOutput = ({ output, refusals }: Finished): string =>
  withLegacyWording(
    refusals.reduce(
      (text, { message, legacy }) => text.replace(message, () => legacy ?? message),
      output,
    ),
  );

function hasOutput(finished: Finished, text: string): boolean {
  const wanted = [text, text.split(SPECIAL_SPACE).join(' ')];
  const isIn = (output: string): boolean => wanted.some((one) => output.includes(one));
  return (
    isIn(finished.output) || isIn(legacyOutput(finished)) || isIn(withLegacyHelp(finished.output))
  );
}

/** Names the first unquoted special space in the failed lines, which editors do not show. */
function spaceHint(lines: readonly string[], firstLine: number): string {
  for (const [at, line] of lines.entries()) {
    if (!SPECIAL_SPACE.test(line)) continue;
    const repaired = repairSpaces(line);
    const column = line.split('').findIndex((unit, index) => unit !== repaired[index]) + 1;
    if (column > 0)
      return `\nLine ${firstLine + at} has a non-breaking or other special space in column ${column}. Use an ordinary space between words.`;
  }
  return '';
}

/** Returns whether a special space joined a command or a flag to the word next to it. */
const hasJoinedWords = (line: string, output: string): boolean =>
  SPECIAL_SPACE.test(line) && /command not found|unknown (?:command|flag)/.test(output);

/** Maximum command output visible to expectations, in bytes. */
const OUTPUT_BYTES_MAX = 4 * 1024 * 1024;

/** Collects a command's output. */
class OutputBuffer {
  readonly #parts: Bytes[] = [];
  #bytes = 0;

  add(data: Bytes): void {
    this.#bytes += data.length;
    if (this.#bytes <= OUTPUT_BYTES_MAX) this.#parts.push(data);
  }

  get text(): string {
    return fromUtf8(concatBytes(this.#parts));
  }
}

interface Background {
  readonly run: RunningLine;
  readonly said: OutputBuffer;
  readonly text: string;
  readonly line: number;
}

/** Returns whether a line is a single `play new` command. */
function isPlayNew(line: string): boolean {
  if (!/^play\s+new\b[^|&;<>()`$\n]*$/.test(line) || parseShell(line).type === 'incomplete')
    return false;
  return playCommandOf(line)?.type === 'new';
}

/** Returns the command of a line that consists of one valid `play` command. */
function playCommandOf(line: string): PlayCommand<SimCommand> | undefined {
  const words = playWords(line);
  const play = words === undefined || 'type' in words ? undefined : parsePlay(words);
  return play?.type === 'ok' ? play.command : undefined;
}

/** Like {@link playCommandOf}, for a line of a scenario file. */
export function playCommandIn(line: string): PlayCommand<SimCommand> | undefined {
  const parsed = parseScenarioLine(line);
  return parsed.type === 'error' || parsed.body.type !== 'command' || parsed.body.open
    ? undefined
    : playCommandOf(parsed.body.line);
}

/** Returns the process that a `play exec` line names, if it is one. */
function processStartedBy(line: string): readonly string[] {
  const play = playCommandIn(line);
  return play?.type === 'world' && play.command.type === 'start' ? [play.command.process] : [];
}

class Scenario {
  readonly #setup: ScenarioSetup;
  readonly #lines: readonly string[];
  readonly #session: ShellSession;
  #sim: Simulator | undefined;
  #at = 0;
  /** The first line of the current command, which may span several. */
  #start = 0;
  /** The command that the current line is waiting for. */
  #awaited = '';
  #nextProcess: number;
  /** The process names that the file's own lines give. Collected on first use. */
  #givenNames: ReadonlySet<string> | undefined;
  /** The simulator's refusals during the current line. */
  #refusals: Refusal[] = [];
  #last: Finished | undefined;
  /** Whether any line was a valid command, which indicates that the file is a scenario. */
  #isScenario = false;
  /** Commands started with `&NAME`. */
  readonly #background = new Map<string, Background>();

  constructor(setup: ScenarioSetup) {
    this.#setup = setup;
    this.#nextProcess = setup.firstProcess ?? 1;
    this.#lines = setup.text.split(/\r?\n/);
    const { client = 'client', violations, possible } = setup;
    this.#session = new ShellSession({
      sim: () => this.#present(),
      now: () => this.#sim?.now ?? 0,
      client,
      nextProcess: () => this.#nextName(`${client}#`),
      onRefused: (refusal) => this.#refusals.push(refusal),
      columns: COLUMNS,
      env: {},
      interactive: false,
      programs: Object.keys(setup.programs),
      ...(violations === undefined ? {} : { violations }),
      ...(possible === undefined ? {} : { possible }),
    });
  }

  /** Leaves out the names that later lines take, so that lines can be inserted in a saved run. */
  #nextName(prefix: string): string {
    this.#givenNames ??= new Set(
      this.#lines.flatMap((line) => (line.includes(prefix) ? processStartedBy(line) : [])),
    );
    while (this.#givenNames.has(`${prefix}${this.#nextProcess}`)) this.#nextProcess++;
    return `${prefix}${this.#nextProcess++}`;
  }

  /** Returns undefined if the scenario has finished. */
  progress(): ScenarioProgress | undefined {
    const waits = this.#session.waits().map(({ wait }) => wait);
    if (this.#at < this.#lines.length) {
      const line = this.#start + 1;
      return {
        line,
        nextLine: line,
        isWaitingForCondition: isWaitingForCondition(this.#awaited, waits),
      };
    }
    // Programs run on after the last line, but nothing resumes a background script.
    const stalled = [...this.#background.values()].find(
      ({ run }) => !run.task.done && run.group.processes.size === 0,
    );
    return (
      stalled && {
        line: stalled.line,
        nextLine: this.#at + 1,
        isWaitingForCondition: isWaitingForCondition(stalled.text, waits),
      }
    );
  }

  /** Returns the simulator, creating it with the defaults if no line has. */
  *sim(): DriverGenerator<Simulator> {
    return this.#sim ?? (yield* this.#begin(this.#setup.defaults ?? {}));
  }

  *#begin(input: RunOptionsInput): DriverGenerator<Simulator> {
    const { seed, options } = optionsFromInput(this.#setup.options?.(input) ?? input);
    const broken = [...new Set([...options.broken, ...(this.#setup.broken ?? [])])];
    return yield* this.#startSpec(newRunSpec(seed, { ...options, broken }));
  }

  /** Replaces the current run with the one requested by a `play` command. */
  *#beginWanted(wanted: NewRun): DriverGenerator<string | undefined> {
    if (wanted.type === 'new') {
      yield* this.#begin(wanted.options);
      return undefined;
    }
    const loaded = this.#setup.load?.(wanted.file, wanted.text) ?? {
      type: 'error',
      message: 'no files can be loaded here',
    };
    if (loaded.type === 'error') return loaded.message;
    yield* this.#startSpec(loaded.spec);
    return undefined;
  }

  *#startSpec(spec: RunSpec): DriverGenerator<Simulator> {
    const listener: RunListener = {
      ...this.#setup.listener,
      output: (process, stderr, data, isHelp) => {
        if (!this.#session.output(process, stderr, data, isHelp))
          this.#setup.output(process, stderr, data);
      },
      simulator: (trace) => this.#session.simulatorTrace(trace),
      member: (actor, trace) => {
        this.#session.memberTrace(actor, trace);
        this.#setup.listener?.member?.(actor, trace);
      },
    };
    const { trace: sink, endless } = this.#setup;
    const sim = Simulator.begin({
      spec,
      programs: this.#setup.programs,
      listener,
      ...(sink === undefined ? {} : { sink }),
      ...(endless === undefined ? {} : { endless }),
    });
    this.#sim = sim;
    for (const { run } of this.#background.values()) this.#session.drop(run);
    this.#background.clear();
    yield { type: 'reset', sim };
    // Commands at time 0 come before that step, as at any other time.
    if (this.#nextTime() !== 0) yield* playNext(sim);
    return sim;
  }

  *play(): DriverGenerator<ScenarioFailure | undefined> {
    if (this.#lines.length > LINES_MAX)
      return { line: LINES_MAX, text: '', message: `a scenario has at most ${LINES_MAX} lines` };
    for (; this.#at < this.#lines.length; this.#at++) {
      for (let next: number | undefined = this.#at + 1; next !== undefined;) {
        this.#at = next - 1;
        const supply: DriverResponse = yield { type: 'line', line: next, sim: this.#sim };
        next = supply.type === 'line' ? supply.next : undefined;
      }
      const number = this.#at;
      this.#start = number;
      this.#awaited = '';
      this.#refusals = [];
      const text = this.#lines[number] ?? '';
      const parsed = parseScenarioLine(text);
      const message =
        parsed.type === 'error'
          ? `${parsed.message} (at ${parsed.column})`
          : ((yield* this.#line(text, parsed.atMicros, parsed.body)) ?? this.#unexpectedRefusal());
      if (message === undefined) continue;
      const hint = spaceHint(this.#lines.slice(number, this.#at + 1), number + 1);
      return { line: number + 1, text: text.trim(), message: message + hint };
    }
    return undefined;
  }

  /** Returns the message of a program that did not start, unless the file checks for that. */
  #unexpectedRefusal(): string | undefined {
    const refusal = this.#refusals.find(({ of }) => of === 'program');
    if (refusal === undefined || this.#isExpected()) return undefined;
    const isChecked = [...this.#background].some(
      ([name, { said }]) => said.text.includes(refusal.message) && this.#isExpectedAfterWait(name),
    );
    return isChecked ? undefined : refusal.message;
  }

  /** Returns whether a command failed and reported a `play` command that the simulator refused. */
  #failedOnRefusal({ task }: RunningLine, said: OutputBuffer): boolean {
    return (
      task.done &&
      task.code !== 0 &&
      this.#refusals.some(({ message }) => said.text.endsWith(`${message}\n`))
    );
  }

  /** Runs one line. Returns an error message on failure. */
  *#line(
    text: string,
    atMicros: number | undefined,
    body: ScenarioBody,
  ): DriverGenerator<string | undefined> {
    if (body.type === 'blank') return undefined;
    if (atMicros !== undefined) {
      const sim = yield* this.sim();
      if (atMicros < sim.now) return `${atMicros / 1000} ms has passed: it is ${sim.now / 1000} ms`;
      yield* playBefore(sim, simTime(atMicros));
    }
    switch (body.type) {
      case 'input':
        return 'input must follow a command';
      case 'expect':
        if (this.#last === undefined) return 'no command has finished yet';
        return hasOutput(this.#last, body.text)
          ? undefined
          : `expected ${JSON.stringify(body.text)} in the output:\n${this.#last.output}`;
      case 'expect-exit':
        if (this.#last === undefined) return 'no command has finished yet';
        return this.#last.code === body.code
          ? undefined
          : `expected exit code ${body.code}, got ${this.#last.code}`;
      case 'wait':
        return yield* this.#wait(body.name);
      case 'signal':
        return yield* this.#signal(body);
      case 'more-input':
        return yield* this.#moreInput(body);
      case 'command':
        return atMicros === undefined
          ? yield* this.#command(text, body)
          : yield* this.#timed(text, atMicros, body);
    }
  }

  /**
   * Runs a timed line. A simulator command is applied at exactly that time, together with following
   * lines that have the same time. Other commands run as usual.
   */
  *#timed(text: string, atMicros: number, body: CommandBody): DriverGenerator<string | undefined> {
    const play = body.open ? undefined : playCommandOf(body.line);
    if (play?.type !== 'world') return yield* this.#command(text, body);
    const sim = this.#present();
    this.#setup.print(`$ ${text.trim()}\n`);
    // A run records a command that is refused behind another one of the same step. Its script must
    // replay that, so the refusal is only reported.
    const { client = 'client' } = this.#setup;
    const where = `line ${this.#start + 1}`;
    const result = sim.submit(play.command, (message) =>
      this.#setup.output(client, true, utf8(`play: ${where} had no effect: ${message}\n`)),
    );
    const output = result.type === 'error' ? `play: ${result.message}` : '';
    this.#last =
      result.type === 'error'
        ? { output, code: 1, refusals: [result] }
        : { output, code: 0, refusals: [] };
    if (this.#nextTime() !== atMicros) yield* playNext(sim);
    return result.type === 'error' && !this.#isExpected() ? output : undefined;
  }

  /** Returns the time of the next non-blank line, if it has one. */
  #nextTime(): number | undefined {
    for (let at = this.#at + 1; at < this.#lines.length; at++) {
      const parsed = parseScenarioLine(elementAt(this.#lines, at));
      if (parsed.type === 'error') return undefined;
      if (parsed.body.type !== 'blank') return parsed.atMicros;
    }
    return undefined;
  }

  *#command(text: string, body: CommandBody): DriverGenerator<string | undefined> {
    const last = body.open ? lastLineOfCommand(body.line, this.#lines, this.#at) : this.#at;
    if (typeof last === 'string') return last;
    const continued = this.#lines.slice(this.#at + 1, last + 1);
    this.#at = last;
    const line = [body.line, ...continued].join('\n');
    const shown = [text.trim(), ...continued].join('\n');
    this.#setup.print(`$ ${shown}\n`);
    const input = this.#takeInput();
    // Everything except a lone `play new` needs a simulator.
    if (this.#sim === undefined && !isPlayNew(line)) yield* this.sim();
    if (body.name !== undefined && this.#background.has(body.name))
      return `there is a background command ${body.name} already`;
    const said = new OutputBuffer();
    const name = body.name ?? this.#setup.client ?? 'client';
    const say = (stderr: boolean, data: Bytes): void => {
      said.add(data);
      this.#setup.output(name, stderr, data);
    };
    if (body.name !== undefined)
      return yield* this.#startInBackground(body.name, line, input, said, say);
    const run = this.#session.run({ text: line, stdin: input ?? '', say });
    this.#awaited = line;
    const message = yield* this.#finish(run);
    if (message !== undefined) return message;
    this.#last = { output: said.text, code: run.task.code, refusals: this.#refusals };
    const isCommand = run.task.code !== NOT_FOUND && parseShell(line).type !== 'error';
    this.#isScenario ||= isCommand;
    // A failed etcdctl is a valid result, but a failed `play` command fails the scenario unless it
    // is expected. So does a file that does not start with a valid command.
    const isPlay = /^play\b/.test(line) || this.#failedOnRefusal(run, said);
    const mayFail = this.#isScenario && !isPlay && !hasJoinedWords(line, said.text);
    const isDone = run.task.code === 0 || mayFail;
    return isDone || this.#isExpected() ? undefined : said.text.trimEnd();
  }

  /** Runs until a command exits. Returns an error message if it cannot. */
  #finish(run: RunningLine): DriverGenerator<string | undefined> {
    return driveSession(
      this.#session,
      { sim: () => this.#present(), now: () => this.#sim?.now ?? 0 },
      () => run.task.done,
      (wanted) => this.#beginWanted(wanted),
    );
  }

  /** Returns whether the next non-blank line is an expectation. */
  #isExpected(after = this.#at): boolean {
    for (let at = after + 1; at < this.#lines.length; at++) {
      const parsed = parseScenarioLine(elementAt(this.#lines, at));
      if (parsed.type === 'error') return false;
      if (parsed.body.type !== 'blank')
        return parsed.body.type === 'expect' || parsed.body.type === 'expect-exit';
    }
    return false;
  }

  /** Returns whether a later line waits for a background command and checks its result. */
  #isExpectedAfterWait(name: string): boolean {
    return this.#lines.some((line, at) => {
      const parsed = at > this.#at ? parseScenarioLine(line) : undefined;
      const body = parsed?.type === 'error' ? undefined : parsed?.body;
      return body?.type === 'wait' && body.name === name && this.#isExpected(at);
    });
  }

  #present(): Simulator {
    if (this.#sim === undefined) throw new TypeError('the simulator has not started');
    return this.#sim;
  }

  /** Consumes the `< text` lines after the current line. */
  #takeInput(): string | undefined {
    let input: string | undefined;
    for (
      let next = this.#lines[this.#at + 1];
      next !== undefined;
      next = this.#lines[this.#at + 1]
    ) {
      const parsed = parseScenarioLine(next);
      if (parsed.type === 'error' || parsed.body.type !== 'input') break;
      input = (input ?? '') + parsed.body.data;
      this.#at++;
    }
    return input;
  }

  /**
   * Starts a background command and runs its first step. Its stdin stays open until `wait` finishes
   * it.
   */
  *#startInBackground(
    name: string,
    text: string,
    input: string | undefined,
    said: OutputBuffer,
    say: (stderr: boolean, data: Bytes) => void,
  ): DriverGenerator<string | undefined> {
    const run = this.#session.run({ text, stdin: undefined, say, beside: name });
    this.#background.set(name, { run, said, text, line: this.#start + 1 });
    if (!run.task.done) yield* this.#applied();
    if (this.#failedOnRefusal(run, said) && !this.#isExpectedAfterWait(name))
      return said.text.trimEnd();
    if (input === undefined) return undefined;
    this.#session.input(run, input, false);
    yield* this.#applied();
    return undefined;
  }

  /** Runs the step that applies the submitted commands and resolves their waits. */
  *#applied(): DriverGenerator<void> {
    yield* playNext(this.#present());
    for (const { ticket, wait } of this.#session.waits())
      if (wait.type === 'applied') this.#session.answer(ticket, true);
  }

  *#signal(
    body: Extract<ScenarioBody, { readonly type: 'signal' }>,
  ): DriverGenerator<string | undefined> {
    const sim = yield* this.sim();
    const known = this.#background.get(body.name);
    if (known === undefined || known.run.task.done || known.run.group.processes.size === 0) {
      const refusal = sim.submit({ type: 'signal', process: body.name, signal: body.signal });
      if (refusal.type === 'error') return refusal.message;
    } else this.#session.signal(known.run, body.signal);
    yield* this.#applied();
    return undefined;
  }

  *#moreInput({
    name,
    data,
  }: Extract<ScenarioBody, { readonly type: 'more-input' }>): DriverGenerator<string | undefined> {
    const known = this.#background.get(name);
    if (known === undefined) return `no background command ${name}`;
    if (known.run.task.done) return `${name} has ended`;
    this.#session.input(known.run, data ?? '', data === undefined);
    yield* this.#applied();
    return undefined;
  }

  *#wait(name: string): DriverGenerator<string | undefined> {
    const known = this.#background.get(name);
    if (known === undefined) return `no background command ${name}`;
    if (!known.run.task.done) this.#session.input(known.run, '', true);
    this.#awaited = known.text;
    const message = yield* this.#finish(known.run);
    if (message !== undefined) return message;
    this.#last = { output: known.said.text, code: known.run.task.code, refusals: this.#refusals };
    return undefined;
  }
}

type CommandBody = Extract<ScenarioBody, { readonly type: 'command' }>;
