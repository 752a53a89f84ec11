/**
 * Plays a scenario file line by line, as a generator of demands (sim/hosts/driver-requests.ts). A `play` command that fails ends
 * the run unless an expectation follows it; programs may fail as they like.
 */

import { parseScenarioLine, type ScenarioBody } from '#terminal/scenario-line.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { simTime } from '#base/brand.ts';
import { concatBytes, fromUtf8, type Bytes } from '#base/bytes.ts';
import type { PossibleState } from '#sim/shell/play-line.ts';
import { driveSession, type NewRun } from '#sim/shell/drive.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec } from '#sim/run/spec.ts';
import { LINES_MAX } from '#sim/run/scenario-limits.ts';
import { isWaitingForCondition, type ScenarioProgress } from '#sim/scenario/progress.ts';
import { ShellSession, type Run } from '#sim/shell/session.ts';
import {
  playBefore,
  playNext,
  type Steps,
  type DriverResponse,
} from '#sim/hosts/driver-requests.ts';
import { parsePlay } from '#terminal/play/play-command.ts';
import { lastLineOfCommand, parseShell } from '#terminal/shell/parse.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import type { SimListener } from '#sim/state/sim-state.ts';
import { Simulator, type Endless } from '#sim/simulator/simulator.ts';

/** Where and why a scenario failed. `line` counts from 1. */
export interface ScenarioFailure {
  readonly line: number;
  readonly text: string;
  readonly message: string;
}

export interface ScenarioEnd {
  readonly sim: Simulator;
  readonly failure: ScenarioFailure | undefined;
}

/** Hears what commands say; `name` is that of `&NAME`, else the client's. */
export type OutputSink = (name: string, stderr: boolean, data: Bytes) => void;

export interface ScenarioSetup {
  readonly text: string;
  readonly programs: ProgramRegistry;
  /** Shows what the terminal would. */
  readonly print: (text: string) => void;
  readonly output: OutputSink;
  readonly trace?: TraceSink;
  /** The cluster that the file means if it does not begin with `play new`. */
  readonly defaults?: RunOptionsInput;
  /** Has the last word about a cluster that the file begins. */
  readonly options?: (asked: RunOptionsInput) => RunOptionsInput;
  readonly endless?: Endless;
  /** Rules that every cluster of the file breaks on purpose. */
  readonly broken?: readonly BrokenRule[];
  /** Plays another file for `play load`, or says why it cannot be. */
  readonly load?: (
    file: string,
    text: string,
  ) =>
    | { readonly type: 'ok'; readonly spec: RunSpec }
    | { readonly type: 'error'; readonly message: string };
  /** Hears of clients' calls and processes. */
  readonly listener?: Pick<SimListener, 'call' | 'member' | 'exited' | 'submitted'>;
  /** Properties that checks found violated, for conditions. */
  readonly violations?: () => readonly string[];
  /** Answers `play possible`. */
  readonly possible?: (file: Bytes) => PossibleState;
  /** The client that runs its programs; `client` if it is not said. */
  readonly client?: string;
  /** Receives a function that reports the progress, for callers that may stop the scenario early. */
  readonly onStart?: (progress: () => ScenarioProgress | undefined) => void;
}

/** The shell's exit code for a command that there is not. */
const NOT_FOUND = 127;
const COLUMNS = 0;

/** Plays the whole file. */
export function* playScenario(setup: ScenarioSetup): Steps<ScenarioEnd> {
  const scenario = new Scenario(setup);
  setup.onStart?.(() => scenario.progress());
  const failure = yield* scenario.play();
  return { sim: yield* scenario.sim(), failure };
}

interface Finished {
  readonly output: string;
  readonly code: number;
}

/** Bytes of a command's output that expectations see. */
const OUTPUT_BYTES_MAX = 4 * 1024 * 1024;

/** What a command said. */
class Said {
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
  readonly run: Run;
  readonly said: Said;
  readonly text: string;
  readonly line: number;
}

