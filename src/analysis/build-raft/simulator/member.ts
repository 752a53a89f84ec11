/** What the harness keeps for each member, and how a handler's effects change it. */

import { valueAfter } from '#analysis/build-raft/value-after.ts';
import { compacted } from '#protocol/build-raft/compacted.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { HandlerCall, HandlerEvent, RaftState } from '#protocol/build-raft/handler.ts';

export interface Member {
  readonly id: string;
  readonly peers: readonly string[];
  isUp: boolean;
  state: RaftState;
  store: Readonly<Record<string, string>>;
  /** The timers that are set, with their durations and the events that set them. */
  readonly timers: Map<string, { readonly ms: number; readonly setBy: number }>;
}

const INITIAL: RaftState = {
  persistent: { currentTerm: 0, votedFor: null, log: [{ term: 0, command: null }], extra: {} },
  volatile: {
    role: 'follower',
    leaderId: null,
    commitIndex: 0,
    lastApplied: 0,
    nextIndex: {},
    matchIndex: {},
    extra: {},
  },
};

export const newMember = (id: string, all: readonly string[]): Member => ({
  id,
  peers: all.filter((other) => other !== id),
  isUp: false,
  state: INITIAL,
  store: {},
  timers: new Map(),
});

/** @param persistent the state on disk, if it can differ from the one in memory */
export function crashMember(member: Member, persistent = member.state.persistent): void {
  member.isUp = false;
  member.state = { persistent, volatile: INITIAL.volatile };
  member.store = {};
  member.timers.clear();
}

/** Returns the input for a member's next handler. */
export function callOf(
  { id, peers, state, store }: Member,
  seed: number,
  event: HandlerEvent,
  maxLog: number | undefined,
): HandlerCall {
  const call = { id, peers, seed, state: compacted(state), store, event };
  return maxLog === undefined ? call : { ...call, maxLog };
}

export function recordCall(member: Member, { id, after, effects }: HandlerRan): void {
  member.state = after;
  for (const effect of effects) {
    if (effect.type === 'setTimer') member.timers.set(effect.name, { ms: effect.ms, setBy: id });
    if (effect.type === 'cancelTimer') member.timers.delete(effect.name);
    if (effect.type === 'restore') member.store = effect.snapshot.store;
    if (effect.type !== 'apply') continue;
    const operation = after.persistent.log[effect.index]?.command?.operation;
    if (operation === undefined || operation.type === 'get') continue;
    const { key } = operation;
    const value = Object.hasOwn(member.store, key) ? member.store[key] : undefined;
    member.store = { ...member.store, [key]: valueAfter(value ?? '', operation) };
  }
}
