/**
 * A shell session that runs terminal or scenario command lines concurrently. It submits simulator
 * commands and exposes its pending waits, which the simulator's driver resolves. The session is not
 * part of the run: its effects are recorded, but its command lines are not.
 */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { findCommand } from '#terminal/shell/commands/command-table.ts';
import { isRunning } from '#base/process-status.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { resolvePath, type FileResponse, type PlainFileRequest } from '#terminal/file-request.ts';
import { launchArgv } from '#terminal/launch-line.ts';
import type { ExternalCommand, MemberProcess, SourcePosition } from '#terminal/shell/host.ts';
import { announceJobs, runText } from '#terminal/shell/interpret.ts';
import { Jobs } from '#terminal/shell/jobs.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import {
  createState,
  fork,
  type SharedShellState,
  type ShellState,
} from '#terminal/shell/state.ts';
import { writeTo, type Sink, type Streams } from '#terminal/shell/streams.ts';
import {
  Interrupted,
  Scheduler,
  type HostWait,
  type Task,
  type TaskGroup,
  type TaskHandle,
} from '#terminal/shell/task.ts';
import { encodeLossless, type Bytes } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { simTime } from '#base/brand.ts';
import type { Serializable } from '#base/serializable.ts';
import { ClientProcesses, type ProcessOptions } from '#sim/shell/client-processes.ts';
import { ClientAdvisor, FILES_FULL } from '#sim/shell/notes/client-advisor.ts';
import { NoteFilter } from '#sim/shell/notes/note-filter.ts';
import type { CommandError } from '#sim/commands/command-schema.ts';
import { PLAY_COMMANDS } from '#sim/commands/play-command.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { withAbsolutePaths } from '#sim/files/process-files.ts';
import { playLine, type ReachabilityOutput } from '#sim/shell/play-line.ts';
import { DEPLOYMENT_TOOLS } from '#terminal/shell/commands/containers.ts';
import { Advisor } from '#sim/shell/server/advice/advisor.ts';
import { ServerJobs } from '#sim/shell/server/server-jobs.ts';
import { sessionFile } from '#sim/shell/session-files.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { FileDates } from '#terminal/shell/file-dates.ts';

/** Maximum number of lines in `history`. */
const HISTORY_MAX = 1000;
/** The exit codes of a program that INT, KILL or TERM has ended. */
const SIGNAL_EXITS: ReadonlySet<number> = new Set([130, 137, 143]);

export interface ShellSessionOptions extends ProcessOptions {
  /** Returns virtual time in µs, or 0 before the first simulator exists. */
  readonly now: () => number;
  readonly env: Readonly<Record<string, string>>;
  /** Names of the programs that clients can start. */
  readonly programs: readonly string[];
  /** Returns the violated properties, for use in conditions. */
  readonly violations?: () => readonly string[];
  /**
   * Returns whether the run started from non-empty disks, so that a script of its commands cannot
   * reproduce it.
   */
  readonly isFromDisks?: () => boolean;
  /** Handles `play possible`. */
  readonly possible?: (file: Bytes) => ReachabilityOutput;
  readonly onNote?: (note: TerminalNote) => void;
  /** Called with the words of a command or subcommand that does not exist, such as `play kil`. */
  readonly onUnknown?: ((command: string, at: SourcePosition) => void) | undefined;
}

/** A running command line. */
export interface RunningLine {
  readonly group: TaskGroup;
  readonly task: TaskHandle;
  readonly stdin: Pipe;
}

/** Options for running a command line. */
export interface RunLineOptions {
  readonly text: string;
  /** Undefined for a terminal, which may send input later through {@link ShellSession.input}. */
  readonly stdin: string | undefined;
  readonly say: (stderr: boolean, data: Bytes) => void;
  /**
   * Runs the line concurrently in a subshell, which isolates its changes to shell state. The value
   * names its first process and the dedicated client that runs that process.
   */
  readonly beside?: string;
  /** Called if the line would have ended a script, through `exit` or `set -e`. */
  readonly onExit?: () => void;
}

/** Well above the PIDs of shell jobs. */
const FIRST_PID = 900_000;

/** Member processes as listed by `ps`. */
const memberProcesses = (core: SimState): readonly MemberProcess[] =>
  core.slots.filter(isRunning).map(({ name, startedAs, config }) => ({
    pid: String(FIRST_PID + startedAs),
    name,
    command: launchArgv(config, config.profile).join(' '),
  }));

