/** Decides when a terminal shows notes about its clients. It never changes the simulator. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { decodeLossless, type Bytes } from '#base/bytes.ts';
import type { NoteId, TerminalNote } from '#base/notes/terminal-note.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import {
  emptyVariableNote,
  internetNote,
  leaderlessNote,
  memberOf,
  unknownAddressNote,
  unreachableNote,
} from '#sim/shell/notes/address-notes.ts';
import { apiNotes, movedCommandNote } from '#sim/shell/notes/api-notes.ts';
import {
  readClientLine,
  type ClientCommand,
  type ClientLine,
} from '#sim/shell/notes/client-line.ts';
import { leaderlessEndpointNote } from '#sim/shell/notes/failover-notes.ts';
import type { NoteFilter } from '#sim/shell/notes/note-filter.ts';
import { valueNote } from '#sim/shell/notes/value-notes.ts';
import { forWholeLine } from '#sim/shell/notes/whole-line.ts';
import { readsInput } from '#sim/shell/standard-input.ts';
import { DISK_BYTES_MAX, FILES_MAX } from '#sim/state/files.ts';
import { newestRelease } from '#sim/state/releases.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import type { Task, TaskGroup } from '#terminal/shell/task.ts';

/** Virtual µs after which a client counts as waiting. */
const PATIENCE = MICROS_PER_SECOND / 2;
/** Longer than an ordinary election. */
const LONG_PATIENCE = 4 * MICROS_PER_SECOND;
/** Errors come last, so only the end of the output is kept. */
const TAIL_BYTES = 8192;
const SIZE_LIMITS = new Set<NoteId>(['device-ended', 'pipe-overflowed', 'variable-truncated']);
const CLIENTS = new Set(['etcdctl', 'etcdutl', 'curl', 'http']);
const CONNECTION_ERROR =
  /deadline exceeded|refused|no available endpoints|unavailable|unhealthy|ConnectionError|SSLError|no such host/;
const CURL_CONNECTION_CODES = new Set([6, 7, 28, 35, 52, 56, 60]);

export const FILES_FULL: TerminalNote = {
  id: 'files-full',
  values: { files: FILES_MAX, mebibytes: DISK_BYTES_MAX / 2 ** 20 },
};

interface Client {
  readonly line: ClientLine;
  readonly group: TaskGroup;
  /** The typed line, if the client's input or output is not the terminal. */
  readonly redirectedIn: string | undefined;
  since: number;
  /** The remaining waiting times at which to look for a cause. */
  checks: number[];
  output: string;
}

interface AdvisorOptions {
  readonly core: () => SimState;
  readonly isSet: (variable: string) => boolean;
  readonly notes: NoteFilter;
  readonly onNote: (note: TerminalNote) => void;
}

export function runsUntilInterrupted({ words, flags, tail, isHttp, isV2 }: ClientLine): boolean {
  if (isHttp) return words.some((word) => /\/watch$|wait=true/.test(word));
  const [command, operand] = words;
  if (command === 'lock') return words.length === 2 && tail.length === 0;
  if (command === 'lease')
    return operand === 'keep-alive' && !flags.some(({ name }) => name === '--once');
  return command === (isV2 ? 'exec-watch' : 'elect') || command === 'watch';
}

/** Mutable; owned by a shell session. */
export class ClientAdvisor {
  readonly #options: AdvisorOptions;
  readonly #clients = new Map<string, Client>();
  #text = '';
  #foreground: TaskGroup | undefined;
  #hasExplainedStreams = false;

  constructor(options: AdvisorOptions) {
    this.#options = options;
  }

  startLine(text: string, group: TaskGroup): void {
    this.#text = text;
    this.#foreground = group;
  }

  show(note: TerminalNote | undefined, group = this.#foreground): void {
    if (note !== undefined) this.#options.notes.show(note, group);
  }

  /** Shows a note from one of the shell's own commands. A loop reports each size limit once. */
  relay(note: TerminalNote): void {
    if (SIZE_LIMITS.has(note.id)) this.show(note);
    else this.#options.onNote(note);
  }

