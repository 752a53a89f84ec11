/**
 * Runs the shell as a simulated program, as started by `lock NAME sh -c '…'`, `watch … -- echo` and
 * `exec-watch`. A running shell cannot be serialized, but it is fully determined by the events it
 * has received. Its stored state is therefore the event list, which is replayed after restoring a
 * checkpoint.
 */

import type { FileResponse } from '#terminal/file-request.ts';
import {
  defineProgram,
  type Program,
  type ProgramEffect,
  type ProgramEvent,
  type ProgramRegistry,
  type ProgramStart,
} from '#terminal/program.ts';
import { TOOLS } from '#terminal/shell/commands/command-table.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import type { ExternalCommand, ShellHost } from '#terminal/shell/host.ts';
import { runText } from '#terminal/shell/interpret.ts';
import { Jobs } from '#terminal/shell/jobs.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { createState } from '#terminal/shell/state.ts';
import { writeTo, type Sink, type Streams } from '#terminal/shell/streams.ts';
import { Scheduler, type Task, type TaskGroup, type TaskHandle } from '#terminal/shell/task.ts';
import { encodeLossless, EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import { FileDates } from '#terminal/shell/file-dates.ts';

/** Maximum number of events over a shell's lifetime. */
const EVENTS_MAX = 20_000;
const GIVEN_UP = 125;

/** A wait that ends when `isReady` returns true. */
interface ProgramWait {
  readonly isReady: () => boolean;
}

/** The serializable state: the start parameters and all events since. */
interface ShellProgramState {
  readonly start: ProgramStart;
  /** Stored only by the first release. */
  readonly programs?: readonly string[];
  /** `[time, event]`. */
  readonly events: readonly (readonly [number, ProgramEvent])[];
}

interface ChildState {
  readonly chunks: { readonly stderr: boolean; readonly data: Bytes }[];
  code: number | undefined;
  failure: string | undefined;
}

/** A running shell. */
class ShellRun {
  readonly #start: ProgramStart;
  readonly #programs: ProgramRegistry;
  readonly #scheduler = new Scheduler<ProgramWait>();
  readonly #group: TaskGroup;
  readonly #task: TaskHandle;
  readonly #stdin = new Pipe();
  readonly #children = new Map<number, ChildState>();
  readonly #files = new Map<number, FileResponse>();
  readonly #timers = new Set<number>();
  #effects: ProgramEffect[] = [];
  #now: number;
  /** The type of each request made so far. Request numbers start at 1. */
  readonly #requestTypes: ProgramEvent['type'][] = [];
  #ended = false;

  constructor({ start, programs: stored }: ShellProgramState, programs: ProgramRegistry) {
    this.#start = start;
    this.#programs = programs;
    this.#now = start.now;
    this.#group = this.#scheduler.newGroup('program');
    const dates = new FileDates();
    const host: ShellHost<ProgramWait> = {
      now: () => this.#now,
      epochMillis: () => start.epochMillis,
      profile: () => start.profile,
      compatibility: () => start,
      columns: start.columns,
      programs: Object.keys(programs),
      run: (command, group) => this.#runChild(command, group),
      file: (request) => dates.over(request, this.#file(request)),
      sleep: (micros) => this.#sleep(micros),
      play: undefined,
      isTraced: true,
      serve: undefined,
    };
    const shared = {
      host,
      scheduler: this.#scheduler,
      jobs: new Jobs(),
      history: [],
      locks: new Map(),
      dates,
      fed: new Map(),
      interactive: false,
      isOfFirstRelease: stored !== undefined,
      budget: { at: 0, used: 0 },
    };
    const sink = (type: 'stdout' | 'stderr'): Sink => ({
      type: 'direct',
      terminal: false,
      write: (data) => void this.#effects.push({ type, data }),
    });
    const streams: Streams = {
      stdin: this.#stdin,
      typed: false,
      stdout: sink('stdout'),
      stderr: sink('stderr'),
    };
    const [name = 'sh'] = start.argv;
    const state = createState(shared, this.#group, name, start.env, []);
    this.#task = this.#scheduler.spawn(
      runText(quoteWords(start.argv), state, streams, name),
      this.#group,
    );
    this.#scheduler.run();
  }

  /** Returns the effects produced since the last call. */
  take(): readonly ProgramEffect[] {
    if (this.#task.done && !this.#ended) {
      this.#ended = true;
      this.#effects.push({ type: 'exit', code: this.#task.code });
    }
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  /**
   * Returns false for a response to a request that this shell never made, which means a different
   * version made it.
   */
  expects(event: ProgramEvent): boolean {
    const number =
      'timer' in event
        ? event.timer
        : 'file' in event
          ? event.file
          : 'child' in event
            ? event.child
            : undefined;
    return number === undefined || this.#requestTypes[number - 1] === event.type;
  }

  handle(event: ProgramEvent, now: number): void {
    this.#now = now;
    switch (event.type) {
      case 'stdin':
        this.#stdin.write(event.data);
        break;
      case 'stdin-end':
        this.#stdin.end();
        break;
      case 'signal':
        this.#scheduler.signal(this.#group, event.signal, event.signal === 'INT' ? 130 : 143);
        break;
      case 'timer':
        this.#timers.delete(event.timer);
        break;
      case 'file':
        this.#files.set(event.file, event.answer);
        break;
      case 'child':
        this.#onChild(event.child, event.event);
        break;
      case 'call':
        break;
    }
    this.#proceed();
  }

  #onChild(
    number: number,
    event: Extract<ProgramEvent, { readonly type: 'child' }>['event'],
  ): void {
    const child = this.#children.get(number);
    if (child === undefined) return;
    if (event.type === 'output') child.chunks.push({ stderr: event.stderr, data: event.data });
    else if (event.type === 'exit') child.code = event.code;
    else child.failure = event.message;
  }

  #proceed(): void {
    this.#scheduler.run();
    for (let isOver = false; !isOver;) {
      isOver = true;
      for (const { ticket, wait } of this.#scheduler.waits()) {
        if (!wait.isReady()) continue;
        this.#scheduler.answer(ticket, true);
        isOver = false;
      }
      this.#scheduler.run();
    }
  }

  *#sleep(micros: number): Task<void, ProgramWait> {
    const timer = this.#requestTypes.push('timer');
    this.#timers.add(timer);
    this.#effects.push({ type: 'timer', timer, afterMicros: Math.max(1, micros) });
    yield { type: 'host', wait: { isReady: () => !this.#timers.has(timer) } };
  }

  *#file(request: Parameters<ShellHost<ProgramWait>['file']>[0]): Task<FileResponse, ProgramWait> {
    const file = this.#requestTypes.push('file');
    this.#effects.push({ type: 'file', file, request });
    yield { type: 'host', wait: { isReady: () => this.#files.has(file) } };
    const answer = this.#files.get(file);
    this.#files.delete(file);
    return answer ?? { type: 'done' };
  }

  *#runChild(command: ExternalCommand, group: TaskGroup): Task<number, ProgramWait> {
    const { streams, argv, env } = command;
    yield { type: 'idle' };
    const reads = this.#readsInput(argv, env);
    const input = reads ? streams.stdin.take() : EMPTY_BYTES;
    const whole = !reads || streams.stdin.isAtEnd;
    if (!whole) streams.stdin.unread(input);
    const number = this.#requestTypes.push('child');
    const child: ChildState = { chunks: [], code: undefined, failure: undefined };
    this.#children.set(number, child);
    const inherits = streams.stdout.type === 'direct' && streams.stderr.type === 'direct';
    this.#effects.push({
      type: 'spawn',
      child: number,
      argv,
      env,
      output: inherits ? 'inherit' : 'piped',
      input: whole ? input : undefined,
    });
    group.processes.set(
      `child ${number}`,
      (signal) => void this.#effects.push({ type: 'child-signal', child: number, signal }),
    );
    const feeder = whole
      ? undefined
      : this.#scheduler.spawn(this.#feed(number, streams.stdin), group);
    try {
      return yield* this.#follow(child, argv[0] ?? '', streams);
    } finally {
      group.processes.delete(`child ${number}`);
      this.#children.delete(number);
      if (feeder !== undefined) this.#scheduler.cancel(feeder);
      if (group.interrupted !== undefined) this.#scheduler.signal(group, 'INT', group.interrupted);
    }
  }

  /**
   * Returns whether a program reads stdin. If not, the input is left for the next reader. v2 API
   * commands count as readers because they contact the cluster first.
   */
  #readsInput(argv: readonly string[], env: Readonly<Record<string, string>>): boolean {
    if (env['ETCDCTL_API'] === '2') return true;
    const program = this.#programs[argv[0] ?? ''];
    return (
      program?.reads?.(program.start({ ...this.#start, argv, env, columns: 0 }).state) ?? false
    );
  }

  *#follow(child: ChildState, name: string, streams: Streams): Task<number, ProgramWait> {
    const isReady = (): boolean =>
      child.chunks.length > 0 || child.code !== undefined || child.failure !== undefined;
    const write = (sink: Sink, data: Bytes): Task<void, ProgramWait> =>
      writeTo(sink, data, (path, bytes, append) =>
        this.#file({ type: 'write', path, data: bytes, append }),
      );
    for (;;) {
      if (!isReady()) yield { type: 'host', wait: { isReady } };
      for (let chunk = child.chunks.shift(); chunk !== undefined; chunk = child.chunks.shift())
        yield* write(chunk.stderr ? streams.stderr : streams.stdout, chunk.data);
      if (child.failure !== undefined) {
        yield* write(streams.stderr, encodeLossless(`${name}: ${child.failure}\n`));
        return 126;
      }
      if (child.code !== undefined) return child.code;
    }
  }

  *#feed(child: number, pipe: Pipe): Task<number, ProgramWait> {
    for (;;) {
      if (!pipe.isReadable) yield { type: 'readable', pipe };
      const data = pipe.take();
      const end = pipe.isAtEnd;
      this.#effects.push({
        type: 'child-input',
        child,
        data: data.length === 0 ? EMPTY_BYTES : data,
        end,
      });
      if (end) return 0;
    }
  }
}