/** Mutable; owned by the simulator's driver. */
export class ShellSession {
  /** The inputs that stay open for the user, as opposed to pipes and files. */
  readonly #keyboards = new WeakSet<Pipe>();
  readonly #setting: ShellSessionOptions;
  readonly #scheduler = new Scheduler<JobWait>();
  readonly #shared: SharedShellState<JobWait>;
  readonly #state: ShellState<JobWait>;
  readonly #processes: ClientProcesses;
  readonly #servers: ServerJobs;
  /** Undefined if no user is watching. */
  readonly #notes: NoteFilter | undefined;
  readonly #advisor: ClientAdvisor | undefined;
  /** The keyboards that the user has typed on. */
  readonly #usedKeyboards = new WeakSet<Pipe>();
  readonly #serverAdvisor: Advisor | undefined;
  readonly #history: string[] = [];

  constructor(setting: ShellSessionOptions) {
    this.#setting = setting;
    const { columns, env, interactive, onNote } = setting;
    if (onNote !== undefined) {
      this.#notes = new NoteFilter(onNote);
      this.#advisor = new ClientAdvisor({
        core: () => setting.sim().core,
        isSet: (name) => Boolean(this.variable(name)),
        notes: this.#notes,
        onNote,
      });
      this.#serverAdvisor = new Advisor(setting.sim, this.#notes);
    }
    this.#processes = new ClientProcesses(setting, {
      scheduler: this.#scheduler,
      advisor: this.#advisor,
      isKeyboard: (pipe) => this.#keyboards.has(pipe),
      write: (sink, data) => this.#write(sink, data),
      say: (sink, text) => this.#say(sink, text),
    });
    this.#servers = new ServerJobs(
      setting.sim,
      (sink, data) => this.#write(sink, data),
      (argv, group) => this.#processes.runConcurrently(argv, group),
      this.#serverAdvisor,
    );
    const dates = new FileDates();
    this.#shared = {
      host: {
        now: setting.now,
        epochMillis: () => setting.sim().options.epochMillis,
        profile: () => newestRelease(setting.sim().core),
        compatibility: () => setting.sim().options,
        columns,
        programs: setting.programs,
        run: (command, group) => this.#processes.run(command, group),
        onExternal: setting.onUnknown && ((command, at) => this.#reportUnknown(command, at)),
        file: (request) => dates.over(request, this.#file(request)),
        sleep: (micros) => this.#sleep(micros),
        play: (words, streams) => this.#play(words, streams),
        note: onNote && ((note) => this.#advisor?.relay(note)),
        advisor: this.#serverAdvisor,
        members: () => memberProcesses(setting.sim().core),
        serve: (command, group) => this.#servers.run(command, group),
      },
      scheduler: this.#scheduler,
      jobs: new Jobs(),
      history: this.#history,
      locks: new Map(),
      dates,
      fed: new Map(),
      interactive,
      budget: { at: 0, used: 0 },
    };
    this.#state = createState(this.#shared, this.#scheduler.newGroup('shell'), 'sh', env, []);
  }

  /** Starts a command line. */
  run(input: RunLineOptions): RunningLine {
    const group = this.#scheduler.newGroup(input.beside ?? 'line');
    const stdin = input.stdin === undefined ? new Pipe() : Pipe.of(encodeLossless(input.stdin));
    if (input.stdin === undefined) this.#keyboards.add(stdin);
    const sink = (stderr: boolean): Sink => ({
      type: 'direct',
      write: (data) => input.say(stderr, data),
      terminal: this.#setting.columns > 0,
    });
    const streams: Streams = {
      stdin,
      typed: input.stdin === undefined && this.#setting.interactive,
      stdout: sink(false),
      stderr: sink(true),
    };
    const state = input.beside === undefined ? this.#state : fork(this.#state, group);
    if (input.beside === undefined) {
      this.#state.group = group;
      this.#remember(input.text);
      this.#notes?.startLine();
      this.#advisor?.startLine(input.text, group);
      this.#serverAdvisor?.startLine(fork(state));
    } else this.#processes.reserveName(group, input.beside);
    const task = this.#scheduler.spawn(this.#line(input, state, streams), group);
    this.#scheduler.run();
    return { group, task, stdin };
  }

  #remember(text: string): void {
    if (text.trim() === '' || this.#history.at(-1) === text) return;
    this.#history.push(text);
    if (this.#history.length > HISTORY_MAX) this.#history.shift();
  }

  *#line(
    { text, onExit }: RunLineOptions,
    state: ShellState<JobWait>,
    streams: Streams,
  ): Task<number, JobWait> {
    let code: number;
    try {
      code = yield* runText(text, state, streams, 'sh', onExit);
    } catch (error) {
      const own = error instanceof Interrupted ? error.own : undefined;
      // A program that handles the signal and then fails chooses its own exit code.
      const isHandled = own !== undefined && own !== 0 && !SIGNAL_EXITS.has(own);
      if (!isHandled || !hasCorrection(this.#setting.sim().options, 'signalDelivery')) throw error;
      code = own;
    }
    state.status = code;
    this.#processes.releaseName(state.group);
    if (this.#setting.interactive) yield* announceJobs({ state, streams });
    return code;
  }

  /** Returns the current value of a shell variable. */
  variable(name: string): string | undefined {
    return this.#state.variables.get(name)?.value;
  }

  /** Returns whether a word is a function or an alias. */
  defines(word: string): boolean {
    return this.#state.functions.has(word) || this.#state.aliases.has(word);
  }

  /** Returns whether a word is a command's name, or `$` and the name of a variable that is set. */
  knows(word: string): boolean {
    if (word.startsWith('$')) return this.variable(word.slice(1)) !== undefined;
    const { cwd } = this.#state;
    const { programs, sim } = this.#setting;
    const isIn = (folder: string): boolean =>
      sim().core.files.do({ type: 'list', path: resolvePath(`${folder}/${word}`, cwd) }).type ===
      'names';
    return (
      this.defines(word) ||
      programs.includes(word) ||
      DEPLOYMENT_TOOLS.has(word) ||
      findCommand(word) !== undefined ||
      (/^\w/.test(word) && (this.variable('PATH') ?? '').split(':').some(isIn))
    );
  }

  /** Returns whether a line is waiting for the user to type. */
  readsKeyboard({ stdin }: RunningLine): boolean {
    return this.#processes.isAwaited(stdin);
  }

  /** Returns whether the text that the user types into a line must not be shown. */
  hidesInput({ stdin }: RunningLine): boolean {
    return stdin.isEchoOff || this.#processes.hidesInput(stdin);
  }

  /**
   * Shows notes about commands that are waiting.
   * @param silent The foreground line, unless it has printed something, such as a prompt.
   */
  explainWaits(silent: RunningLine | undefined): void {
    this.#advisor?.explainWaits();
    if (
      silent !== undefined &&
      !this.#usedKeyboards.has(silent.stdin) &&
      this.readsKeyboard(silent)
    )
      this.#advisor?.show({ id: 'reads-keyboard' });
  }

  /** The working directory. */
  get folder(): string {
    return this.#state.cwd;
  }

  /** Returns the pending waits. */
  waits(): readonly HostWait<JobWait>[] {
    return this.#scheduler.waits();
  }

  /** Resolves one of {@link ShellSession.waits}. */
  answer(ticket: number, answer: Serializable): void {
    this.#scheduler.answer(ticket, answer);
    this.#scheduler.run();
  }

  /** Sends typed text to a line's standard input. */
  input(run: RunningLine, text: string, end: boolean): void {
    this.#usedKeyboards.add(run.stdin);
    run.stdin.write(encodeLossless(text));
    if (end) run.stdin.end();
    this.#scheduler.run();
  }

  /** Returns the line or background job that started a running process. */
  groupOf(process: string): TaskGroup | undefined {
    return [...this.#scheduler.groups()].find(({ processes }) => processes.has(process));
  }

  /** Sends a signal to a line or job. A second Ctrl-C kills processes that ignored the first. */
  signal({ group }: Pick<RunningLine, 'group'>, signal: 'INT' | 'TERM' | 'KILL'): void {
    const again = group.interrupted !== undefined;
    this.#scheduler.signal(
      group,
      again ? 'KILL' : signal,
      signal === 'INT' ? 130 : signal === 'TERM' ? 143 : 137,
    );
    if (again)
      for (const process of Array.from(group.processes.keys())) this.#detach(process, group);
    this.#scheduler.run();
  }

  /**
   * Stops waiting for a process that cannot exit, because its client is frozen or time is paused.
   */
  #detach(process: string, group: TaskGroup): void {
    group.processes.delete(process);
    this.#processes.detach(process);
    this.#scheduler.signal(group, 'KILL', 130);
  }

  /** Abandons a line whose simulator is gone. */
  drop(run: RunningLine): void {
    for (const process of Array.from(run.group.processes.keys())) this.#processes.detach(process);
    run.group.processes.clear();
    this.#scheduler.signal(run.group, 'KILL', 130);
  }

  /** Terminates everything running in the session. */
  endAll(): void {
    for (const group of this.#scheduler.groups()) {
      for (const process of group.processes.keys()) this.#processes.detach(process);
      group.processes.clear();
      this.#scheduler.signal(group, 'KILL', 130);
    }
  }

  /** Returns where the running command starts in the foreground line, or 0 if that is unknown. */
  offsetIn(line: string): number {
    const { at, conditions } = this.#state;
    return conditions === 0 && at.source === line ? at.pos : 0;
  }

  /** The command lines of the running background jobs. */
  get jobLines(): readonly string[] {
    return this.#shared.jobs.list().flatMap(({ task, text }) => (task.done ? [] : [text]));
  }

  /** Whether a background job is running. */
  get hasJobs(): boolean {
    return this.#shared.jobs.list().some((job) => !job.task.done);
  }

  /**
   * Receives process output from the simulator's listener.
   * @returns Whether the process belongs to this shell.
   */
  output(process: string, stderr: boolean, data: Bytes): boolean {
    return this.#processes.output(process, stderr, data);
  }

  /** Receives trace output from the simulator's listener, to log members that run in this shell. */
  memberTrace(actor: number, trace: Bytes): void {
    this.#servers.trace(actor, trace);
  }

  simulatorTrace(trace: Bytes): void {
    this.#servers.simulatorTrace(trace);
  }

  #reportUnknown({ argv, env }: Pick<ExternalCommand, 'argv' | 'env'>, at: SourcePosition): void {
    const { sim, programs, onUnknown } = this.#setting;
    const [name = ''] = argv;
    if (!programs.includes(name)) return onUnknown?.(name, at);
    const { core } = sim();
    const words = core.programs[name]?.unknownSubcommand?.({
      argv,
      env,
      profile: newestRelease(core),
    });
    if (words !== undefined) onUnknown?.(`${name} ${words}`, at);
  }

  *#file(request: PlainFileRequest): Task<FileResponse, JobWait> {
    const response = yield* sessionFile(this.#setting.sim(), request);
    if (response.type === 'error' && response.code === 'ENOSPC') this.#advisor?.show(FILES_FULL);
    return response;
  }

  *#sleep(micros: number): Task<void, JobWait> {
    yield { type: 'host', wait: { type: 'time', at: simTime(this.#setting.sim().now + micros) } };
  }

  #say(sink: Sink, text: string): Task<void, JobWait> {
    return this.#write(sink, encodeLossless(text));
  }

  #play(
    words: Parameters<NonNullable<SharedShellState<JobWait>['host']['play']>>[0],
    streams: Streams,
  ): Task<number, JobWait> {
    const say = (stderr: boolean, text: string): Task<void, JobWait> =>
      this.#say(stderr ? streams.stderr : streams.stdout, text);
    const file = (request: PlainFileRequest): Task<FileResponse, JobWait> =>
      sessionFile(this.#setting.sim(), withAbsolutePaths(request, this.folder));
    const read = (path: string): Task<FileResponse, JobWait> => file({ type: 'read', path });
    const { sim, violations, isFromDisks, possible, interactive } = this.#setting;
    const onRefused = (error: CommandError): void =>
      this.#setting.onRefused?.({ ...error, of: 'play' });
    const [head] = words;
    if (head !== undefined && !PLAY_COMMANDS.includes(head.text))
      this.#setting.onUnknown?.(`play ${head.text}`, this.#state.at);
    return playLine(words, {
      sim,
      say,
      read,
      file,
      violations,
      isFromDisks,
      possible,
      interactive,
      waitsForStartup: !interactive,
      note: (note) => this.#advisor?.show(note),
      onRefused,
    });
  }

  #write(sink: Sink, data: Bytes): Task<void, JobWait> {
    return writeTo(sink, data, (path, bytes, append) =>
      this.#shared.host.file({ type: 'write', path, data: bytes, append }),
    );
  }
}
