/** One terminal. It runs one foreground command at a time, and queues typed and pasted input. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { excerptNote, type NoteId, type TerminalNote } from '#base/notes/terminal-note.ts';
import type { Process } from '#sim/state/client.ts';
import { memberAt } from '#sim/state/endpoint.ts';
import type { loadGuardedScenario } from '#runtime/memory/load-guarded-scenario.ts';
import type { hidesInput, readsInput } from '#sim/shell/standard-input.ts';
import type { RunningLine, ShellSessionOptions, ShellSession } from '#sim/shell/session.ts';
import type { TerminalEvent } from '#protocol/controller.ts';
import { InputQueue, type QueuedInput } from '#runtime/terminal/input-queue.ts';
import type { hasRemainingCommands } from '#runtime/terminal/remaining-commands.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { HOME } from '#terminal/file-request.ts';
import type { Paste, readPaste } from '#terminal/paste/read-paste.ts';

/** etcdctl's default endpoint. */
const DEFAULT_ENDPOINT = '127.0.0.1:2379';
/** Virtual µs after which a note explains why pasted commands have not started. */
const PATIENCE = 2_000_000;
/** Each of these explains why the terminal is busy right now, so a paste may repeat it. */
const WAITING_NOTES = new Set<NoteId>(['reads-keyboard', 'still-waiting', 'waits-for-leader']);
/** Rows of output after which a note may have scrolled out of view. */
const ROWS_IN_VIEW = 5;
export const COLUMNS = 100;
/** Replaces a line that may be a password in a note. */
const MASK = '********';
const INTERRUPTED = 130;
/** Maximum output shown per command line. Further output is dropped. */
const OUTPUT_MAX = 4 * 1024 * 1024;

/**
 * The shell implementation (`runtime/terminal/shell.ts`). It is larger than the cluster code, so it
 * is loaded only when the user types.
 */
export interface Shell {
  readonly open: (setting: Omit<ShellSessionOptions, 'possible'>) => ShellSession;
  /** Returns whether the text is a complete command, with no open quote or unfinished loop. */
  readonly isWhole: (text: string) => boolean;
  readonly loadScenario: typeof loadGuardedScenario;
  readonly readsInput: typeof readsInput;
  readonly hidesInput: typeof hidesInput;
  readonly readPaste: typeof readPaste;
  readonly hasRemainingCommands: typeof hasRemainingCommands;
  readonly keepsRunning: (process: Process) => boolean;
}

interface Foreground {
  readonly run: RunningLine | undefined;
  /** A process that survived a reload or time travel without its shell. */
  readonly adopted: string | undefined;
  readonly text: string;
  /** Pasted lines that the command has yet to read. */
  input: string[];
  /** Whether `input` was pasted at a password prompt. */
  isInputHidden?: boolean;
  /** When to point out that pasted commands are waiting, in virtual µs. */
  remindAt: number;
}

interface TerminalHost {
  readonly sim: () => Simulator;
  readonly shell: () => Shell;
  readonly emit: (event: TerminalEvent) => void;
  readonly onLine: () => void;
}

export class Terminal {
  readonly name: string;
  readonly session: ShellSession;
  readonly queue = new InputQueue();
  /** Step count at which each wait started, by ticket. */
  readonly since = new Map<number, number>();
  foreground: Foreground | undefined;
  /** Whether it has requested a new run, which gets its further input. */
  isLeaving = false;
  readonly #host: TerminalHost;
  /** Lines of an incomplete command, such as an open quote or an unfinished loop. */
  #partial = '';
  /** The last prompt sent to the UI. */
  #prompt = '';
  /** Amount of output from the current line, and whether it has been truncated. */
  #printed = 0;
  #isCut = false;
  /** The notes shown since the last paste or typed line. */
  readonly #shownNotes = new Set<string>();
  /** The processes that have no shell. Each takes the foreground in turn. */
  readonly #orphans = new Map<string, Process>();
  /** The last adopted command that the page knows about. */
  #announced: Foreground | undefined;
  /** Whether the page has been told to hide typed text. */
  #isEchoOff = false;
  /** The current paste's note about skipped options, and the rows printed below it. */
  #skipped: { readonly note: TerminalNote; rows: number } | undefined;

  constructor(name: string, host: TerminalHost, options: ShellSessionOptions) {
    this.name = name;
    this.#host = host;
    this.session = host.shell().open({ ...options, onNote: (note) => this.#note(note) });
  }

  /** Returns the meaning that pasted text has at this moment, without acting on it. */
  readPaste(text: string): Paste {
    // A password is never corrected, as the input of `etcdctl txn` would be.
    const reader = this.#hidesInput() ? '' : this.foreground?.text;
    return this.#host.shell().readPaste(text, {
      isKnown: (word) => this.session.knows(word),
      isDefined: (word) => this.session.defines(word),
      reader: this.#readsKeyboard() ? reader : undefined,
      unfinished: this.#partial || undefined,
    });
  }

