/** The facts that a frame is checked against. They come from the members and the trace. */

import { eventId } from '#base/brand.ts';
import type { RaftEventType } from '#etcd/raft/event.ts';
import type { LogCellInspection, RaftInspection } from '#etcd/server/contract/inspection.ts';
import type { TraceKind } from '#etcd/trace/event.ts';
import { Moment } from '#runtime/explain/testing/moment.ts';
import {
  isCut,
  lastBetween,
  snapshotOf,
  type RecordedRaftEvent,
  type RecordedTraceEvent,
  type SimMemberSnapshot,
  type Witness,
  type WitnessSnapshot,
} from '#runtime/explain/testing/witness.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { recoverIfStopped, statusOf } from './member-status.ts';

/** At least as many entries as a frame has of each log. */
const ENTRIES = 40;

/** The answers of a running member. */
interface Inspection {
  /** The ID of the member's next trace event. Its log cannot change without an event. */
  readonly nextEvent: number;
  readonly cells: readonly LogCellInspection[];
  readonly raft: RaftInspection | undefined;
}

const inspections = new WeakMap<SimMember, Inspection>();

/** Returns whether a member has only sent messages since an event, so its log is the same. */
function hasOnlySent({ actor, nextEvent }: SimMember, since: number, witness: Witness): boolean {
  for (let at = since; at < nextEvent; at++)
    if (witness.get(eventId(actor, at))?.event.type !== 'message-sent') return false;
  return since <= nextEvent;
}

export const isAlive = ({ life }: Pick<SimMember, 'life'>): boolean =>
  life === 'up' || life === 'frozen';

/** Returns whether a member leads, and most of its voters are up and accept it in its term. */
export function hasQuorum({ life, status }: SimMemberSnapshot, still: WitnessSnapshot): boolean {
  if (life !== 'up' || status?.role !== 'leader') return false;
  const lost = status.voters.filter((id) =>
    still.slots.every(({ life: own, status: voter }) => {
      if (own !== 'up' || voter?.id !== id || voter.term !== status.term) return true;
      return (voter.lead || (voter.role === 'follower' ? voter.vote : 0n)) !== status.id;
    }),
  );
  return lost.length * 2 < status.voters.length;
}

export class Evidence extends Moment {
  /** The state that the frame shows, even if further steps ran in the same microsecond. */
  readonly still: WitnessSnapshot;
  readonly run: LiveRun;

  private constructor(witness: Witness, run: LiveRun) {
    const still = snapshotOf(run.playhead, run.sim.core);
    super(witness, run.playhead, undefined, (_, actor, query) => run.ask(actor, query), [still]);
    this.still = still;
    this.run = run;
  }

  static async of(witness: Witness, run: LiveRun): Promise<Evidence> {
    for (const slot of run.sim.core.slots) {
      const { actor, nextEvent, status } = slot;
      await recoverIfStopped(run, slot);
      if (!isAlive(slot) || status === undefined) {
        inspections.delete(slot);
        continue;
      }
      const known = inspections.get(slot);
      const to = status.lastIndex;
      const cells =
        known !== undefined && hasOnlySent(slot, known.nextEvent, witness)
          ? known.cells
          : (await run.ask(actor, { type: 'log', from: Math.max(1, to - ENTRIES), to }))?.cells;
      const raft = status.role === 'follower' ? undefined : await run.ask(actor, { type: 'raft' });
      inspections.set(slot, { nextEvent, cells: cells ?? [], raft });
    }
    return new Evidence(witness, run);
  }

  get members(): readonly SimMember[] {
    return this.run.sim.core.slots;
  }

  /** Whether Raft's guarantees hold: no rule is broken, and no member started a new history. */
  get isSound(): boolean {
    return (
      this.run.sim.options.broken.length === 0 &&
      this.members.every(({ restores, config }) => !restores && !config.forceNewCluster) &&
      new Set(this.members.flatMap(({ cluster }) => cluster?.id ?? [])).size < 2
    );
  }

  member(name: string): SimMember | undefined {
    return this.members.find((each) => each.name === name);
  }

  /** Returns the Raft state of a running candidate or leader. */
  raftOf(member: SimMember): RaftInspection | undefined {
    return inspections.get(member)?.raft;
  }

  /** Returns an entry of a member's log. It is `unknown` if it is old or the member is down. */
  entry(member: SimMember, index: number): LogCellInspection | 'absent' | 'unknown' {
    if (index > (statusOf(member)?.lastIndex ?? 0)) return 'absent';
    const cells = inspections.get(member)?.cells ?? [];
    return cells[index - (cells[0]?.index ?? 0)] ?? 'unknown';
  }

  /** Returns the members that have started, among the voters in a member's configuration. */
  votersOf({ status }: SimMember): readonly SimMember[] {
    return this.members.filter((each) => each.status && status?.voters.includes(each.status.id));
  }

  /** Returns whether a partition separates two members, regardless of single links. */
  isAcross(a: SimMember, b: SimMember): boolean {
    return isCut({ ...this.still, cut: new Set() }, a.actor, b.actor);
  }

  /** Returns the latest matching event up to the frame's time. */
  lastTrace<K extends TraceKind>(
    type: K,
    holds: (recorded: RecordedTraceEvent<K>) => boolean,
    since = 0,
  ): RecordedTraceEvent<K> | undefined {
    return lastBetween(this.witness.trace(type), since, this.at, holds);
  }

  /** Returns a member's latest matching Raft event up to the frame's time. */
  lastCore<K extends RaftEventType>(
    { actor }: Pick<SimMember, 'actor'>,
    type: K,
    holds: (event: RecordedRaftEvent<K>['event']) => boolean = () => true,
    since = 0,
  ): RecordedRaftEvent<K> | undefined {
    const events = this.witness.core(type);
    return lastBetween(events, since, this.at, (each) => each.actor === actor && holds(each.event));
  }
}
