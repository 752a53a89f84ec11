/** Runs the handlers of a solution that is loaded in QuickJS. */

import { valueAfter } from '#analysis/build-raft/value-after.ts';
import type {
  HandlerCall,
  HandlerResult,
  Program,
  RaftState,
} from '#protocol/build-raft/handler.ts';
import { checkState, checkEntry } from '#runtime/build-raft/answer/check-state.ts';
import { displayableState, originalState } from '#runtime/build-raft/answer/displayable-state.ts';
import { EffectList } from '#runtime/build-raft/answer/effect-list.ts';
import { ProblemError, mismatch } from '#runtime/build-raft/answer/problem.ts';
import type { Guest } from '#runtime/build-raft/guest.ts';
import type { HostFunction, Value } from '#runtime/build-raft/quickjs/machine.ts';

/** Ten million jumps and function calls, which take up to about a second. */
export const MAX_INTERRUPTS = 1000;
/** Enough for nearly every call of a correct solution. */
const USUAL_INTERRUPTS = 10;
/** The number of ordinary calls that take as long as the work between two interrupts. */
const CALLS_PER_INTERRUPT = 10;
/** With more repairs than this, copying the whole state in again is faster. */
const MAX_REPAIRS = 16;

export const SYNCHRONOUS_ONLY =
  'Handlers are synchronous, so async, await and promises cannot be used. ' +
  'Send a message or set a timer, and continue in onMessage or onTimer.';

export const notExported = (name: string): string =>
  `${name} is not exported. Export it by name: export function ${name}(…) {…}`;

function inputOf({ id, peers, maxLog, event }: HandlerCall): readonly unknown[] {
  switch (event.type) {
    case 'start':
      return [id, peers, maxLog, event.type];
    case 'timer':
      return [id, peers, maxLog, event.type, event.name];
    case 'message':
      return [id, peers, maxLog, event.type, event.from, event.message];
    case 'persisted':
      return [id, peers, maxLog, event.type, event.tag];
    case 'request':
      return [id, peers, maxLog, event.type, event.request];
  }
}

/** The host's side of `ctx`: the effects, random numbers and state machine of one call. */
class CallContext {
  readonly list: EffectList;
  #randomState: number;
  #store: HandlerCall['store'];
  /** The keys that this call has written. The caller's store never changes. */
  #written: Map<string, string> | undefined;

  constructor(call: HandlerCall, currentLine: (() => number | undefined) | undefined) {
    this.list = new EffectList(call.peers, currentLine);
    this.#randomState = call.seed;
    this.#store = call.store;
  }

  /** Draws from mulberry32. */
  random(): number {
    this.#randomState = (this.#randomState + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.#randomState ^ (this.#randomState >>> 15), this.#randomState | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  read(key: unknown): string {
    if (typeof key !== 'string')
      throw new ProblemError('invalid-argument', mismatch('The key to read', 'a string', key));
    const store = this.#store;
    return this.#written?.get(key) ?? (Object.hasOwn(store, key) ? store[key] : undefined) ?? '';
  }