/** Cache of running shells by stored state, which avoids replaying them. */
const LIVE = new WeakMap<object, ShellRun>();

/** @param programs The programs that the shell can start. */
export function shellProgram(programs: ProgramRegistry): Program {
  return defineProgram<ShellProgramState>({
    start(start) {
      const state: ShellProgramState = { start, events: [] };
      const run = new ShellRun(state, programs);
      LIVE.set(state, run);
      return { state, effects: run.take() };
    },
    step(old, event, now) {
      if (old.events.length >= EVENTS_MAX)
        return { state: old, effects: abortEffects('has run for too long') };
      const run = LIVE.get(old) ?? replay(old, programs);
      LIVE.delete(old);
      if (run?.expects(event) !== true)
        return {
          state: old,
          effects: abortEffects('was begun by another version of the playground: start it again'),
        };
      run.handle(event, now);
      const state: ShellProgramState = { ...old, events: [...old.events, [now, event]] };
      LIVE.set(state, run);
      return { state, effects: run.take() };
    },
  });
}

const abortEffects = (why: string): readonly ProgramEffect[] => [
  { type: 'stderr', data: utf8(`sh: this script ${why}\n`) },
  { type: 'exit', code: GIVEN_UP },
];

/** Rebuilds a shell from its events. Returns undefined if they do not match its requests. */
function replay(state: ShellProgramState, programs: ProgramRegistry): ShellRun | undefined {
  const run = new ShellRun(state, programs);
  run.take();
  for (const [at, event] of state.events) {
    if (!run.expects(event)) return undefined;
    run.handle(event, at);
    run.take();
  }
  return run;
}

/** Shell commands that can also be started as programs. */
export const SHELL_PROGRAM_NAMES: readonly string[] = [
  ...Object.keys(TOOLS),
  'true',
  'false',
  'test',
  '[',
  'pwd',
];
