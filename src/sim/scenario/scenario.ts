/**
 * Runs a scenario file line by line, as a generator of driver requests
 * (sim/hosts/driver-requests.ts). A failed `play` command, or a command that the simulator refuses,
 * ends the run unless an expectation follows it. Other programs may fail freely.
 */

import { simTime } from '#base/brand.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import {
  playBefore,
  playNext,
  type DriverGenerator,
  type DriverResponse,
} from '#sim/hosts/driver-requests.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { LINES_MAX } from '#sim/run/scenario-limits.ts';
import { hasOutput, OutputBuffer, type Finished } from '#sim/scenario/command-output.ts';
import {
  expectationsAfter,
  inputAfter,
  isExpected,
  isExpectedAfterWait,
  processNames,
  timeAfter,
} from '#sim/scenario/lookahead.ts';
import { isPlayNew, playCommandOf } from '#sim/scenario/play-lines.ts';
import { isWaitingForCondition, type ScenarioProgress } from '#sim/scenario/progress.ts';
import type { ScenarioEnd, ScenarioFailure, ScenarioSetup } from '#sim/scenario/setup.ts';
import { hasJoinedWords, spaceHint } from '#sim/scenario/special-spaces.ts';
import { expectsFailure, UnknownCommands } from '#sim/scenario/unknown-commands.ts';
import type { Refusal } from '#sim/shell/client-processes.ts';
import { driveSession, type NewRun } from '#sim/shell/drive.ts';
import { ShellSession, type RunningLine } from '#sim/shell/session.ts';
import { Simulator, type RunListener } from '#sim/simulator/simulator.ts';
import { parseScenarioLine, type ScenarioBody } from '#terminal/scenario-line.ts';
import { lastLineOfCommand, parseShell } from '#terminal/shell/parse.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { SAVED_RUN_HEADER } from '#sim/simulator/script.ts';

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

interface Background {
  readonly run: RunningLine;
  readonly said: OutputBuffer;
  readonly text: string;
  readonly line: number;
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
  /** The simulator's refusals during the current line. */
  #refusals: Refusal[] = [];
  #last: Finished | undefined;
  /** Whether any line was a valid command, which indicates that the file is a scenario. */
  #isScenario = false;
  /** Commands started with `&NAME`. */
  readonly #background = new Map<string, Background>();
  readonly #unknown: UnknownCommands | undefined;

  constructor(setup: ScenarioSetup) {
    this.#setup = setup;
    this.#lines = setup.text.split(/\r?\n/);
    const { client = 'client', violations, possible } = setup;
    const unknown = setup.unknownCommands && new UnknownCommands();
    this.#unknown = unknown;
    this.#session = new ShellSession({
      sim: () => this.#present(),
      now: () => this.#sim?.now ?? 0,
      client,
      nextProcess: processNames(this.#lines, `${client}#`, setup.firstProcess ?? 1),
      onRefused: (refusal) => this.#refusals.push(refusal),
      onUnknown: unknown && ((command, at) => unknown.add(command, at)),
      columns: COLUMNS,
      env: {},
      interactive: false,
      programs: Object.keys(setup.programs),
      ...(violations === undefined ? {} : { violations }),
      ...(possible === undefined ? {} : { possible }),
    });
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
      // A saved run that names no level is from before there were levels.
      const isSaved = this.#lines
        .slice(0, this.#start)
        .some((line) => line.startsWith(SAVED_RUN_HEADER));
      yield* this.#begin({ ...(isSaved && { compatibilityLevel: 0 }), ...wanted.options });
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
      output: (process, stderr, data) => {
        if (!this.#session.output(process, stderr, data)) this.#setup.output(process, stderr, data);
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
    if (timeAfter(this.#lines, this.#at) !== 0) yield* playNext(sim);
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
      const unknown = parsed.type === 'error' ? undefined : this.#unexpectedUnknown(parsed.body);
      if (unknown !== undefined) return unknown;
      if (message === undefined) continue;
      const hint = spaceHint(this.#lines.slice(number, this.#at + 1), number + 1);
      return { line: number + 1, text: text.trim(), message: message + hint };
    }
    return undefined;
  }

  /** Reports an unknown command that ran during the line, unless the file checks for that. */
  #unexpectedUnknown(body: ScenarioBody): ScenarioFailure | undefined {
    const unknown = this.#unknown?.take();
    if (unknown === undefined) return undefined;
    const { command, line } = unknown;
    const name = body.type === 'command' ? body.name : undefined;
    const goals = this.#setup.unknownCommands?.expectedAt(line) ?? [];
    const expectations = [
      ...expectationsAfter(this.#lines, this.#at),
      ...goals.map((text) => ({ type: 'expect', text }) as const),
    ];
    const last = this.#last;
    const isChecked =
      name === undefined
        ? last !== undefined && expectations.some((each) => expectsFailure(last, each))
        : isExpectedAfterWait(this.#lines, this.#at, name);
    if (isChecked) return undefined;
    const text = this.#lines[line - 1] ?? '';
    return { line, text: text.trim(), message: spaceHint([text], line), unknownCommand: command };
  }

  /** Returns the message of a program that did not start, unless the file checks for that. */
  #unexpectedRefusal(): string | undefined {
    const refusal = this.#refusals.find(({ of }) => of === 'program');
    if (refusal === undefined || isExpected(this.#lines, this.#at)) return undefined;
    const isChecked = [...this.#background].some(
      ([name, { said }]) =>
        said.text.includes(refusal.message) && isExpectedAfterWait(this.#lines, this.#at, name),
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
    this.#last = { output, code: result.type === 'error' ? 1 : 0 };
    if (timeAfter(this.#lines, this.#at) !== atMicros) yield* playNext(sim);
    return result.type === 'error' && !isExpected(this.#lines, this.#at) ? output : undefined;
  }

  *#command(text: string, body: CommandBody): DriverGenerator<string | undefined> {
    const last = body.open ? lastLineOfCommand(body.line, this.#lines, this.#at) : this.#at;
    if (typeof last === 'string') return last;
    const continued = this.#lines.slice(this.#at + 1, last + 1);
    this.#at = last;
    const line = [body.line, ...continued].join('\n');
    const shown = [text.trim(), ...continued].join('\n');
    this.#setup.print(`$ ${shown}\n`);
    this.#unknown?.begin(line, this.#start + 1);
    const inputLines = inputAfter(this.#lines, this.#at);
    this.#at += inputLines.length;
    const input = inputLines.length === 0 ? undefined : inputLines.join('');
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
    this.#last = { output: said.text, code: run.task.code };
    const isCommand = run.task.code !== NOT_FOUND && parseShell(line).type !== 'error';
    this.#isScenario ||= isCommand;
    // A failed etcdctl is a valid result, but a failed `play` command fails the scenario unless it
    // is expected. So does a file that does not start with a valid command.
    const isPlay = /^play\b/.test(line) || this.#failedOnRefusal(run, said);
    const mayFail = this.#isScenario && !isPlay && !hasJoinedWords(line, said.text);
    const isDone = run.task.code === 0 || mayFail;
    return isDone || isExpected(this.#lines, this.#at) ? undefined : said.text.trimEnd();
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

  #present(): Simulator {
    if (this.#sim === undefined) throw new TypeError('the simulator has not started');
    return this.#sim;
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
    if (this.#failedOnRefusal(run, said) && !isExpectedAfterWait(this.#lines, this.#at, name))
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
    this.#last = { output: known.said.text, code: known.run.task.code };
    return undefined;
  }
}

type CommandBody = Extract<ScenarioBody, { readonly type: 'command' }>;
