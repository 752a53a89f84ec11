/** The messages that wait in a manual cluster, and its cut links. */

import { assertDefined } from '#base/assert.ts';
import type { Message } from '#etcd/raft/message.ts';
import type { MessageAddress, MessageFamily } from '#protocol/manual-run.ts';
import { memberName } from '#runtime/manual/names.ts';

const FAMILIES: Partial<Record<Message['type'], MessageFamily>> = {
  MsgVote: 'vote',
  MsgVoteResp: 'vote-reply',
  MsgApp: 'append',
  MsgAppResp: 'append-reply',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat-reply',
};

type Route = Omit<MessageAddress, 'position'>;

export interface Envelope extends Route {
  readonly id: number;
  readonly message: Message;
}

export interface HandledMessage {
  readonly envelope: Envelope;
  readonly address: MessageAddress;
  readonly loss?: 'cut' | 'dead' | 'dropped' | undefined;
}

const linkKey = (a: string, b: string): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

export class ManualNetwork {
  /** Oldest first. */
  waiting: readonly Envelope[] = [];
  /** The messages that the current move has delivered or lost. */
  handled: HandledMessage[] = [];
  readonly #cut = new Set<string>();
  #sent = 0;

  isCut(a: string, b: string): boolean {
    return this.#cut.has(linkKey(a, b));
  }

  /** Cuts a link in both directions, and loses the messages on it. */
  cut(a: string, b: string): void {
    this.#cut.add(linkKey(a, b));
    for (const each of this.waiting) if (this.isCut(each.from, each.to)) this.take(each, 'cut');
  }

  heal(a: string, b: string): void {
    this.#cut.delete(linkKey(a, b));
  }

  /** A message that cannot arrive is lost at once, so that it doesn't clutter the picture. */
  send(message: Message, isReceiverUp: boolean): void {
    const envelope: Envelope = {
      id: ++this.#sent,
      from: memberName(message.from),
      to: memberName(message.to),
      family: assertDefined(FAMILIES[message.type], message.type),
      message,
    };
    this.waiting = [...this.waiting, envelope];
    if (this.isCut(envelope.from, envelope.to)) this.take(envelope, 'cut');
    else if (!isReceiverUp) this.take(envelope, 'dead');
  }

  duplicate(envelope: Envelope): void {
    this.waiting = [...this.waiting, { ...envelope, id: ++this.#sent }];
  }

  take(envelope: Envelope, loss?: HandledMessage['loss']): void {
    this.handled.push({ envelope, address: this.addressOf(envelope), loss });
    this.waiting = this.waiting.filter((each) => each !== envelope);
  }

  find(address: MessageAddress): Envelope | undefined {
    return this.#on(address)[address.position - 1];
  }

  addressOf(envelope: Envelope): MessageAddress {
    const { from, to, family } = envelope;
    return { from, to, family, position: this.#on(envelope).indexOf(envelope) + 1 };
  }

  #on({ from, to, family }: Route): readonly Envelope[] {
    return this.waiting.filter((m) => m.from === from && m.to === to && m.family === family);
  }
}
