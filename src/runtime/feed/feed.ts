/**
 * Converts trace events, including Raft events, into feed items that carry the IDs of the event and
 * its cause. Under heavy load, it decodes only a sample of the routine events.
 */

import { eventActor, eventIdFromNumber, simTime, type EventId } from '#base/brand.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import { Reader } from '#base/codec.ts';
import { activityOf, Labels } from '#runtime/frame/labels.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import { callLabel, externalRequestLabel } from '#sim/external-clients/labels.ts';
import { LOAD_CLIENT } from '#base/load-client.ts';
import { memberOfEvent, type ActorNames } from '#runtime/frame/actor-names.ts';
import { traceFeedEvent, type EventMemory } from '#runtime/feed/sim-feed-events.ts';
import { newRaftMemory, raftFeedEvent, type RaftMemory } from '#runtime/feed/raft-feed-events.ts';
import { ElectionSteps } from '#runtime/feed/campaigns.ts';
import { KeyWrites } from '#runtime/feed/key-writes.ts';
import { LeaseExpiries, type SavedRevocations } from '#runtime/feed/lease-expiries.ts';
import { ResponsesInFlight, type HeldResponse } from '#runtime/feed/responses-in-flight.ts';
import { PartialCalls } from '#runtime/feed/partial-calls.ts';
import { isRoutineEvent } from '#runtime/feed/routine-events.ts';
import { RestoredLabels } from '#runtime/feed/restored-labels.ts';
import type { RunningProgram } from '#runtime/feed/running-programs.ts';
import { UserChoices } from '#runtime/feed/user-choices.ts';
import { TERMINAL_CLIENT } from '#runtime/terminal/terminals.ts';
import { decodeAs, decodePlain } from '#base/serializable.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import {
  TRACE_SCHEMA,
  decodeTraceEvent,
  forEachRecord,
  type TraceEvent,
} from '#etcd/trace/event.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { trimFeed } from '#protocol/trim-feed.ts';

/** Maximum number of items per update. */
const PENDING_MAX = 500;
/** After this many bytes in one update, routine events are skipped. */
const EAGER_BYTES_MAX = 256 * 1024;
/**
 * In a hurry, several updates share one sample. A short sample for each would cut most requests off
 * from their labels.
 */
const SAMPLE_BYTES = 160 * 1024;
const SAMPLE_UPDATES = 5;
const MEMORY_MAX = 20_000;

/** Actor number of the simulator's own events. */
const SIMULATOR = 0;

/** Routine events that lead to a response, and whose actor is the client. */
const CLIENT_KINDS = new Set<number>([
  TRACE_SCHEMA['call-opened'].kind,
  TRACE_SCHEMA['call-ended'].kind,
]);
/** Routine events that lead to a response, and whose first field is the client. */
const CALL_KINDS = new Set<number>(
  (['call-delivered', 'request-received', 'request-answered'] as const).map(
    (type) => TRACE_SCHEMA[type].kind,
  ),
);

const FLIGHT_ENDS = new Set<number>([
  TRACE_SCHEMA['message-delivered'].kind,
  TRACE_SCHEMA['message-lost'].kind,
]);

/** Receives the same events as the feed, along with their labels. */
export interface EventListener {
  add(event: TraceEvent, label: string): void;
  addRaft(id: EventId, at: number, event: RaftEvent, cause: EventId, label: string): void;
  /** Called when routine events at this time (µs) were not decoded. */
  skipped?(at: number): void;
  /** Called for the fsyncs among those events, because any of them may turn out to be a stall. */
  saveStarted?(actor: number, op: number, at: number): void;
  saveEnded?(actor: number, op: number, at: number): void;
}

/** The events that have begun, but have no item yet. Checkpoints store these fields. */
export interface UnfinishedFeed {
  readonly responses: readonly HeldResponse[];
  readonly revocations: SavedRevocations;
}

