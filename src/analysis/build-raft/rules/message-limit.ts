/**
 * The rule that a member sends at most 10,000 messages in a second of its own clock.
 *
 * The limit is meant for message storms, so the environment must not be able to cause a failure:
 * - Seconds are measured on a clock that keeps up with both the simulation and every timer. A slow
 *   or stopped clock therefore does not stretch them, and a fast one does not fill them.
 * - Delayed messages can arrive all at once. For a second afterward, one message in answer to each
 *   of them, or to such an answer, counts only in part. It has to count, or a storm might not end.
 */

import { exchangesIn, whyEndless } from '#analysis/build-raft/rules/causes/exchanges.ts';
import { trigger } from '#analysis/build-raft/rules/causes/history.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Observation } from '#analysis/build-raft/rules/run-so-far.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const LIMIT = 10_000;
const WINDOW_MS = 1000;
/** Just above the delay of a healthy link. */
const LATE_MS = 11;
/** The weight of a message. An answer to a backlog weighs 1. */
const FULL_WEIGHT = 5;

interface Sender {
  readonly deadlines: Map<string, number>;
  readonly calls: { readonly time: number; readonly weight: number }[];
  /** The first of `calls` that is within the window, and their weight from there on. */
  oldest: number;
  weight: number;
}

export class MessageLimit {
  readonly #senders = new Map<string, Sender>();
  /** For each call that sent messages, its time and that of the last late message behind it. */
  readonly #sent = new Map<number | undefined, { readonly at: number; readonly lateAt: number }>();
  /** How far the clock is ahead of the simulation. */
  #lead = 0;

  check({ run, call }: Observation): Violation | undefined {
    const { member, at, event } = call;
    const sender = this.#sender(member);
    if (event.type === 'timer')
      this.#lead = Math.max(this.#lead, (sender.deadlines.get(event.name) ?? 0) - at);
    const time = at + this.#lead;
    let count = 0;
    for (const effect of call.effects) {
      if (effect.type === 'send') count++;
      else if (effect.type === 'setTimer') sender.deadlines.set(effect.name, time + effect.ms);
    }
    if (count === 0) return undefined;

    const lateAt = this.#lateAt(call);
    this.#sent.set(call.id, { at, lateAt });
    const weight = count * FULL_WEIGHT - (at - lateAt < WINDOW_MS ? FULL_WEIGHT - 1 : 0);
    sender.calls.push({ time, weight });
    sender.weight += weight;
    let oldest = sender.calls[sender.oldest];
    while (oldest !== undefined && oldest.time <= time - WINDOW_MS) {
      sender.weight -= oldest.weight;
      oldest = sender.calls[++sender.oldest];
    }
    if (sender.weight <= LIMIT * FULL_WEIGHT) return undefined;
    const exchange = [...exchangesIn(run.events.slice(-2 * LIMIT))].findLast(
      ({ request, reply }) =>
        reply.at > at - WINDOW_MS && [request.member, reply.member].includes(member),
    );
    return {
      rule: 'resource-limit',
      facts: [
        fact('message-storm', call, { member }),
        ...(exchange === undefined ? trigger(run, call) : whyEndless(run, exchange)),
      ],
      members: [member],
      indexes: [],
    };
  }

  #lateAt({ at, event, cause }: HandlerRan): number {
    const origin = event.type === 'message' ? this.#sent.get(cause) : undefined;
    if (origin === undefined) return -Infinity;
    return at - origin.at > LATE_MS ? at : origin.lateAt;
  }

  #sender(member: string): Sender {
    let sender = this.#senders.get(member);
    if (sender === undefined) {
      sender = { deadlines: new Map(), calls: [], oldest: 0, weight: 0 };
      this.#senders.set(member, sender);
    }
    return sender;
  }
}
