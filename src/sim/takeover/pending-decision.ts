/**
 * Finds a member's next decision. The next step runs on copies of the simulator and the member,
 * which reveals the default action without changing the run.
 */

import type { ProgramRegistry } from '#terminal/program.ts';
import { isRuleDisabled } from '#etcd/server/contract/broken-rules.ts';
import { raftMessageIn } from '#etcd/server/contract/envelope.ts';
import type { InboxItem, MemberStatus, StepInput } from '#etcd/server/contract/step.ts';
import type { ManualAction, ManualPromptKind } from '#base/manual-action.ts';
import { decodeEvent } from '#etcd/raft/codec/event-codec.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { Message } from '#etcd/raft/message.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { deriveDefaultAction, type DefaultAction } from '#sim/takeover/default-action.ts';
import { choicesFor, decisionKindOf, type MemberRaftState } from '#sim/takeover/question.ts';
import type { InFlightMessage } from '#sim/state/event-queue.ts';
import type { MemberCheckpoint, RestoreInfo } from '#sim/state/member-host.ts';
import { restoreInfo } from '#sim/simulator/checkpoint.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import { decodeTrace } from '#etcd/trace/event.ts';

/** A decision that a member is about to make. */
export interface PendingDecision {
  /** The event that sent the message. */
  readonly event: number;
  /** Virtual time (µs) at which the message arrives. */
  readonly at: number;
  readonly kind: ManualPromptKind;
  readonly message: Message;
  /** The member's state when the message arrives. */
  readonly standing: MemberRaftState;
  /** Whether the member runs with CheckQuorum. */
  readonly checkQuorum: boolean;
  readonly choices: readonly ManualAction[];
  /** The member's action unless the user overrides it. */
  readonly own: DefaultAction;
}

interface DueMessage {
  readonly flight: InFlightMessage;
  readonly message: Message | undefined;
  /** Whether the user has already overridden it. */
  readonly isDecided: boolean;
}

/** Returns the peer messages that reach a member in the next step, in order. */
function dueFor(sim: Simulator, actor: number): readonly DueMessage[] {
  const next = sim.nextStepAt();
  if (next === undefined || sim.core.slots[actor - 1]?.life !== 'up') return [];
  // This runs before every step with many messages in flight, so sort only the due ones.
  const entries = sim.core.agenda.entries().filter(({ at, item }) => {
    return (
      at <= next &&
      item.type === 'peer' &&
      item.flight.to === actor &&
      item.flight.lost === undefined
    );
  });
  const sorted =
    entries.length < 2 ? entries : [...entries].sort((a, b) => a.at - b.at || a.seq - b.seq);
  return sorted.flatMap(({ item }) =>
    item.type === 'peer'
      ? [
          {
            flight: item.flight,
            message: raftMessageIn(item.message),
            isDecided: item.decision !== undefined,
          },
        ]
      : [],
  );
}

/**
 * Returns whether a message needs no decision in any role. Most messages in a stable cluster do
 * not.
 */
const isRoutine = (message: Message | undefined, term: number): boolean =>
  message === undefined ||
  ((message.type === 'MsgHeartbeat' || message.type === 'MsgHeartbeatResp') &&
    message.term === term);

/**
 * Returns whether {@link findPendingDecision} must be called before the next step.
 * @param isAnswered Whether the message with this event ID has already been decided.
 */
export function mayHavePendingDecision(
  sim: Simulator,
  actor: number,
  isAnswered: (event: number) => boolean,
): boolean {
  const term = sim.core.slots[actor - 1]?.status?.term ?? 0;
  return dueFor(sim, actor).some(
    ({ flight, message, isDecided }) =>
      !isDecided && !isAnswered(flight.sent) && !isRoutine(message, term),
  );
}

/**
 * Returns the member's first open decision in the next step.
 * @param checkpoint The member's current state.
 */
export function findPendingDecision(
  sim: Simulator,
  programs: ProgramRegistry,
  checkpoint: MemberCheckpoint,
  isAnswered: (event: number) => boolean,
): PendingDecision | undefined {
  const { actor } = checkpoint;
  const due = dueFor(sim, actor);
  const copy = Simulator.restore({ spec: sim.spec(), programs }, sim.save());
  const how = restoreInfo(copy, actor);
  if (how === undefined || due.length === 0) return undefined;
  const { at, work } = copy.collect();
  const ops = work.find((each) => each.actor === actor)?.ops ?? [];
  const [op] = ops;
  // A member that is killed or started in this step decides nothing.
  if (op?.type !== 'step' || ops.length > 1) return undefined;
  const member = new MemberCopy(checkpoint, how, op.input, sim.core.slots[actor - 1]?.status);
  const checkQuorum = how.config.checkQuorum && !isRuleDisabled(how.config, 'no-check-quorum');
  for (const item of op.input.items) {
    const place = item.type === 'peer' ? due[member.heard] : undefined;
    const isOpen =
      place?.message !== undefined && !place.isDecided && !isAnswered(place.flight.sent);
    const found = isOpen ? member.ask(item, place.message) : void member.take(item);
    if (found !== undefined && place !== undefined)
      return { event: place.flight.sent, at, checkQuorum, ...found };
    if (member.hasEnded) return undefined;
  }
  return undefined;
}

/** A copy of a member that processes a step's items one at a time. */
class MemberCopy {
  readonly #actor: number;
  readonly #input: StepInput;
  readonly #host = createEtcdHost();
  #status: MemberStatus | undefined;
  /** Number of peer messages processed. */
  heard = 0;
  hasEnded = false;

  constructor(
    checkpoint: MemberCheckpoint,
    how: RestoreInfo,
    input: StepInput,
    status: MemberStatus | undefined,
  ) {
    this.#actor = checkpoint.actor;
    this.#input = input;
    this.#status = status;
    this.#host.restore(checkpoint, how);
  }

  /** @returns The Raft events that the item caused. */
  take(item: InboxItem): readonly RaftEvent[] {
    const { halt, status, trace } = this.#host.step(this.#actor, { ...this.#input, items: [item] });
    this.hasEnded = halt !== undefined;
    this.#status = status;
    if (item.type === 'peer') this.heard++;
    return decodeTrace(trace).flatMap((event) =>
      event.type === 'raft' ? [decodeEvent(event.event)] : [],
    );
  }

  /** Processes a message and returns the decision it required, if any. */
  ask(
    item: InboxItem,
    message: Message,
  ): Omit<PendingDecision, 'event' | 'at' | 'checkQuorum'> | undefined {
    const raft = this.#host.inspect(this.#actor, { type: 'raft' });
    const standing = this.#status && raft && { status: this.#status, raft };
    const events = this.take(item);
    const kind = standing && decisionKindOf(message, standing);
    const own = kind && deriveDefaultAction(kind, message, standing, events);
    return (
      kind &&
      own && {
        kind,
        message,
        standing,
        choices: choicesFor(kind, message, standing, own.decision),
        own,
      }
    );
  }
}