  explainWaits(): void {
    this.session.explainWaits(this.#printed === 0 ? this.foreground?.run : undefined);
  }

  adopt(process: Process): void {
    this.#orphans.set(process.name, process);
    this.#postponeAdopted();
    this.#attachOrphan();
  }

  hasAdopted(process: string): boolean {
    return this.#orphans.has(process);
  }

  /** Reports an adopted command to the page, once. */
  announceAdopted(): void {
    const { foreground } = this;
    if (foreground?.adopted === undefined || foreground === this.#announced) return;
    this.#announced = foreground;
    const process = this.#orphans.get(foreground.adopted);
    const isLasting =
      (process !== undefined && this.#host.shell().keepsRunning(process)) || this.#readsKeyboard();
    const note = excerptNote('still-running', [foreground.text]);
    this.#host.emit({ type: 'running', terminal: this.name, ...(isLasting && { note }) });
  }

  /** Reports to the page when a password prompt starts or ends. */
  announceEcho(): void {
    const isOff = this.#hidesInput();
    if (isOff !== this.#isEchoOff) this.#host.emit({ type: 'echo', terminal: this.name, isOff });
    this.#isEchoOff = isOff;
  }

  /** Queues input, and returns whether the terminal was ready for it. */
  submit(inputs: readonly QueuedInput[]): boolean {
    this.#postponeAdopted();
    const isIdle = this.foreground === undefined && !this.isLeaving;
    for (const input of inputs) this.queue.add(input);
    this.settle();
    return isIdle;
  }

  /** Frees the terminal while the page still shows a prompt, so that a line typed there runs. */
  #postponeAdopted(): void {
    if (this.foreground?.adopted !== undefined && this.foreground !== this.#announced)
      this.foreground = undefined;
  }

  #attachOrphan(): void {
    if (this.foreground !== undefined || this.#partial !== '') return;
    for (const [adopted, { argv }] of this.#orphans)
      if (this.#host.sim().core.exits.has(adopted)) this.#orphans.delete(adopted);
      else
        this.foreground = { run: undefined, adopted, text: argv.join(' '), input: [], remindAt: 0 };
  }

  noteEndedScript(): void {
    const { foreground, session, queue } = this;
    const shell = this.#host.shell();
    if (
      queue.hasPasted ||
      session.jobLines.some((line) => shell.hasRemainingCommands(line, 0)) ||
      (foreground?.run !== undefined &&
        shell.hasRemainingCommands(foreground.text, session.offsetIn(foreground.text)))
    )
      this.#note({ id: 'script-ended' });
  }

  endAll(): void {
    this.#orphans.clear();
    this.queue.clear();
    this.session.endAll();
    if (this.foreground !== undefined || this.#partial !== '') this.#end(INTERRUPTED, true);
  }

  interrupt(): void {
    const { run, adopted } = this.foreground ?? {};
    this.#dropPasted();
    this.queue.clear();
    this.foreground?.input.splice(0);
    if (this.#partial !== '') {
      this.#partial = '';
      this.#end(INTERRUPTED);
    }
    if (adopted !== undefined)
      this.#host.sim().submit({ type: 'signal', process: adopted, signal: 'INT' });
    if (run === undefined) return;
    this.session.signal(run, 'INT');
    this.settle();
  }

  /** Interrupts the line or job whose only program this is, and returns whether there is one. */
  interruptJobOf(process: string): boolean {
    const group = this.session.groupOf(process);
    if (group?.processes.size !== 1) return false;
    if (group === this.foreground?.run?.group) this.interrupt();
    else {
      this.session.signal({ group }, 'INT');
      this.settle();
    }
    return true;
  }

  /** Handles text that is typed while a command runs. */
  input(text: string, end: boolean): void {
    const { run, adopted, input = [] } = this.foreground ?? {};
    // After Ctrl-D, further input goes to the shell. Nothing overtakes an earlier paste.
    if (
      run?.stdin.isEnded === true ||
      (adopted !== undefined && !this.#readsKeyboard()) ||
      (this.queue.hasUnreadPaste && !end)
    )
      for (const line of linesOf(text)) this.queue.add({ type: 'typed', text: line });
    else {
      if (input.length > 0) this.#type(input.splice(0).join('\n'));
      if (run?.stdin.isReadable === false) this.queue.holdPlace();
      this.#write(text, end);
    }
    this.settle();
  }

  /** Hands queued input to the shell or the foreground command, for as long as either takes it. */
  settle(): void {
    for (let isTaken = true; isTaken;) {
      this.#reap();
      if (this.isLeaving) return;
      const { foreground } = this;
      isTaken = foreground === undefined ? this.#startNext() : this.#feed(foreground);
    }
    this.#attachOrphan();
  }

  /** Shows the prompt if the foreground command has exited. */
  #reap(): void {
    const { run, adopted, input = [], isInputHidden = false } = this.foreground ?? {};
    const adoptedEnd = adopted === undefined ? undefined : this.#host.sim().core.exits.get(adopted);
    const code = run?.task.done === true ? run.task.code : adoptedEnd?.code;
    if (code === undefined) return;
    const unread = input
      .filter((line) => line.trim() !== '')
      .map((line) => (isInputHidden ? MASK : line));
    if (unread.length > 0) this.#note(excerptNote('paste-dropped', unread));
    this.#repeatSkipped();
    this.#end(code);
    // Unread type-ahead goes to the shell.
    if (run !== undefined && run.group.interrupted === undefined)
      this.queue.unread(linesOf(fromUtf8(run.stdin.take())));
  }

  /** Repeats the note about skipped options if the paste's output has pushed it out of view. */
  #repeatSkipped(): void {
    if (this.#skipped === undefined) return;
    const { note } = this.#skipped;
    const rows = ++this.#skipped.rows;
    if (this.queue.hasCommands) return;
    this.#skipped = undefined;
    if (rows > ROWS_IN_VIEW) this.#host.emit({ type: 'note', terminal: this.name, note });
  }

  #startNext(): boolean {
    const next = this.queue.takeForShell();
    if (next === undefined) return false;
    if (next.type === 'command')
      this.#host.emit({ type: 'entered', terminal: this.name, text: next.text });
    if (next.type === 'typed') this.#shownNotes.clear();
    if (next.type === 'paste') this.#unpack(next.text);
    else this.#start(next.text, next.type === 'command' ? next.input : []);
    return true;
  }

  /** Starts a line, unless it is incomplete. */
  #start(line: string, input: readonly string[]): void {
    const text = this.#partial === '' ? line : `${this.#partial}\n${line}`;
    if (this.#partial !== '')
      this.#host.emit({ type: 'joined', terminal: this.name, start: this.#partial, line });
    if (!this.#host.shell().isWhole(text)) {
      this.#partial = text;
      this.#host.emit({ type: 'more', terminal: this.name });
      return;
    }
    this.#partial = '';
    this.#printed = 0;
    this.#isCut = false;
    this.#host.onLine();
    const emitOutput = (stderr: boolean, data: Bytes): void => this.#print(stderr, data);
    const onExit = (): void => this.#dropPasted();
    const run = this.session.run({ text, stdin: undefined, say: emitOutput, onExit });
    const remindAt = this.#host.sim().now + PATIENCE;
    this.foreground = { run, adopted: undefined, text, input: [...input], remindAt };
    // The page may have shown a prompt since this line was typed.
    if (!run.task.done) this.#host.emit({ type: 'running', terminal: this.name });
  }

  /** Passes the next pasted line to the foreground command, and returns whether there was one. */
  #feed(foreground: Foreground): boolean {
    const { queue } = this;
    if (foreground.input.length === 0 && !queue.hasPasted) return false;
    if (this.#readsKeyboard()) {
      const line = foreground.input.shift();
      const pasted = line === undefined ? queue.takePaste() : undefined;
      if (line !== undefined) this.#type(line);
      if (pasted !== undefined) this.#unpack(pasted);
      // The command is waiting for the user, who needs no other terminal.
      if (foreground.remindAt < Infinity) foreground.remindAt = this.#host.sim().now + PATIENCE;
      return (line ?? pasted) !== undefined;
    }
    if (this.#host.sim().now < foreground.remindAt || !queue.hasPasted) return false;
    // A sleep is expected to take its time.
    if (/^\s*(?:sleep|play)\s/.test(foreground.text)) return false;
    foreground.remindAt = Infinity;
    this.#note(
      excerptNote(
        'paste-waits',
        queue.all.map(({ text }) => text),
      ),
    );
    return false;
  }

  #unpack(text: string): void {
    const { queue, foreground } = this;
    const { draft, input, commands, notes } = this.readPaste(text);
    this.#shownNotes.clear();
    for (const note of notes) this.#note(note);
    const skipped = notes.find(({ id }) => id === 'skipped-options');
    if (skipped !== undefined && commands.length > 0) this.#skipped = { note: skipped, rows: 0 };
    if (draft !== undefined) this.#note(excerptNote('paste-dropped', [draft]));
    if (foreground !== undefined) {
      foreground.input = [...input];
      foreground.isInputHidden = this.#hidesInput();
    }
    queue.addCommands(commands);
  }

  /** Types pasted text into the foreground command. */
  #type(text: string): void {
    if (!this.#hidesInput()) this.#host.emit({ type: 'entered', terminal: this.name, text });
    this.#write(`${text}\n`, false);
  }

  #write(text: string, end: boolean): void {
    const { session, foreground } = this;
    const { run, adopted } = foreground ?? {};
    if (run !== undefined) session.input(run, text, end);
    else if (adopted !== undefined) {
      const result = this.#host.sim().submit({ type: 'stdin', process: adopted, data: text, end });
      if (result.type === 'error') this.#emitOutput(true, `${result.message}\n`);
    }
  }

  #readsKeyboard(): boolean {
    const { session, foreground } = this;
    const { run, adopted } = foreground ?? {};
    if (run !== undefined) return session.readsKeyboard(run);
    return adopted !== undefined && this.#host.shell().readsInput(this.#host.sim().core, adopted);
  }

  #hidesInput(): boolean {
    const { run, adopted } = this.foreground ?? {};
    if (run !== undefined) return this.session.hidesInput(run);
    return adopted !== undefined && this.#host.shell().hidesInput(this.#host.sim().core, adopted);
  }

  #dropPasted(): void {
    const { queue } = this;
    const dropped = queue.dropCommands();
    if (dropped.length > 0) this.#note(excerptNote('paste-dropped', dropped));
  }

