/**
 * Exports a run's trace as JSON, with every event and its cause, for external tools and manual
 * inspection. The trace is produced by replaying the run from the start in this thread. The file
 * also contains the run, so it can be opened in the playground.
 */

import { base64 } from '#base/text/base64.ts';
import { eventActor, simTime, type SimTime } from '#base/brand.ts';
import { equalBytes, fromUtf8, utf8, type Bytes } from '#base/bytes.ts';
import { decodePlain } from '#base/serializable.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import { FILE_CHARACTERS_MAX, requireReadable } from '#runtime/share/file-size.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { runNextStep } from '#sim/hosts/player.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace, type TraceEvent } from '#etcd/trace/event.ts';

/** Maximum number of events per file, keeping the newest. Larger files would be too big to open. */
export const TRACE_EVENTS_MAX = 100_000;
/** Wall time that the replay runs before yielding, in µs. */
const TURN_MICROS = 40_000;
const SEPARATOR = ',\n';
const END = '\n]}\n';

/** JSON replacer that formats 64-bit IDs like etcd, and bytes as text if they are valid UTF-8. */
function toJson(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString(16);
  if (!(value instanceof Uint8Array)) return value;
  const text = fromUtf8(value);
  return equalBytes(utf8(text), value) ? text : { base64: base64(value) };
}

/** Decodes the payload nested in an event. */
function decodePayload(event: TraceEvent): object {
  const actor = eventActor(event.id);
  switch (event.type) {
    case 'raft':
      return { ...event, actor, event: decodeEvent(event.event) };
    case 'command':
      return { ...event, actor, command: decodePlain(event.command) };
    case 'log':
      return { ...event, actor, fields: decodePlain(event.fields) };
    case 'note':
      return { ...event, actor, data: decodePlain(event.data) };
    case 'run-started':
      return { ...event, actor, options: decodePlain(event.options) };
    default:
      return { ...event, actor };
  }
}

/** Buffer of the most recent trace events. */
class RecentEvents {
  readonly #blocks: { readonly bytes: Bytes; readonly events: number }[] = [];
  #count = 0;
  omitted = 0;

  add(bytes: Bytes): void {
    const events = decodeTrace(bytes).length;
    this.#blocks.push({ bytes: bytes.slice(), events });
    this.#count += events;
    if (this.#count <= 2 * TRACE_EVENTS_MAX) return;
    while (this.#count > TRACE_EVENTS_MAX) {
      const dropped = this.#blocks.shift()?.events ?? this.#count;
      this.#count -= dropped;
      this.omitted += dropped;
    }
  }

  events(): readonly TraceEvent[] {
    const all = this.#blocks.flatMap(({ bytes }) => decodeTrace(bytes));
    const over = Math.max(0, all.length - TRACE_EVENTS_MAX);
    this.omitted += over;
    return all.slice(over);
  }
}

/**
 * The trace of a run up to an instant.
 *
 * @param spec a run that begins with empty disks; commands after `at` are left out of what the file
 * carries
 * @param at virtual µs; instants up to and with it are played
 * @returns JSON text: `run`, `traceHash` (SHA-256 over the whole trace up to `at`), `omitted` (how
 * many older events did not fit), `events`
 * @throws Error if the run alone is too large for a file
 */
export async function traceJson(
  environment: ReplayEnvironment,
  spec: RunSpec,
  at: number,
): Promise<string> {
  const kept = new RecentEvents();
  const run: RunSpec = { ...spec, commands: spec.commands.filter((command) => command.at <= at) };
  const sim = Simulator.begin({
    spec: run,
    programs: environment.programs,
    sink: { block: (bytes) => kept.add(bytes) },
  });
  const host = new InProcessHost(environment.memberKind);
  const until: SimTime = simTime(at);
  let turn = environment.now();
  for (let next = sim.nextStepAt(); next !== undefined && next <= until; next = sim.nextStepAt()) {
    runNextStep(sim, host);
    if (environment.now() - turn <= TURN_MICROS) continue;
    await new Promise<void>((resolve) => environment.after(0, resolve));
    turn = environment.now();
  }
  const lines = kept.events().map((event) => JSON.stringify(decodePayload(event), toJson));
  const head = (omitted: number): string =>
    `${JSON.stringify({ 'etcd-playground trace': 1, run, at, traceHash: sim.traceHash().hash, omitted }).slice(0, -1)},"events":[\n`;
  // Leaves out the oldest events until the file is small enough to be opened again.
  let room = FILE_CHARACTERS_MAX - head(Number.MAX_SAFE_INTEGER).length - END.length;
  const first = 1 + lines.findLastIndex((line) => (room -= line.length + SEPARATOR.length) < 0);
  return requireReadable(head(kept.omitted + first) + lines.slice(first).join(SEPARATOR) + END);
}
