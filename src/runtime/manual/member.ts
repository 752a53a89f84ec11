/** One member of a manual cluster: a Raft core, a synchronous disk and the value of `x`. */

import { AssertionError } from '#base/assert.ts';
import type { NodeId } from '#base/brand.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import type { ProcessStatus } from '#base/process-status.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import { decodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import type { Message } from '#etcd/raft/message.ts';
import { createRaftState, type RaftSettings } from '#etcd/raft/raft-state.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import { coreBroken } from '#etcd/server/contract/broken-rules.ts';
import type { ManualSetup } from '#protocol/manual-run.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { hasEntry, writtenValue } from '#runtime/manual/entries.ts';
import { memberName } from '#runtime/manual/names.ts';
import { RuleTracker } from '#runtime/rules/rule-tracker.ts';

/** A peer's message, or a local call. */
export type Input = Message | ((node: RawNode) => void);

/** What a member did in response to one input. */
export interface Reaction {
  readonly member: ManualMember;
  readonly events: RaftEvent[];
  readonly rules: RaftRule[];
  readonly sent: Message[];
  readonly applied: Entry[];
  /** The clients whose reads can be answered now. */
  readonly readers: string[];
}

const ruleSettings = (
  broken: readonly BrokenRule[] = [],
): Pick<RaftSettings, 'broken' | 'disableConfChangeValidation'> => ({
  broken: coreBroken({ broken }),
  disableConfChangeValidation: broken.includes('many-conf-changes'),
});

export class ManualMember {
  readonly id: NodeId;
  readonly name: string;
  /** Keeps its last state while the member is down. */
  node: RawNode;
  life: ProcessStatus = 'up';
  /** The assertion that stopped it. Only a broken rule can cause one. */
  crash: string | undefined;
  incarnation = 1;
  value: string | undefined;
  /** The log on disk, from index 1. */
  log: readonly Entry[] = [];
  /** The last entry that it lost at each index, unless that entry has come back. */
  readonly overwritten = new Map<number, Entry>();
  readonly #storage: MemoryStorage;
  readonly #tracker: RuleTracker;
  #setup: ManualSetup;
  #events: RaftEvent[] = [];

  constructor(id: NodeId, voters: readonly NodeId[], setup: ManualSetup) {
    this.id = id;
    this.name = memberName(id);
    this.#setup = setup;
    this.#tracker = new RuleTracker(setup.broken);
    const empty = new MemoryStorage().state();
    const confState = { ...empty.snapshot.confState, voters };
    this.#storage = MemoryStorage.from({ ...empty, snapshot: { ...empty.snapshot, confState } });
    this.node = this.#start();
    for (const event of this.#events) this.#tracker.event(event);
  }

  /** Whether it is up and believes that it leads. */
  get isLeader(): boolean {
    return this.life === 'up' && this.node.core.role.type === 'leader';
  }

  get term(): number {
    return this.node.core.term;
  }

  setBroken(broken: readonly BrokenRule[]): void {
    this.#setup = { ...this.#setup, broken };
    this.#tracker.broken = broken;
    const state = this.node.state();
    const settings = { ...state.core.settings, ...ruleSettings(broken) };
    this.node = RawNode.resume({ ...state, core: createRaftState({ ...state.core, settings }) });
  }

  /** Starts again from the disk. Call it inside {@link ManualMember.react}. */
  restart(): void {
    this.life = 'up';
    this.crash = undefined;
    this.value = undefined;
    this.incarnation++;
    this.node = this.#start();
  }

  /** Gives the core an input, and does all the work that follows from it. */
  react(input: Input): Reaction {
    const reaction: Reaction = {
      member: this,
      events: [],
      rules: [],
      sent: [],
      applied: [],
      readers: [],
    };
    this.#events = reaction.events;
    try {
      if (typeof input === 'function') input(this.node);
      else this.node.step(input);
      while (this.node.hasReady()) this.#handleReady(reaction);
    } catch (error) {
      if (!(error instanceof AssertionError)) throw error;
      this.life = 'crashed';
      this.crash = error.message;
    }
    reaction.rules.push(...this.#rulesOf(input, reaction));
    return reaction;
  }

  #rulesOf(input: Input, { events, sent }: Reaction): readonly RaftRule[] {
    return [
      ...(typeof input === 'function' ? [] : this.#tracker.received(input)),
      ...events.flatMap((event) => this.#tracker.event(event)),
      ...sent.flatMap((message) => this.#tracker.sent(message)),
    ];
  }

  #start(): RawNode {
    return RawNode.start({
      id: this.id,
      electionTicks: 10,
      heartbeatTicks: 1,
      maxEntriesPerMessage: this.#setup.maxAppendEntries ?? Infinity,
      stepDownOnRemoval: true,
      storage: this.#storage,
      prng: createPrng(1, this.name),
      onEvent: (event) => this.#events.push(event),
      ...ruleSettings(this.#setup.broken),
    });
  }

  #handleReady({ sent, applied, readers }: Reaction): void {
    const ready = this.node.ready();
    if (ready.hardState !== undefined) this.#storage.setHardState(ready.hardState);
    if (ready.entries.length > 0) this.#append(ready.entries);
    for (const entry of ready.committedEntries) {
      if (entry.type === 'EntryNormal') this.value = writtenValue(entry) ?? this.value;
      else this.node.applyConfChange(decodeConfChange(entry.type, entry.data));
      applied.push(entry);
    }
    sent.push(...ready.messages);
    // Only leaders take reads, and they have applied all that they committed.
    readers.push(...ready.readStates.map(({ context }) => fromUtf8(context)));
    this.node.advance();
  }

  #append(entries: readonly Entry[]): void {
    const before = [...this.overwritten.values(), ...this.log];
    this.#storage.append(entries);
    this.log = this.#storage.state().entries.slice(1);
    this.overwritten.clear();
    for (const entry of before)
      if (!hasEntry(this.log, entry)) this.overwritten.set(entry.index, entry);
  }
}
