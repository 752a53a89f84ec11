/**
 * A Raft node with etcd-io/raft's contract: no I/O, clock or threads. The application calls `tick`
 * and `step`, takes pending work from `ready`, performs it, and then calls `advance`.
 *
 * docs/internals/raft.md maps the rules of the paper to this folder.
 */

import { assert } from '#base/assert.ts';
import { NO_NODE, term as termOf, type NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { ManualAction } from '#base/manual-action.ts';
import {
  confChangeEntryType,
  encodeConfChange,
  type ConfChange,
} from '#etcd/raft/membership/conf-change-entry.ts';
import { isTracked, type Configuration } from '#etcd/raft/membership/configuration.ts';
import type { RaftState, RaftSettings } from '#etcd/raft/raft-state.ts';
import { decide } from '#etcd/raft/takeover/decide.ts';
import type { Proposal } from '#etcd/raft/log/entry.ts';
import { formatRaftError, type StepResult } from '#etcd/raft/error.ts';
import {
  isLocalMessage,
  isResponseMessage,
  isStorageThread,
  type Message,
  type MsgProp,
} from '#etcd/raft/message.ts';
import {
  acceptReady,
  collectReady,
  hasReady,
  initialPrevReadyState,
  type Ready,
  type PrevReadyState,
} from '#etcd/raft/ready.ts';
import { applyConfChange } from '#etcd/raft/reconfigure.ts';
import { settingsOf, startCore, type RaftConfig } from '#etcd/raft/start.ts';
import type { ConfState } from '#etcd/raft/state.ts';
import { basicStatusOf, type BasicStatus, type Status } from '#etcd/raft/status.ts';
import { step } from '#etcd/raft/step/step.ts';
import { tick } from '#etcd/raft/step/tick.ts';
import { checkMessage, checkProposal } from '#etcd/raft/step/validate.ts';

const NO_TERM = termOf(0);

/** A node's checkpointed state, excluding its storage. See checkpoint.ts. */
export interface RawNodeState {
  readonly core: RaftState;
  readonly marks: PrevReadyState;
  readonly stepsOnAdvance: readonly Message[];
}

export class RawNode {
  readonly #core: RaftState;
  readonly #marks: PrevReadyState;
  /** Messages that {@link RawNode.advance} will step for the outstanding Ready. */
  #stepsOnAdvance: readonly Message[];
  #isReadyOut: boolean;

  private constructor(state: RawNodeState) {
    this.#core = state.core;
    this.#marks = state.marks;
    this.#stepsOnAdvance = state.stepsOnAdvance;
    this.#isReadyOut = state.stepsOnAdvance.length > 0;
  }

  /**
   * Starts a node from its storage.
   * @throws AssertionError if the settings or the storage are inconsistent
   */
  static start(config: RaftConfig): RawNode {
    const core = startCore(settingsOf(config));
    return new RawNode({ core, marks: initialPrevReadyState(core), stepsOnAdvance: [] });
  }

  /** Resumes a node from a checkpoint (checkpoint.ts). */
  static resume(state: RawNodeState): RawNode {
    return new RawNode(state);
  }

  /** Returns the internal state for checkpoints. The caller must not modify it. */
  state(): RawNodeState {
    return { core: this.#core, marks: this.#marks, stepsOnAdvance: this.#stepsOnAdvance };
  }

  get core(): RaftState {
    return this.#core;
  }

  get id(): NodeId {
    return this.#core.id;
  }

  get settings(): RaftSettings {
    return this.#core.settings;
  }

  /** This node's active configuration. */
  get configuration(): Configuration {
    return this.#core.config;
  }

  /** Advances the logical clock by one tick. */
  tick(): void {
    tick(this.#core);
  }

  /** Starts an election, or a pre-vote if enabled. */
  campaign(): void {
    this.#local({ type: 'MsgHup', from: NO_NODE, to: NO_NODE, term: NO_TERM });
  }

  /**
   * Simulates an election timeout with no contact from any peer. A leader steps down unless it is a
   * quorum on its own (dissertation §6.2).
   */
  loseQuorum(): void {
    const { id, role } = this.#core;
    if (role.type !== 'leader') return;
    for (const [peer, progress] of role.progress) if (peer !== id) progress.recentActive = false;
    this.#local({ type: 'MsgCheckQuorum', from: NO_NODE, to: NO_NODE, term: NO_TERM });
  }

  /**
   * Proposes one entry. An error means that it was not appended. Even without an error, it may be
   * lost.
   */
  propose(data: Bytes): StepResult {
    return this.proposeBatch([{ type: 'EntryNormal', data }]);
  }

  /** Proposes entries atomically: either all are appended in order, or none. */
  proposeBatch(entries: readonly Proposal[]): StepResult {
    const message: MsgProp = {
      type: 'MsgProp',
      from: this.#core.id,
      to: NO_NODE,
      term: NO_TERM,
      entries,
    };
    return checkProposal(message) ?? this.#local(message);
  }

  /**
   * Proposes a configuration change. If it is not allowed now, an empty entry is appended instead.
   */
  proposeConfChange(change: ConfChange): StepResult {
    const entries = [{ type: confChangeEntryType(change), data: encodeConfChange(change) }];
    return this.#local({ type: 'MsgProp', from: NO_NODE, to: NO_NODE, term: NO_TERM, entries });
  }

  /**
   * Applies a committed configuration change. Call this for every change, in log order. To reject
   * one, the application applies it with node ID 0, which is a no-op.
   * @returns the configuration to store in snapshots
   */
  applyConfChange(change: ConfChange): ConfState {
    return applyConfChange(this.#core, change);
  }

  /**
   * Processes a message from another node or a storage thread. Returns an error for messages that
   * no correct node would send.
   * @param decision the user's manual choice of how to handle the message, or undefined for normal
   * processing
   */
  step(message: Message, decision?: ManualAction): StepResult {
    if (!isStorageThread(message.from)) {
      if (isLocalMessage(message.type))
        return { type: 'step-local-message', message: message.type };
      if (isResponseMessage(message.type) && !isTracked(this.#core.config, message.from))
        return { type: 'peer-not-found', peer: message.from };
      const error = checkMessage(this.#core, message);
      if (error !== undefined) return error;
    }
    return decision === undefined
      ? step(this.#core, message)
      : decide(this.#core, message, decision);
  }

  #local(message: Message): StepResult {
    return step(this.#core, message);
  }

  /** Steps a local message, skipping the checks in {@link RawNode.step}. */
  stepLocal(message: Message): StepResult {
    return this.#local(message);
  }

  /** Returns whether {@link RawNode.ready} has pending work. */
  hasReady(): boolean {
    return hasReady(this.#core, this.#marks);
  }

  /**
   * Takes all pending work. Without asynchronous storage, call `advance` before taking the next
   * Ready.
   */
  ready(): Ready {
    assert(!this.#isReadyOut, 'a second Ready was taken without advance');
    const ready = collectReady(this.#core, this.#marks);
    this.#stepsOnAdvance = acceptReady(this.#core, this.#marks, ready);
    this.#isReadyOut = this.#stepsOnAdvance.length > 0;
    return ready;
  }

  /** Returns the pending work without consuming it. */
  peekReady(): Ready {
    return collectReady(this.#core, this.#marks);
  }

  /** Reports that the last Ready has been persisted, sent and applied. */
  advance(): void {
    assert(
      !this.#core.settings.asyncStorageWrites,
      'advance is not used with asynchronous storage writes',
    );
    const steps = this.#stepsOnAdvance;
    this.#stepsOnAdvance = [];
    this.#isReadyOut = false;
    for (const message of steps) {
      const error = step(this.#core, message);
      assert(
        error === undefined,
        () =>
          `a node's own answer is refused: ${error === undefined ? '' : formatRaftError(error)}`,
      );
    }
  }

  /**
   * Requests a read index. It arrives as a ReadState with this context, unless the request is lost.
   */
  readIndex(context: Bytes): void {
    assert(context.length > 0, 'a read request needs a context');
    this.#local({ type: 'MsgReadIndex', from: NO_NODE, to: NO_NODE, term: NO_TERM, context });
  }

  /** Transfers leadership to `transferee`. A follower forwards the request to its leader. */
  transferLeader(transferee: NodeId): void {
    this.#local({ type: 'MsgTransferLeader', from: transferee, to: NO_NODE, term: NO_TERM });
  }

  /** Forgets the current leader, so that this node can vote immediately. */
  forgetLeader(): void {
    this.#local({ type: 'MsgForgetLeader', from: NO_NODE, to: NO_NODE, term: NO_TERM });
  }

  /** Reports that the last message to `id` was not delivered. */
  reportUnreachable(id: NodeId): void {
    this.#local({ type: 'MsgUnreachable', from: id, to: NO_NODE, term: NO_TERM });
  }

  /**
   * Reports the outcome of sending a snapshot to `id`. Without this, the peer stays paused until it
   * responds.
   */
  reportSnapshot(id: NodeId, outcome: 'finish' | 'failure'): void {
    this.#local({
      type: 'MsgSnapStatus',
      from: id,
      to: NO_NODE,
      term: NO_TERM,
      reject: outcome === 'failure',
    });
  }

  /**
   * Overrides the randomized election timeout until the next reset.
   * @param ticks at least 1
   */
  setRandomizedElectionTimeout(ticks: number): void {
    assert(ticks >= 1, () => `an election timeout of ${ticks} ticks`);
    this.#core.randomizedElectionTimeout = ticks;
  }

  basicStatus(): BasicStatus {
    return basicStatusOf(this.#core);
  }

  status(): Status {
    return { ...basicStatusOf(this.#core), config: this.#core.config };
  }
}