  dump(): HandlerCall['store'] {
    return { ...this.#store, ...Object.fromEntries(this.#written ?? []) };
  }

  restore(snapshot: unknown): void {
    this.#store = this.list.restore(snapshot).store;
    this.#written = undefined;
  }

  /** @param readEntry returns the entry at a valid position of the handler's current array */
  apply(
    index: unknown,
    offset: number,
    length: number,
    readEntry: (position: number) => unknown,
  ): string {
    const position = this.list.apply(index, offset, offset + length - 1) - offset;
    const entry = readEntry(position);
    checkEntry(entry, position);
    if (entry.command === null) return '';
    const { operation } = entry.command;
    const value = valueAfter(this.read(operation.key), operation);
    if (operation.type !== 'get') (this.#written ??= new Map()).set(operation.key, value);
    return value;
  }
}

export class SandboxedProgram implements Program {
  private readonly guest: Guest;
  /** Undefined while the top-level code runs. */
  #context: CallContext | undefined;
  /**
   * Each member's latest state, if its original in QuickJS is as good as a fresh copy. The next
   * call usually starts from that state, so nothing has to be copied in.
   */
  readonly #resident = new Map<string, { readonly state: RaftState; readonly value: Value }>();
  #lastMessage: unknown;
  #mostInterrupts = 0;
  #hasExceededLimit = false;
  #calls = 0;
  readonly #changedVariables = new Set<string>();

  constructor(guest: Guest) {
    this.guest = guest;
    guest.connect(this.#hostFunctions());
  }

  call(call: HandlerCall, isTraced: boolean): HandlerResult {
    // A failure resets the variables, so look at them now and then.
    if (Number.isInteger(Math.log2(++this.#calls))) this.changedVariables();
    const first = this.#attempt(call, isTraced, USUAL_INTERRUPTS);
    if (!exceedsLimit(first)) return first;

    // The failure has restored the snapshot, so this attempt is independent of earlier calls. A
    // shrinker repeats a runaway call many times, so after the first one the limit drops to ten
    // times the most that this solution has needed. The final, traced replay has the full limit.
    const limit = this.#hasExceededLimit && !isTraced ? this.#reducedLimit() : MAX_INTERRUPTS;
    const second = this.#attempt(call, isTraced, limit);
    this.#hasExceededLimit ||= exceedsLimit(second);
    return second;
  }

  /** Makes a call without a second attempt, so that an observer sees it only once. */
  callOnce(call: HandlerCall): HandlerResult {
    return this.#attempt(call, false, USUAL_INTERRUPTS);
  }

  runawayCost(): number {
    return CALLS_PER_INTERRUPT * (USUAL_INTERRUPTS + this.#reducedLimit());
  }

  reload(): void {
    this.changedVariables();
    this.#reset();
  }

  /** Returns the top-level variables that handlers were seen to change. */
  changedVariables(): readonly string[] {
    const { guest } = this;
    try {
      const names = guest.machine.run(MAX_INTERRUPTS, () => guest.changedVariables());
      for (const name of names) this.#changedVariables.add(name);
    } catch {
      // The variables are too big to compare. This is only advice, so it must not fail a run.
      this.#reset();
    }
    return [...this.#changedVariables];
  }

  #attempt(call: HandlerCall, isTraced: boolean, maxInterrupts: number): HandlerResult {
    const { guest } = this;
    const context = new CallContext(call, isTraced ? () => guest.currentLine() : undefined);
    this.#context = context;
    try {
      const state = guest.machine.run(maxInterrupts, () => this.#execute(call));
      this.#mostInterrupts = Math.max(this.#mostInterrupts, guest.machine.interrupts);
      return { type: 'ok', state, effects: context.list.effects };
    } catch (error) {
      const { kind, message: detail, line, frames: stack } = guest.explain(error);
      this.#reset();
      return {
        type: 'error',
        problem: { kind, detail, line, stack, debug: context.list.debugOutput() },
      };
    } finally {
      this.#context = undefined;
    }
  }

  #reducedLimit(): number {
    return Math.min(MAX_INTERRUPTS, 10 * (this.#mostInterrupts + 1));
  }

  #reset(): void {
    this.guest.machine.restoreSnapshot();
    this.#resident.clear();
  }

  #execute(call: HandlerCall): RaftState {
    const { guest } = this;
    const { machine } = guest;
    const resident = this.#resident.get(call.id);
    const isResident = resident?.state === call.state;
    if (resident !== undefined && !isResident) machine.free(resident.value);
    const value = isResident ? resident.value : guest.copyIn(call.state);

    guest.dispatch(value, inputOf(call));
    // The handler may have caught the error that a limit caused. `explain` reports the limit.
    if (machine.isFull || machine.isInterrupted) throw new RangeError('limit exceeded');
    if (machine.hasPendingJob) throw new ProblemError('exception', SYNCHRONOUS_ONLY);

    const { reader } = machine;
    const after = reader.read(value, 'state', 'invalid-state', originalState(call.state));
    checkState(after, call.state);
    const state = displayableState(after);
    if (reader.isPristine && reader.repairs.length <= MAX_REPAIRS) {
      for (const repair of reader.repairs) guest.repair(repair);
      this.#resident.set(call.id, { state, value });
    } else {
      this.#resident.delete(call.id);
      machine.free(value);
    }
    return state;
  }

  #hostFunctions(): Record<string, HostFunction> {
    const { reader } = this.guest.machine;
    const read = (value: Value, name: string, previous?: unknown): unknown =>
      reader.read(value, name, 'invalid-argument', previous);
    return {
      send: this.#method(({ list }, argument) => {
        // Consecutive messages are often alike, so they share their parts.
        this.#lastMessage = read(argument(1), 'message', this.#lastMessage);
        list.send(read(argument(0), 'The recipient'), this.#lastMessage);
      }),
      setTimer: this.#method(({ list }, argument) =>
        list.setTimer(read(argument(0), "The timer's name"), read(argument(1), 'The duration')),
      ),
      cancelTimer: this.#method(({ list }, argument) =>
        list.cancelTimer(read(argument(0), "The timer's name")),
      ),
      random: this.#method((context) => context.random()),
      read: this.#method((context, argument) =>
        JSON.stringify(context.read(read(argument(0), 'The key'))),
      ),
      apply: this.#method((context, argument) => {
        const length = Number(read(argument(1), 'state.persistent.log.length'));
        const entryAt = (at: number) => read(argument(2), `state.persistent.log[${at}]`);
        const offset = Number(read(argument(3), 'state.persistent.snapshot.index'));
        const index = read(argument(0), 'The index');
        return JSON.stringify(context.apply(index, offset, length, entryAt));
      }),
      dump: this.#method((context) => JSON.stringify(context.dump())),
      restore: this.#method((context, argument) => context.restore(read(argument(0), 'snapshot'))),
      persist: this.#method(({ list }) => list.persist()),
      persistLater: this.#method(({ list }, argument) => {
        if (read(argument(1), 'onPersisted') !== 'function')
          throw new ProblemError('invalid-argument', notExported('onPersisted'));
        list.persistLater(read(argument(0), 'The tag'));
      }),
      reply: this.#method(({ list }, argument) =>
        list.reply(
          read(argument(0), 'request.clientId'),
          read(argument(1), 'request.seq'),
          read(argument(2), 'reply'),
        ),
      ),
      debug: this.#method(({ list }, argument) =>
        list.debug(this.guest.machine.heap.string(argument(0))),
      ),
    };
  }

  /** An invalid argument unwinds the interpreter from the host, so a handler cannot catch it. */
  #method(
    run: (context: CallContext, argument: (index: number) => Value) => ReturnType<HostFunction>,
  ): HostFunction {
    return (argument) => {
      try {
        return this.#context === undefined ? undefined : run(this.#context, argument);
      } catch (error) {
        if (error instanceof ProblemError) {
          error.line = this.guest.currentLine();
          error.frames = this.guest.currentFrames();
        }
        throw error;
      }
    };
  }
}

export function exceedsLimit(result: HandlerResult): boolean {
  if (result.type === 'ok') return false;
  return result.problem.kind === 'too-slow' || result.problem.kind === 'out-of-memory';
}
