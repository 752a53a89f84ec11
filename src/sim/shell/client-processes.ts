/** Runs a shell's programs as simulated processes, and connects them to its streams. */

import type { ExternalCommand } from '#terminal/shell/host.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { pipeStage } from '#terminal/shell/pipeline.ts';
import { BROKEN_PIPE, readAll, type Sink, type Streams } from '#terminal/shell/streams.ts';
import { sharesSignals } from '#sim/clients/child-process.ts';
import {
  Interrupted,
  type Scheduler,
  type Task,
  type TaskGroup,
  type TaskHandle,
} from '#terminal/shell/task.ts';
import { encodeLossless, EMPTY_BYTES, decodeLossless, type Bytes } from '#base/bytes.ts';
import { withoutHostBrackets } from '#sim/shell/bracketed-endpoints.ts';
import type { ClientAdvisor } from '#sim/shell/notes/client-advisor.ts';
import { withMemberEndpoint } from '#sim/shell/member-prefix.ts';
import type { CommandError } from '#sim/commands/command-schema.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { hidesInput, readsStdinFirst, readsInput } from '#sim/shell/standard-input.ts';
import { processExists } from '#sim/simulator/apply-command.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

const NOT_STARTED = 126;

export interface ProcessOptions {
  /** Returns the current simulator. Needed by everything except `play new`. */
  readonly sim: () => Simulator;
  /** The client that runs the session's processes. */
  readonly client: string;
  /** Proposes a new name for the next process. Names that are in use are skipped. */
  readonly nextProcess: () => string;
  /** Terminal width, or 0 without a terminal. */
  readonly columns: number;
  /** Whether a user is typing. If so, job status is announced. */
  readonly interactive: boolean;
  /** Called when the simulator refuses to start a program or to apply a `play` command. */
  readonly onRefused?: (refusal: Refusal) => void;
}

export interface Refusal extends Omit<CommandError, 'type'> {
  readonly of: 'program' | 'play';
}

/** A process started by this shell, with its unconsumed output. */
interface AttachedProcess {
  readonly streams: Streams;
  readonly chunks: { readonly stderr: boolean; readonly data: Bytes }[];
  /** Receives output that can bypass the shell. */
  readonly direct: ((stderr: boolean, data: Bytes) => void) | undefined;
  /** Why the simulator did not start the process after all. */
  refusal?: string;
}

/** The parts of a session that its processes use. */
interface OwningShell {
  readonly scheduler: Scheduler<JobWait>;
  readonly advisor: ClientAdvisor | undefined;
  readonly isKeyboard: (pipe: Pipe) => boolean;
  readonly write: (sink: Sink, data: Bytes) => Task<void, JobWait>;
  /** Writes one of the playground's own messages. */
  readonly say: (sink: Sink, text: string) => Task<void, JobWait>;
}

/** Mutable; owned by a shell session. */
export class ClientProcesses {
  readonly #setting: ProcessOptions;
  readonly #shell: OwningShell;
  /** The process that each feeding task passes its input to. */
  readonly #fed = new WeakMap<TaskHandle, string>();
  readonly #attached = new Map<string, AttachedProcess>();
  /** Name of each line's first process, which is also the name of its client. */
  readonly #names = new Map<TaskGroup, string>();

  constructor(setting: ProcessOptions, shell: OwningShell) {
    this.#setting = setting;
    this.#shell = shell;
  }

  /** Names a line's first process and its client. */
  reserveName(group: TaskGroup, name: string): void {
    this.#names.set(group, name);
  }

  releaseName(group: TaskGroup): void {
    this.#names.delete(group);
  }

  /** Stops receiving a process's output. */
  detach(process: string): void {
    this.#attached.delete(process);
  }

  /** Receives output, and returns whether the process is attached. */
  output(process: string, stderr: boolean, data: Bytes): boolean {
    const attached = this.#attached.get(process);
    if (attached === undefined) return false;
    this.#shell.advisor?.output(process, data);
    if (attached.direct === undefined) attached.chunks.push({ stderr, data });
    else attached.direct(stderr, data);
    return true;
  }