/** Whether a line makes a world and does nothing else. */
function isPlayNew(line: string): boolean {
  if (!/^play\s+new\b[^|&;<>()`$\n]*$/.test(line) || parseShell(line).type === 'incomplete')
    return false;
  const words = playWords(line);
  const play = words === undefined || 'type' in words ? undefined : parsePlay(words);
  return play?.type === 'ok' && play.command.type === 'new';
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
  #nextProcess = 1;
  #last: Finished | undefined;
  /** A line was a command: the file is meant to be played. */
  #isScenario = false;
  /** Commands started with `&NAME`. */
  readonly #background = new Map<string, Background>();

  constructor(setup: ScenarioSetup) {
    this.#setup = setup;
    this.#lines = setup.text.split(/\r?\n/);
    const { client = 'client', violations, possible } = setup;
    this.#session = new ShellSession({
      sim: () => this.#present(),
      now: () => this.#sim?.now ?? 0,
      client,
      nextProcess: () => `${client}#${this.#nextProcess++}`,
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

  /** The world, begun with the defaults if no line did. */
  *sim(): Steps<Simulator> {
    return this.#sim ?? (yield* this.#begin(this.#setup.defaults ?? {}));
  }

  *#begin(input: RunOptionsInput): Steps<Simulator> {
    const { seed, options } = optionsFromInput(this.#setup.options?.(input) ?? input);
    const broken = [...new Set([...options.broken, ...(this.#setup.broken ?? [])])];
    return yield* this.#beginSpec(newRunSpec(seed, { ...options, broken }));
  }

  /** Puts the run of a `play` line in the place of the present one. */
  *#beginWanted(wanted: NewRun): Steps<string | undefined> {
    if (wanted.type === 'new') {
      yield* this.#begin(wanted.options);
      return undefined;
    }
    const loaded = this.#setup.load?.(wanted.file, wanted.text) ?? {
      type: 'error',
      message: 'no files can be loaded here',
    };
    if (loaded.type === 'error') return loaded.message;
    yield* this.#beginSpec(loaded.spec);
    return undefined;
  }

  *#beginSpec(spec: RunSpec): Steps<Simulator> {
    const listener: SimListener = {
      ...this.#setup.listener,
      output: (process, stderr, data) => {
        if (!this.#session.output(process, stderr, data)) this.#setup.output(process, stderr, data);
      },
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
    // What is to be done at time 0 comes before its instant, as at any other time.
    if (this.#nextTime() !== 0) yield* playNext(sim);
    return sim;
  }

  *play(): Steps<ScenarioFailure | undefined> {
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
      const text = this.#lines[number] ?? '';
      const parsed = parseScenarioLine(text);
      const message =
        parsed.type === 'error'
          ? `${parsed.message} (at ${parsed.column})`
          : yield* this.#line(text, parsed.atMicros, parsed.body);
      if (message !== undefined) return { line: number + 1, text: text.trim(), message };
    }
    return undefined;
  }

  /** Plays one line; a text says why it failed. */
  *#line(
    text: string,
    atMicros: number | undefined,
    body: ScenarioBody,
  ): Steps<string | undefined> {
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
        return this.#last.output.includes(body.text)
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
   * A line with a time. What it does to the world is done at that time exactly, together with the lines of the same
   * time that follow; anything else runs as it would without.
   */
  *#timed(text: string, atMicros: number, body: CommandBody): Steps<string | undefined> {
    const words = body.open ? undefined : playWords(body.line);
    const play = words === undefined || 'type' in words ? undefined : parsePlay(words);
    if (play?.type !== 'ok' || play.command.type !== 'world')
      return yield* this.#command(text, body);
    const sim = this.#present();
    this.#setup.print(`$ ${text.trim()}\n`);
    const result = sim.submit(play.command.command);
    const output = result.type === 'error' ? `play: ${result.message}` : '';
    this.#last = { output, code: result.type === 'error' ? 1 : 0 };
    if (this.#nextTime() !== atMicros) yield* playNext(sim);
    return result.type === 'error' && !this.#isExpected() ? output : undefined;
  }

  /** The time of the next line that is not blank, if it has one. */
  #nextTime(): number | undefined {
    for (let at = this.#at + 1; at < this.#lines.length; at++) {
      const parsed = parseScenarioLine(this.#lines[at] ?? '');
      if (parsed.type === 'error') return undefined;
      if (parsed.body.type !== 'blank') return parsed.atMicros;
    }
    return undefined;
  }

  *#command(text: string, body: CommandBody): Steps<string | undefined> {
    const last = body.open ? lastLineOfCommand(body.line, this.#lines, this.#at) : this.#at;
    if (typeof last === 'string') return last;
    const continued = this.#lines.slice(this.#at + 1, last + 1);
    this.#at = last;
    const line = [body.line, ...continued].join('\n');
    const shown = [text.trim(), ...continued].join('\n');
    this.#setup.print(`$ ${shown}\n`);
    const input = this.#takeInput();
    // Whatever is not `play new` and nothing else runs in a world.
    if (this.#sim === undefined && !isPlayNew(line)) yield* this.sim();
    if (body.name !== undefined && this.#background.has(body.name))
      return `there is a background command ${body.name} already`;
    const said = new Said();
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
    // A failed etcdctl is an answer; a world that did not do what the file says is a failure, unless the file expects
    // it. So is a text that begins with no command.
    const isDone = run.task.code === 0 || (this.#isScenario && !/^play\b/.test(line));
    return isDone || this.#isExpected() ? undefined : said.text.trimEnd();
  }

  /** Plays until a command ends. A text says why it cannot. */
  #finish(run: Run): Steps<string | undefined> {
    return driveSession(
      this.#session,
      { sim: () => this.#present(), now: () => this.#sim?.now ?? 0 },
      () => run.task.done,
      (wanted) => this.#beginWanted(wanted),
    );
  }

  /** Whether the next line that is not blank is an expectation. */
  #isExpected(): boolean {
    for (let at = this.#at + 1; at < this.#lines.length; at++) {
      const parsed = parseScenarioLine(this.#lines[at] ?? '');
      if (parsed.type === 'error') return false;
      if (parsed.body.type !== 'blank')
        return parsed.body.type === 'expect' || parsed.body.type === 'expect-exit';
    }
    return false;
  }

  #present(): Simulator {
    if (this.#sim === undefined) throw new TypeError('a command runs in a world');
    return this.#sim;
  }

  /** `< text` lines that follow the present one. */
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

  /** Starts it and plays the instant in which it starts; `wait` sees to the rest. Its input stays open until then. */
  *#startInBackground(
    name: string,
    text: string,
    input: string | undefined,
    said: Said,
    say: (stderr: boolean, data: Bytes) => void,
  ): Steps<string | undefined> {
    const run = this.#session.run({ text, stdin: undefined, say, beside: name });
    this.#background.set(name, { run, said, text, line: this.#start + 1 });
    if (!run.task.done) yield* this.#applied();
    if (input === undefined) return undefined;
    this.#session.input(run, input, false);
    yield* this.#applied();
    return undefined;
  }

  /** Plays the instant that applies what was submitted, and says so to who waits for it. */
  *#applied(): Steps<void> {
    yield* playNext(this.#present());
    for (const { ticket, wait } of this.#session.waits())
      if (wait.type === 'applied') this.#session.answer(ticket, true);
  }

  *#signal(body: Extract<ScenarioBody, { readonly type: 'signal' }>): Steps<string | undefined> {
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
  }: Extract<ScenarioBody, { readonly type: 'more-input' }>): Steps<string | undefined> {
    const known = this.#background.get(name);
    if (known === undefined) return `no background command ${name}`;
    if (known.run.task.done) return `${name} has ended`;
    this.#session.input(known.run, data ?? '', data === undefined);
    yield* this.#applied();
    return undefined;
  }

  *#wait(name: string): Steps<string | undefined> {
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