/** Mutable. Owned by the simulation worker. */
export class FeedBuilder {
  readonly #actorNames: ActorNames;
  readonly #labels = new Labels();
  readonly #raft = new Map<number, RaftMemory>();
  readonly #memory: EventMemory = {
    messages: new Map(),
    acknowledged: new Map(),
    saves: new Map(),
    lostTicks: new Map(),
    partialCalls: new PartialCalls(),
    keyWrites: new KeyWrites(),
  };
  readonly #labelByCall = new Map<string, string>();
  readonly #labelByRequest = new Map<bigint, string>();
  /** Per member, the label of its latest proposal that has not been appended or forwarded yet. */
  readonly #proposedBy = new Map<number, { readonly label: string; readonly at: number }>();
  readonly #restored = new RestoredLabels();
  readonly #responses = new ResponsesInFlight();
  readonly #expiries = new LeaseExpiries();
  readonly #refusals = new Map<string, boolean>();
  readonly #leaders = new Map<string, number>();
  readonly #election = new ElectionSteps();
  readonly #listener: EventListener | undefined;
  /** Time of the simulator's last event, in µs. */
  #now: number | undefined;
  /** Per member, the event of its last forced timeout. */
  readonly #forced = new Map<number, EventId>();
  #pending: FeedItem[] = [];
  #bytes = 0;
  #sampleBytes = 0;
  #updates = 0;
  #seq: number;
  readonly choices = new UserChoices();
  /** Whether to decode fewer routine events, because playback needs the time. */
  isHurried = false;
  /** Whether the network is known to have no faults, so that healing it is not worth an item. */
  isNetworkHealthy = false;
  /** Returns whether the user has given up on a call, so that a late response is no success. */
  isAbandoned: ((client: number, call: number) => boolean) | undefined;

  /**
   * @param seq sequence number to continue from
   * @param past items from before a reload, which are returned first
   * @param listener receives every decoded event
   */
  constructor(
    actorNames: ActorNames,
    seq = 0,
    past: readonly FeedItem[] = [],
    listener?: EventListener,
  ) {
    this.#actorNames = actorNames;
    this.#listener = listener;
    this.#seq = seq;
    this.#pending = [...past];
    for (const item of past) this.#election.add(item);
  }

  get seq(): number {
    return this.#seq;
  }

  get unfinished(): UnfinishedFeed {
    return { responses: this.#responses.held, revocations: this.#expiries.save() };
  }

  restoreUnfinished({ responses, revocations }: UnfinishedFeed): void {
    this.#responses.held = responses;
    this.#expiries.restore(revocations);
  }

  /** Decodes a trace block and returns its feed items. They are also buffered for {@link take}. */
  add(block: Bytes): readonly FeedItem[] {
    const eager =
      this.#bytes < EAGER_BYTES_MAX && (!this.isHurried || this.#sampleBytes < SAMPLE_BYTES);
    this.#sampleBytes += block.length;
    this.#bytes += block.length;
    const from = this.#pending.length;
    if (eager) forEachRecord(block, (record) => this.#addRecord(record));
    else this.#addWithoutRoutine(block);
    const facts = this.#pending.slice(from);
    if (this.#pending.length > 2 * PENDING_MAX)
      this.#pending = trimFeed(this.#pending, PENDING_MAX);
    return facts;
  }

  #addRecord(record: Bytes): void {
    const event = this.#withSimTime(decodeTraceEvent(record));
    if (event.type === 'raft') this.#addRaft(event);
    else this.#addEvent(event);
  }

  /** Reads only the header of each routine record. */
  #addWithoutRoutine(block: Bytes): void {
    const r = new Reader(block);
    while (!r.done) {
      const length = r.varint();
      const start = r.offset;
      const actor = eventActor(eventIdFromNumber(r.varint()));
      r.skipVarints(1); // The cause.
      const at = r.varint();
      const kind = r.varint();
      if (actor === SIMULATOR) this.#now = at;
      const endsStall =
        kind === TRACE_SCHEMA['save-completed'].kind && this.#memory.lostTicks.has(actor);
      const mayBeDecided = this.choices.isWaiting && FLIGHT_ENDS.has(kind);
      if (
        endsStall ||
        mayBeDecided ||
        this.#expiries.needs(kind, block, r.offset) ||
        this.#isUsersCall(kind, actor, r) ||
        !isRoutineEvent(kind, r)
      )
        this.#addRecord(block.subarray(start, start + length));
      else if (kind === TRACE_SCHEMA['save-completed'].kind)
        this.#listener?.saveEnded?.(actor, r.varint(), this.#now ?? at);
      // The first field of this record is `op`, and the last is `sync`.
      else if (kind === TRACE_SCHEMA['save-submitted'].kind && block[start + length - 1] === 1)
        this.#listener?.saveStarted?.(actor, r.varint(), this.#now ?? at);
      r.skip(start + length - r.offset);
    }
    this.#listener?.skipped?.(this.#now ?? 0);
  }

  /** Returns whether a record is needed to report the response to one of the user's requests. */
  #isUsersCall(kind: number, actor: number, fields: Reader): boolean {
    if (CLIENT_KINDS.has(kind)) return this.#isUser(actor);
    return CALL_KINDS.has(kind) && this.#isUser(fields.varint());
  }

  #isUser(actor: number): boolean {
    return this.#actorNames.actorName(actor) === TERMINAL_CLIENT;
  }

  /**
   * Corrects an event's timestamp. Members use their own clock, which may be skewed, so this takes
   * the time of the preceding simulator event.
   */
  #withSimTime(event: TraceEvent): TraceEvent {
    const actor = eventActor(event.id);
    if (actor === SIMULATOR) this.#now = event.at;
    return this.#now === undefined || event.at === this.#now || actor > this.#actorNames.members
      ? event
      : { ...event, at: simTime(this.#now) };
  }

  /**
   * Adds an item that has no corresponding trace event.
   * @param id the event that explains it
   */
  note(at: number, fact: FeedEvent, id = 0, member?: string): FeedItem {
    const item: FeedItem = {
      seq: ++this.#seq,
      id,
      cause: 0,
      at,
      member,
      term: undefined,
      fact,
    };
    this.#pending.push(item);
    return item;
  }

  /**
   * Returns the items added since the last call, oldest first. Some are dropped if there were too
   * many.
   */
  take(): readonly FeedItem[] {
    const items = trimFeed(this.#pending, PENDING_MAX);
    this.#pending = [];
    this.#bytes = 0;
    if (++this.#updates % SAMPLE_UPDATES === 0) this.#sampleBytes = 0;
    this.#forget();
    return items;
  }

  /** Returns the label of the request that an event belongs to. */
  labelOf(id: EventId): string {
    return this.#labels.get(id);
  }

  #addRaft(event: Extract<TraceEvent, { readonly type: 'raft' }>): void {
    const raft = decodeEvent(event.event);
    const actor = eventActor(event.id);
    const label = this.#labels.note(
      event.id,
      event.cause,
      raft.type === 'entries-appended' && raft.proposed
        ? this.#takeProposed(actor, event.at)
        : undefined,
    );
    this.#listener?.addRaft(event.id, event.at, raft, event.cause, label);
    const memory = this.#raft.get(actor) ?? this.#newRaftMemory(actor);
    this.#raft.set(actor, memory);
    this.choices.note(raft, event.cause, memory.name);
    const isForced = this.choices.isForced(raft, event.cause);
    let fact = raftFeedEvent(raft, memory, this.#actorNames, label, event.at);
    if (fact?.type === 'became-leader') {
      const after = this.#election.preludeTo(memory.term, memory.name, fact.voters);
      if (after !== undefined) fact = { ...fact, after };
    } else if (fact?.type === 'stepped-down' && this.#forced.get(actor) === event.cause)
      fact = { ...fact, isForced: true };
    else if (fact?.type === 'committed') {
      const { index, holders } = fact;
      const unstoredOn = holders.find((holder) => this.choices.lacks(holder, index));
      if (unstoredOn !== undefined) fact = { ...fact, unstoredOn };
      // A leader counts replicas only for entries of its own term (Raft §5.4.2).
      if (memory.term > 0 && !isForced && !this.#actorNames.commitsOlderTerms)
        fact = { ...fact, entryTerm: memory.term };
    }
    if (fact === undefined) return;
    this.#push(event, fact, memberOfEvent(this.#actorNames, event.id), memory.term, isForced);
  }

  /**
   * Records the leaders at the end of the restored feed, so that their next events are reported as
   * a leader's.
   */
  restoreLeaders(leaders: ReadonlyMap<string, number>): void {
    for (const [name, term] of leaders) this.#leaders.set(name, term);
  }

  /** Records the commands that were running at the checkpoint, so that their events name them. */
  restorePrograms(programs: readonly RunningProgram[]): void {
    const { partialCalls, keyWrites } = this.#memory;
    for (const program of programs) {
      this.#restored.add(program);
      partialCalls.started(program.process, program.argv);
      for (const open of program.calls) {
        partialCalls.opened(program.process, open.client, open.call, open.method);
        keyWrites.restore(open);
      }
    }
  }

  #newRaftMemory(actor: number): RaftMemory {
    const fresh = newRaftMemory(
      // After a checkpoint, no event tells which members are learners or were removed.
      this.#actorNames.voterCount(actor) || this.#actorNames.members,
      this.#actorNames.actorName(actor),
      this.#refusals,
    );
    const term = this.#leaders.get(fresh.name);
    this.#leaders.delete(fresh.name);
    return term === undefined ? fresh : { ...fresh, role: 'leader', term };
  }

  #addEvent(event: TraceEvent): void {
    // A restarted member is a follower with no pending proposal, regardless of its state before the
    // crash.
    if (event.type === 'member-started') {
      this.#raft.set(event.member, {
        ...this.#newRaftMemory(event.member),
        role: 'follower',
        startedAt: event.at,
      });
      this.#proposedBy.delete(event.member);
    } else if (event.type === 'timeout-forced') this.#forced.set(event.member, event.id);
    const label = this.#labels.note(
      event.id,
      event.cause,
      this.#noteProcess(event) ??
        ownLabel(event, this.#actorNames) ??
        this.#restored.of(event) ??
        this.#labelOfRequest(event),
    );
    this.#noteRequest(event, label);
    this.#noteChoice(event);
    this.#memory.partialCalls.note(event);
    this.#memory.keyWrites.note(event);
    this.#listener?.add(event, label);
    if (event.type === 'request-answered' && this.isAbandoned?.(event.client, event.call) === true)
      return;
    this.#report(event, label);
  }

  #report(event: TraceEvent, label: string): void {
    const isExpiry = this.#expiries.note(event);
    if (event.type === 'call-ended' || event.type === 'call-cancelled') this.#endCall(event);
    const found = traceFeedEvent(event, this.#memory, this.#actorNames, label);
    if (found === undefined) return;
    const { fact, member = memberOfEvent(this.#actorNames, event.id) } = found;
    const term = this.#raft.get(eventActor(event.id))?.term;
    const isSuccess = fact.type === 'answered' && fact.ok && !fact.mayStillFail;
    if (isSuccess && event.type === 'request-answered' && this.#isUser(event.client)) {
      const { id, cause, call } = event;
      this.#responses.hold({ call, item: { id, cause, member, term, fact } });
    } else this.#push(event, fact, member, term);
    // In an older checkpoint, only the label shows that the user had asked for the revocation.
    if (isExpiry && event.type === 'applied' && label === '')
      this.#push(event, { type: 'lease-expired', key: fromUtf8(event.key) }, member, term);
  }

  #endCall(event: Extract<TraceEvent, { readonly type: 'call-ended' | 'call-cancelled' }>): void {
    const held = this.#isUser(eventActor(event.id)) ? this.#responses.take(event.call) : undefined;
    if (held !== undefined && event.type === 'call-ended' && event.code === 0)
      this.#push({ ...held, at: this.#now ?? event.at }, held.fact, held.member, held.term);
  }

  #noteChoice(event: TraceEvent): void {
    if (event.type === 'command') {
      // Encoded by the simulator.
      const command = decodeAs<SimCommand>(event.command);
      if (command.type === 'decide') this.choices.decided(command.event, command.does);
    } else if (
      this.choices.isWaiting &&
      (event.type === 'message-delivered' || event.type === 'message-lost')
    )
      this.choices.arrived(event, this.#memory.messages.get(event.cause), (actor) =>
        this.#actorNames.actorName(actor),
      );
  }

  /** Records the start of a program, and returns the label of its command line. */
  #noteProcess(event: TraceEvent): string | undefined {
    if (event.type !== 'process-started') return undefined;
    const words = decodePlain(event.argv);
    if (!Array.isArray(words)) return undefined;
    const argv = words.map(String);
    this.#memory.partialCalls.started(event.process, argv);
    return activityOf(argv);
  }

  /**
   * Looks up a label by request instead of by cause, because a response is caused by whatever made
   * the write durable. Proposals and entries without a client request, such as a publish, get an
   * empty label.
   */
  #labelOfRequest(event: TraceEvent): string | undefined {
    if (event.type === 'message-sent' && event.message === 'MsgProp')
      return this.#takeProposed(eventActor(event.id), event.at) ?? '';
    if (event.type === 'applied') return this.#labelByRequest.get(event.request) ?? '';
    if (event.type === 'request-proposed')
      return this.#labelByCall.get(`${event.client}/${event.call}`) ?? '';
    return event.type === 'request-answered'
      ? this.#labelByCall.get(`${event.client}/${event.call}`)
      : undefined;
  }

  #noteRequest(event: TraceEvent, label: string): void {
    if (label === '') return;
    if (event.type === 'request-received')
      this.#labelByCall.set(`${event.client}/${event.call}`, label);
    else if (event.type === 'request-proposed') {
      this.#labelByRequest.set(event.request, label);
      this.#proposedBy.set(eventActor(event.id), { label, at: event.at });
    }
  }

  /**
   * Takes the label of the proposal that a member made in this step. The event that forwards or
   * appends the proposal may have a different cause.
   */
  #takeProposed(actor: number, at: number): string | undefined {
    const proposed = this.#proposedBy.get(actor);
    this.#proposedBy.delete(actor);
    return proposed?.at === at ? proposed.label : undefined;
  }

  #push(
    event: Pick<FeedItem, 'id' | 'cause' | 'at'>,
    fact: FeedEvent,
    member: string | undefined,
    term: number | undefined,
    isForced = false,
  ): void {
    if (fact.type === 'healed' && this.isNetworkHealthy) return;
    if (fact.type === 'healed' || fact.type === 'partitioned' || fact.type === 'link-changed')
      this.isNetworkHealthy = fact.type === 'healed';
    const last = this.#pending.at(-1);
    if (
      fact.type === 'replicated' &&
      last?.fact.type === 'replicated' &&
      last.member === member &&
      last.at === event.at &&
      last.fact.index === fact.index
    ) {
      // Merge appends of the same entries to different followers into one item.
      this.#pending[this.#pending.length - 1] = {
        ...last,
        fact: { ...last.fact, to: [...last.fact.to, ...fact.to] },
      };
      return;
    }
    const item: FeedItem = {
      seq: ++this.#seq,
      id: event.id,
      cause: event.cause,
      at: event.at,
      member,
      term: term === 0 ? undefined : term,
      fact,
      ...((isForced || this.choices.isForcedResponse(fact)) && { isChosen: true }),
    };
    this.#pending.push(item);
    this.#election.add(item);
  }

  #forget(): void {
    if (this.#memory.messages.size > MEMORY_MAX) this.#memory.messages.clear();
    if (this.#refusals.size > MEMORY_MAX) this.#refusals.clear();
    if (this.#labelByCall.size > MEMORY_MAX) this.#labelByCall.clear();
    if (this.#labelByRequest.size > MEMORY_MAX) this.#labelByRequest.clear();
    if (this.#memory.saves.size > MEMORY_MAX) this.#memory.saves.clear();
  }
}

/** Returns the label of a request from an external client or from `play traffic`. */
function ownLabel(event: TraceEvent, actorNames: ActorNames): string | undefined {
  // Generated values are padded to their size with dots and spaces.
  if (event.type === 'call-opened' && actorNames.actorName(eventActor(event.id)) === LOAD_CLIENT)
    return callLabel(event.method, event.body)?.replace(/(?<![ .])[ .]+$/, '');
  // Encoded by the simulator.
  if (event.type === 'command') return externalRequestLabel(decodeAs<SimCommand>(event.command));
  return undefined;
}