  started(process: string, command: ClientCommand, group: TaskGroup, isRedirected: boolean): void {
    if (!CLIENTS.has(command.argv[0] ?? '')) return;
    const core = this.#options.core();
    const line = readClientLine(command, newestRelease(core));
    // A download is not meant for a member, and DNS discovery finds its own endpoints.
    const download = line.isHttp ? internetNote(core, line.endpoints[0] ?? '') : undefined;
    this.show(download, group);
    const isElsewhere = line.isHttp
      ? download !== undefined
      : line.flags.some(({ name }) => /^(?:-[dD]|--discovery-srv)$/.test(name));
    if (!isElsewhere)
      this.#clients.set(process, {
        line,
        group,
        redirectedIn: isRedirected ? this.#text : undefined,
        since: core.now,
        checks: [PATIENCE, LONG_PATIENCE],
        output: '',
      });
  }

  output(process: string, data: Bytes): void {
    const client = this.#clients.get(process);
    if (client !== undefined)
      client.output = (client.output + decodeLossless(data.subarray(-TAIL_BYTES))).slice(
        -TAIL_BYTES,
      );
  }

  /**
   * Forgets a client, and returns a task that explains its result.
   * @param code Undefined if the client was abandoned.
   */
  ended(process: string, code: number | undefined): Task<void, JobWait> | undefined {
    const client = this.#clients.get(process);
    this.#clients.delete(process);
    if (client === undefined || code === undefined || client.group.interrupted !== undefined)
      return undefined;
    return this.#explainResult(client, code);
  }

  *#explainResult(client: Client, code: number): Task<void, JobWait> {
    const { line, output } = client;
    const core = this.#options.core();
    for (const note of apiNotes(core, line, output, code)) this.#explain(client, note);
    this.#explain(client, movedCommandNote(line, output, newestRelease(core)));
    this.#explain(client, yield* valueNote(core, line, output, code));
    if (code !== 0 && output.includes('no space left on device')) this.#explain(client, FILES_FULL);
    const isUnreachable =
      line.argv[0] === 'curl'
        ? CURL_CONNECTION_CODES.has(code)
        : code !== 0 && CONNECTION_ERROR.test(output);
    this.#explain(client, leaderlessEndpointNote(core, line, output, code));
    const empty = this.#emptyVariable(line);
    if (empty !== undefined) this.#explain(client, empty);
    else if (isUnreachable) this.#explain(client, unreachableNote(core, line));
    // A different member of the list may have responded.
    else if (line.endpoints.some((one) => memberOf(core, one) !== undefined))
      this.#explain(client, unknownAddressNote(core, line));
  }

  /** Explains the clients that have been waiting for a while. */
  explainWaits(): void {
    for (const [process, client] of this.#clients) {
      const core = this.#options.core();
      if (core.now - client.since < (client.checks[0] ?? Infinity)) continue;
      if (readsInput(core, process)) client.since = core.now;
      else this.#explain(client, this.#waitNote(core, client));
    }
  }

  #explain({ line, group, redirectedIn }: Client, note: TerminalNote | undefined): void {
    if (note === undefined || redirectedIn === undefined) return this.show(note, group);
    // A background job may come from an earlier line.
    const program = group === this.#foreground ? line.argv[0] : undefined;
    for (const one of forWholeLine(note, program, redirectedIn)) this.show(one, group);
  }

  #waitNote(core: SimState, client: Client): TerminalNote | undefined {
    const { line, group, output } = client;
    const isLong = client.checks.shift() === LONG_PATIENCE;
    const isSaving = line.words[0] === 'snapshot' && line.words[1] === 'save';
    if (line.argv[0] === 'etcdutl' || (line.words[0] === 'snapshot' && !isSaving)) return undefined;
    const cause =
      this.#emptyVariable(line) ??
      unreachableNote(core, line) ??
      (isLong ? leaderlessNote(core, line) : undefined);
    if (cause !== undefined) client.checks = [];
    if (cause !== undefined || group !== this.#foreground) return cause;
    const isQueued = /^(?:lock|elect|lease)$/.test(line.words[0] ?? '') && output === '';
    if (isLong)
      return isSaving || isQueued ? { id: 'still-waiting', lines: ['play status'] } : undefined;
    if (this.#hasExplainedStreams || !runsUntilInterrupted(line)) return undefined;
    // The note would land between two events.
    if (line.words[0] === 'watch' && output !== '') return undefined;
    this.#hasExplainedStreams = true;
    return { id: 'keeps-running' };
  }

  #emptyVariable(line: ClientLine): TerminalNote | undefined {
    return emptyVariableNote(this.#options.core(), line, this.#text, this.#options.isSet);
  }
}
