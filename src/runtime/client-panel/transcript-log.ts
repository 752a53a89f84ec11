/** Records every client's latest commands and their output, for the picture of a run. */

import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { shorten, textStart } from '#base/text/shorten.ts';
import { shownClientName, type TranscriptEntry } from '#protocol/lesson-picture.ts';
import { STOPPED_CODE } from '#protocol/panel-request.ts';
import { latestEvents } from '#runtime/client-panel/watch-events.ts';
import type { Process } from '#sim/state/client.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { commandLineOf } from '#terminal/command-line.ts';

/** More rows than a projector shows. */
const ENTRIES_MAX = 16;
const REQUEST_MAX = 60;
/** Per piece of output, in characters. */
const TEXT_MAX = 200;
/** A watch keeps this many of its latest events. */
const PIECES_MAX = 8;
/** A lease's drawing has no ID, and on a projector, one would take a whole line. */
const LEASE_ID = /(?: --lease|(?<=lease|keep-alive|revoke|timetolive|--once))[= ][\da-f]{12,16}\b/;
const PROGRAMS: ReadonlySet<string> = new Set(['etcdctl', 'etcdutl', 'curl', 'http']);

export type SavedTranscript = readonly (readonly [process: string, entry: TranscriptEntry])[];

/** Returns a client's request without passwords, or '' for any other command. */
export const listedLabel = (argv: readonly string[]): string =>
  PROGRAMS.has(argv[0] ?? '') ? (commandLineOf(argv)?.label ?? '') : '';

/** Converts a watch's JSON to etcdctl's default format, and drops log lines that repeat errors. */
function plainOutput({ line }: TranscriptEntry, isError: boolean, text: string): string {
  if (isError) return text.replaceAll(/^\{.*\n?/gm, '');
  if (line.startsWith('etcdctl lease')) return text.replace(LEASE_ID, '');
  if (!line.startsWith('etcdctl watch') || !text.startsWith('{')) return text;
  return latestEvents(text, PIECES_MAX)
    .toReversed()
    .map(({ type, key, value }) => `${type}\n${key}\n${value}\n`)
    .join('');
}

/** Mutable. One per run, and saved in its checkpoints. */
export class TranscriptLog {
  readonly #run: { readonly sim: Simulator };
  #entries = new Map<string, TranscriptEntry>();
  /** Increases with every change. */
  version = 0;

  constructor(run: { readonly sim: Simulator }) {
    this.#run = run;
  }

  resume(saved: SavedTranscript = []): void {
    this.#entries = new Map(saved);
  }

  save(): SavedTranscript {
    return [...this.#entries];
  }

  /** Oldest first. */
  get entries(): readonly TranscriptEntry[] {
    return [...this.#entries.values()];
  }

  #change(process: string, change: (entry: TranscriptEntry) => Partial<TranscriptEntry>): void {
    const entry = this.#entries.get(process);
    if (entry === undefined) return;
    this.#entries.set(process, { ...entry, ...change(entry) });
    this.version++;
  }

  started({ name, argv }: Process): void {
    const [program = ''] = argv;
    const label = listedLabel(argv);
    if (label === '') return;
    const { core, now } = this.#run.sim;
    const client = [...core.clients.values()].find(({ processes }) => processes.has(name));
    const request = shorten(label.replace(LEASE_ID, ''), REQUEST_MAX);
    this.#entries.delete(name);
    if (this.#entries.size >= ENTRIES_MAX) {
      // A watch outlasts the writes that it reports.
      const all = this.save();
      const oldest = all.find(([, { exact }]) => exact?.state !== 'running') ?? all[0];
      if (oldest !== undefined) this.#entries.delete(oldest[0]);
    }
    this.#entries.set(name, {
      at: now,
      client: shownClientName(client?.name ?? ''),
      member: undefined,
      line: `${program} ${request}`,
      input: '',
      output: [],
      isCurrent: true,
      exact: { request, state: 'running' },
    });
    this.version++;
  }

  /** @param actor the member that a process has just called */
  called(process: string, actor: number): void {
    this.#change(process, () => ({ member: this.#run.sim.core.slots[actor - 1]?.name }));
  }

  output(process: string, isError: boolean, data: Bytes): void {
    this.#change(process, (entry) => {
      const [printed, at] = [plainOutput(entry, isError, fromUtf8(data)), this.#run.sim.now];
      if (printed === '') return {};
      // A response is printed line by line.
      const last = entry.output.at(-1);
      const start = last?.at === at && last.isError === isError ? last.text : '';
      const earlier = start === '' ? entry.output : entry.output.slice(0, -1);
      // Each renewal replaces the previous one.
      const kept = entry.line.startsWith('etcdctl lease keep-alive') ? [] : earlier;
      const whole = start + printed;
      const text = whole.length > TEXT_MAX ? `${textStart(whole, TEXT_MAX)}\n` : whole;
      return { output: [...kept, { at, text, isError }].slice(-PIECES_MAX) };
    });
  }

  exited(process: string, code: number): void {
    const state = code === 0 ? 'done' : code >= STOPPED_CODE ? 'stopped' : 'failed';
    this.#change(process, ({ exact }) => (exact ? { exact: { ...exact, state } } : {}));
  }
}