  /** Returns whether a built-in command or a process is waiting for this input. */
  isAwaited(stdin: Pipe): boolean {
    return this.#shell.scheduler.readersOf(stdin).some((task) => {
      const process = this.#fed.get(task);
      return process === undefined || readsInput(this.#setting.sim().core, process);
    });
  }

  /** Returns whether a process is waiting for a password from this input. */
  hidesInput(stdin: Pipe): boolean {
    for (const [process, { streams }] of this.#attached)
      if (streams.stdin === stdin && hidesInput(this.#setting.sim().core, process)) return true;
    return false;
  }

  /** Starts a program without input, and returns the pipe with its output. */
  runConcurrently(argv: readonly string[], group: TaskGroup): Pipe {
    const pipe = new Pipe();
    const sink = { type: 'pipe', pipe } as const;
    const streams: Streams = {
      stdin: Pipe.of(EMPTY_BYTES),
      typed: false,
      stdout: sink,
      stderr: sink,
    };
    this.#shell.scheduler.spawn(
      pipeStage(this.run({ argv, env: {}, streams, node: undefined }, group), undefined, pipe),
      group,
    );
    return pipe;
  }

  #unusedProcessName(): string {
    for (;;) {
      const name = this.#setting.nextProcess();
      if (!this.#setting.sim().isProcessNameTaken(name)) return name;
    }
  }

  *#notStarted(error: Omit<Refusal, 'of'>, stderr: Sink): Task<number, JobWait> {
    this.#setting.onRefused?.({ ...error, of: 'program' });
    yield* this.#shell.write(stderr, encodeLossless(`${error.message}\n`));
    return NOT_STARTED;
  }

  *#withPipedInput(command: ExternalCommand): Task<ExternalCommand, JobWait> {
    const [name = '', ...args] = command.argv;
    const { stdin } = command.streams;
    const option = this.#setting.sim().core.programs[name]?.pipedInputOption?.(args);
    if (option === undefined || this.#shell.isKeyboard(stdin)) return command;
    const text = decodeLossless(yield* readAll(stdin));
    return text === '' ? command : { ...command, argv: [name, `${option}=${text}`, ...args] };
  }

  /** Runs a program to completion and returns its exit code. */
  *run(given: ExternalCommand, group: TaskGroup): Task<number, JobWait> {
    const { sim, client, interactive } = this.#setting;
    const command = interactive
      ? withoutHostBrackets(sim().core, given, (note) => this.#shell.advisor?.show(note, group))
      : given;
    const { streams } = command;
    const argv = withMemberEndpoint(sim(), yield* this.#withPipedInput(command));
    if (typeof argv === 'string') {
      yield* this.#shell.say(streams.stderr, `${argv}\n`);
      return 1;
    }
    yield { type: 'idle' }; // Let earlier pipeline stages write all the output they have ready.
    const name = this.#names.get(group);
    if (name !== undefined && sim().isProcessNameTaken(name)) {
      this.#names.delete(group);
      return yield* this.#notStarted({ message: processExists(name) }, streams.stderr);
    }
    const process = name ?? this.#unusedProcessName();
    this.#names.delete(group);
    const { stdout, stderr } = streams;
    const isDirect = stdout.type === 'direct' && stderr.type === 'direct';
    const direct = (isError: boolean, data: Bytes): void => {
      if (stdout.type === 'direct' && stderr.type === 'direct')
        (isError ? stderr : stdout).write(data);
    };
    const attached: AttachedProcess = {
      streams,
      chunks: [],
      direct: isDirect ? direct : undefined,
    };
    const columns = stdout.type === 'direct' && stdout.terminal ? this.#setting.columns : 0;
    const env = command.node === undefined ? command.env : withoutEndpoints(command.env);
    // Unread input is left for the next reader, as in `while read k; do etcdctl put $k v; done`.
    const input = streams.typed ? EMPTY_BYTES : streams.stdin.take();
    const whole =
      streams.stdin.isAtEnd &&
      (input.length === 0 || readsStdinFirst(sim().core, { argv, env, columns }));
    const stdin = whole ? decodeLossless(input) : undefined;
    const started = sim().submit(
      { type: 'start', process, client: name ?? client, argv, env, stdin, columns },
      (message) => void (attached.refusal = message),
    );
    if (started.type === 'error') return yield* this.#notStarted(started, stderr);
    this.#attached.set(process, attached);
    const isRedirected = !streams.typed || !isDirect || columns === 0;
    this.#shell.advisor?.started(process, { argv, env }, group, isRedirected);
    group.processes.set(process, (signal, isAlone) => {
      // The field is part of the trace, so it is set only where it makes a difference.
      const alone = isAlone === true && signal !== 'KILL' && sharesSignals(sim().core, process);
      sim().submit({ type: 'signal', process, signal, ...(alone && { alone }) });
    });
    if (!whole) streams.stdin.unread(input);
    const feeder = whole
      ? undefined
      : this.#shell.scheduler.spawn(this.#feed(process, streams), group);
    if (feeder !== undefined) this.#fed.set(feeder, process);
    let code: number | undefined;
    let explanation: Task<void, JobWait> | undefined;
    try {
      code = yield* this.#follow(process, streams);
    } finally {
      explanation = this.#shell.advisor?.ended(process, code);
      group.processes.delete(process);
      this.#attached.delete(process);
      if (feeder !== undefined) this.#shell.scheduler.cancel(feeder);
      if (group.interrupted !== undefined)
        this.#shell.scheduler.signal(group, 'INT', group.interrupted);
    }
    if (explanation !== undefined) yield* explanation;
    return code;
  }

  /** Forwards a process's output until it exits. */
  *#follow(process: string, streams: Streams): Task<number, JobWait> {
    const { sim } = this.#setting;
    const attached = this.#attached.get(process);
    let hasSaid = false;
    /** The next write would hit a broken pipe, so don't wait for a process that may run forever. */
    const isUnheard = (): boolean =>
      hasSaid && streams.stdout.type === 'pipe' && streams.stdout.pipe.isBroken;
    const isReady = (): boolean =>
      (attached?.chunks.length ?? 0) > 0 ||
      attached?.refusal !== undefined ||
      isUnheard() ||
      sim().core.exits.has(process);
    for (;;) {
      if (!isReady()) yield { type: 'host', wait: { type: 'process', process, isReady } };
      if (attached?.refusal !== undefined)
        return yield* this.#notStarted({ message: attached.refusal }, streams.stderr);
      if (isUnheard() && !sim().core.exits.has(process)) {
        sim().submit({ type: 'signal', process, signal: 'KILL' });
        throw new Interrupted(BROKEN_PIPE);
      }
      for (
        let chunk = attached?.chunks.shift();
        chunk !== undefined;
        chunk = attached?.chunks.shift()
      )
        yield* this.#forwardOutput(
          process,
          chunk.stderr ? streams.stderr : streams.stdout,
          chunk.data,
        );
      hasSaid = true;
      const end = sim().core.exits.get(process);
      if (end !== undefined && (attached?.chunks.length ?? 0) === 0) return end.code;
    }
  }

  /** Forwards output, and kills the process if its reader is gone. */
  *#forwardOutput(process: string, sink: Sink, data: Bytes): Task<void, JobWait> {
    try {
      yield* this.#shell.write(sink, data);
    } catch (error) {
      if (error instanceof Interrupted)
        this.#setting.sim().submit({ type: 'signal', process, signal: 'KILL' });
      throw error;
    }
  }

  /**
   * Feeds piped input to a process once it reads: all available data, or one line of typed input.
   * The rest is left for the next reader.
   */
  *#feed(process: string, { stdin: pipe, typed }: Streams): Task<number, JobWait> {
    const { sim } = this.#setting;
    const isReady = (): boolean => sim().core.exits.has(process) || readsInput(sim().core, process);
    for (;;) {
      if (!pipe.isReadable) yield { type: 'readable', pipe };
      if (!isReady()) yield { type: 'host', wait: { type: 'process', process, isReady } };
      if (sim().core.exits.has(process)) return 0;
      const data = typed ? pipe.takeLine() : pipe.take();
      const end = pipe.isAtEnd;
      const result = sim().submit({ type: 'stdin', process, data: decodeLossless(data), end });
      if (result.type === 'error' || end) return 0;
      yield { type: 'host', wait: { type: 'applied' } };
    }
  }
}

/** Removes endpoint variables. `at NODE:` overrides them, and etcdctl rejects having both. */
const withoutEndpoints = (
  env: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(env).filter(
      ([name]) => name !== 'ETCDCTL_ENDPOINTS' && name !== 'ETCDCTL_ENDPOINT',
    ),
  );
