/**
 * Warnings that etcd logs but a simulated member does not write to the trace. They are derived from
 * other events when the log is read, so they are not part of the run.
 *
 * Deviations from etcd (rafthttp/probing_status.go, etcdserver/v3_server.go, auth/store.go):
 * - There is one prober per peer instead of two, and its schedule counts from the start of the run.
 * - The round-trip time is the link's current mean.
 * - A member's trace has no user names or tokens, so those fields are left out.
 */

import { eventActor } from '#base/brand.ts';
import { isRunning } from '#base/process-status.ts';
import { goDuration } from '#base/text/go-duration.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import { roundTripMicros } from '#sim/network/probes.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { addressOf } from '#terminal/etcd-flags/tolerated.ts';

/** etcd reports an unhealthy peer at this interval, and checks a healthy one every sixth time. */
const PROBE_MICROS = 5_000_000;
const HEALTHY_PROBES = 6;
const DRIFT_MAX_MICROS = 1_000_000;
const NONE: readonly ServerLine[] = [];

const warning = (message: string, fields: ServerLine['fields'] = {}): ServerLine[] => [
  { level: 'warn', message, fields },
];

/** Follows the trace on behalf of one member. Mutable. */
export class DerivedLog {
  readonly #core: SimState;
  readonly #self: SimMember;
  /** Wall clock offsets in µs, by actor. */
  readonly #offsets: Map<number, number>;
  /** When each direction, as `from to`, last lost a message to a cut link. */
  readonly #cutAt = new Map<string, number>();
  readonly #down: Set<number>;
  #probe: number | undefined;

  /** @param replayed past events that will be passed to `linesFor`, if it does not start now */
  constructor(core: SimState, self: SimMember, replayed: readonly TraceEvent[] = []) {
    const members = core.slots;
    this.#core = core;
    this.#self = self;
    this.#offsets = new Map(members.map(({ actor, clock }) => [actor, clock.offset]));
    this.#down = new Set(members.filter((member) => !isRunning(member)).map(({ actor }) => actor));
    for (const event of replayed.toReversed()) this.#trackMachines(event, -1);
  }

  /** Takes the simulator's and the member's events in order, and returns the lines they cause. */
  linesFor(event: TraceEvent): readonly ServerLine[] {
    this.#trackMachines(event, 1);
    this.#trackLinks(event);
    const { actor } = this.#self;
    if (event.type === 'member-started' && event.member === actor) this.#probe = undefined;
    if (event.type === 'member-woken' && event.member === actor) return this.#probePeers(event.at);
    if (event.type !== 'request-answered' || eventActor(event.id) !== actor) return NONE;
    if (event.message === ERRORS.AuthFailed.message)
      return warning('invalid authentication was requested', {
        error: event.message.replace('etcdserver', 'auth'),
      });
    return event.message === ERRORS.InvalidAuthToken.message ? warning('invalid auth token') : NONE;
  }

  /** @param sign -1 undoes the event */
  #trackMachines(event: TraceEvent, sign: 1 | -1): void {
    const { type } = event;
    if (type === 'clock-changed') {
      const [, micros = 0] = /jump=(-?\d+)us/.exec(event.setting) ?? [];
      this.#offsets.set(event.member, this.#offsetOf(event.member) + sign * Number(micros));
    }
    const isExit =
      type === 'member-killed' || type === 'member-crashed' || type === 'member-stopped';
    if (!isExit && type !== 'member-started') return;
    if (isExit === (sign === 1)) this.#down.add(event.member);
    else this.#down.delete(event.member);
  }

  #offsetOf(actor: number): number {
    return this.#offsets.get(actor) ?? 0;
  }

  #trackLinks(event: TraceEvent): void {
    if (event.type === 'network-healed') this.#cutAt.clear();
    else if (event.type === 'message-delivered') this.#cutAt.delete(`${event.from} ${event.to}`);
    else if (event.type === 'message-lost' && event.reason === 'cut')
      this.#cutAt.set(`${event.from} ${event.to}`, event.at);
  }

  #probePeers(now: number): readonly ServerLine[] {
    const [last, probe] = [this.#probe, Math.floor(now / PROBE_MICROS)];
    this.#probe = probe;
    if (last === undefined || last === probe) return NONE;
    const { actor, cluster } = this.#self;
    return this.#core.slots.flatMap((peer) => {
      const id = peer.status?.id.toString(16);
      const [url] = cluster?.members.find((member) => member.id === id)?.peerUrls ?? [];
      if (peer.actor === actor || id === undefined || url === undefined) return NONE;
      const fields = { 'round-tripper-name': 'ROUND_TRIPPER_RAFT_MESSAGE', 'remote-peer-id': id };
      const rtt = goDuration(roundTripMicros(this.#core, actor, peer.actor));
      const failure = this.#failure(peer.actor, now);
      if (failure !== undefined)
        return warning('prober detected unhealthy status', {
          ...fields,
          rtt,
          error: `dial tcp ${addressOf(url)}: ${failure}`,
        });
      // The difference is signed, so only the member whose clock is ahead reports it.
      const drift = this.#offsetOf(actor) - this.#offsetOf(peer.actor);
      return drift > DRIFT_MAX_MICROS && probe % HEALTHY_PROBES === 1
        ? warning('prober found high clock drift', {
            ...fields,
            'clock-drift': goDuration(drift),
            rtt,
          })
        : NONE;
    });
  }

  #failure(peer: number, now: number): string | undefined {
    const { actor } = this.#self;
    const isCut = [`${actor} ${peer}`, `${peer} ${actor}`].some(
      (direction) => now - (this.#cutAt.get(direction) ?? -Infinity) < PROBE_MICROS,
    );
    if (isCut) return 'i/o timeout';
    return this.#down.has(peer) ? 'connect: connection refused' : undefined;
  }
}