  #end(code: number, isAbandoned = false): void {
    this.foreground = undefined;
    this.announceEcho();
    this.#host.emit({
      type: 'exit',
      terminal: this.name,
      code,
      ...(isAbandoned && { isAbandoned }),
    });
    const prompt = promptOf(this.session, this.#host.sim());
    // The next run has its own prompt.
    if (this.isLeaving || prompt === this.#prompt) return;
    this.#prompt = prompt;
    this.#host.emit({ type: 'prompt', terminal: this.name, text: prompt });
  }

  /** Prints a command's output, up to the limit. */
  #print(stderr: boolean, data: Bytes): void {
    if (this.#isCut) return;
    this.#printed += data.length;
    this.#emitOutput(stderr, fromUtf8(data));
    if (this.#printed <= OUTPUT_MAX) return;
    this.#isCut = true;
    this.#emitOutput(
      true,
      `\n… output truncated at ${OUTPUT_MAX / 1024 / 1024} MiB; the command is still running (Ctrl-C stops it)\n`,
    );
  }

  #note(note: TerminalNote): void {
    // The advice is the same, whichever missing tool it names.
    const key = JSON.stringify([note.id, { ...note.values, command: undefined }, note.lines]);
    if (!this.#shownNotes.has(key)) this.#host.emit({ type: 'note', terminal: this.name, note });
    if (!WAITING_NOTES.has(note.id)) this.#shownNotes.add(key);
    // The next commands would expect the member to be down, and show the wrong result.
    if (note.id === 'stop-members') this.#dropPasted();
  }

  #emitOutput(stderr: boolean, text: string): void {
    if (this.#skipped !== undefined)
      this.#skipped.rows += linesOf(text).length + Math.floor(text.length / COLUMNS);
    this.#host.emit({ type: 'output', terminal: this.name, stderr, text });
  }
}

/** Splits input into lines, including a non-empty unterminated last line. */
function linesOf(text: string): readonly string[] {
  const lines = text.split('\n');
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

/**
 * Builds the prompt from etcdctl's target and, outside the home directory, the working directory.
 */
function promptOf(session: ShellSession, sim: Simulator): string {
  const endpoints = (
    session.variable('ETCDCTL_ENDPOINTS') ??
    session.variable('ETCDCTL_ENDPOINT') ??
    DEFAULT_ENDPOINT
  ).split(',');
  const [first = ''] = endpoints;
  const actor = memberAt(
    sim.core.slots.map(({ actor: number, config, startedAs }) => ({
      actor: number,
      config,
      startedAs,
    })),
    first,
  );
  const where =
    endpoints.length > 1
      ? `${endpoints.length} endpoints`
      : (sim.core.slots[actor - 1]?.name ?? first);
  return session.folder === HOME ? `${where} $` : `${where} ${session.folder} $`;
}
