/**
 * Runs a trusted solution directly in the host's JavaScript engine, for tests and measurements.
 * It is much faster than the sandbox, but has no limits and checks only that data is plain.
 */

import { transform } from 'sucrase';
import { valueAfter } from '#analysis/build-raft/value-after.ts';
import type {
  ClientReply,
  ClientRequest,
  Effect,
  HandlerCall,
  Program,
  RaftMessage,
  RaftState,
  Snapshot,
} from '#protocol/build-raft/handler.ts';

type Handlers = Partial<Record<string, (...args: unknown[]) => void>>;

/**
 * Copies plain data as a JSON round trip would. Parts that equal those of `previous` are shared
 * with it, so that a run does not keep one copy of the log per event.
 */
function copyValue(value: unknown, previous?: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  if (Array.isArray(value)) {
    const old: readonly unknown[] = Array.isArray(previous) ? previous : [];
    const items: unknown[] = [];
    for (let i = 0; i < value.length; i++) items.push(copyValue(value[i], old[i]));
    const isSame = items.length === old.length && items.every((item, i) => item === old[i]);
    return isSame && old === previous ? previous : items;
  }
  if (!isPlainObject(value)) throw new TypeError(`this ${typeof value} is not plain data`);
  const old = isPlainObject(previous) ? previous : undefined;
  const oldKeys = old === undefined ? [] : Object.keys(old);
  const fields: Record<string, unknown> = {};
  let isSame = old !== undefined;
  let count = 0;
  for (const key in value) {
    if (value[key] === undefined) continue;
    const field = copyValue(value[key], old?.[key]);
    fields[key] = field;
    isSame &&= key === oldKeys[count++] && field === old?.[key];
  }
  return isSame && count === oldKeys.length ? old : fields;
}

const isPlainObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

// A copy has the shape of its original.
const copy = <T>(value: T, previous?: T): T => copyValue(value, previous) as T;

/** The generator behind `ctx.random`, which must match the sandbox's. */
function mulberry32(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), state | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

function createContext(call: HandlerCall, state: RaftState, effects: Effect[]): object {
  const written = new Map<string, string>();
  let { store } = call;
  const read = (key: string): string =>
    written.get(key) ?? (Object.hasOwn(store, key) ? store[key] : undefined) ?? '';
  return {
    id: call.id,
    peers: [...call.peers],
    random: mulberry32(call.seed),
    maxLog: call.maxLog ?? null,
    read,
    dump: () => ({ ...store, ...Object.fromEntries(written) }),
    restore(original: Snapshot) {
      const snapshot = copy(original);
      effects.push({ type: 'restore', snapshot });
      ({ store } = snapshot);
      written.clear();
    },
    persist: () => void effects.push({ type: 'persist' }),
    persistLater: (tag: number) => void effects.push({ type: 'persistLater', tag }),
    send(to: string, message: RaftMessage) {
      if (!call.peers.includes(to)) throw new RangeError(`${to} is not a peer`);
      effects.push({ type: 'send', to, message: copy(message) });
    },
    setTimer(name: string, ms: number) {
      if (!(ms >= 1 && ms < Infinity)) throw new RangeError(`${ms} is not a valid duration`);
      effects.push({ type: 'setTimer', name, ms });
    },
    cancelTimer: (name: string) => void effects.push({ type: 'cancelTimer', name }),
    debug: (text: string) => void effects.push({ type: 'debug', text }),
    reply({ clientId, seq }: ClientRequest, reply: ClientReply) {
      effects.push({ type: 'reply', clientId, seq, reply: copy(reply) });
    },
    apply(index: number): string {
      const position = index - (state.persistent.snapshot?.index ?? 0);
      const entry = state.persistent.log[position];
      if (entry === undefined || position < 1) throw new RangeError(`no entry at index ${index}`);
      effects.push({ type: 'apply', index });
      if (entry.command === null) return '';
      const { operation } = entry.command;
      const value = valueAfter(read(operation.key), operation);
      if (operation.type !== 'get') written.set(operation.key, value);
      return value;
    },
  };
}

function dispatch(handlers: Handlers, call: HandlerCall, state: RaftState, ctx: object): void {
  const event = copy(call.event);
  switch (event.type) {
    case 'start':
      return handlers['onStart']?.(state, ctx);
    case 'timer':
      return handlers['onTimer']?.(state, ctx, event.name);
    case 'message':
      return handlers['onMessage']?.(state, ctx, event.from, event.message);
    case 'persisted':
      return handlers['onPersisted']?.(state, ctx, event.tag);
    case 'request':
      return handlers['onClientRequest']?.(state, ctx, event.request);
  }
}

export function nativeProgram(source: string): Program {
  const { code } = transform(source, {
    transforms: ['typescript', 'imports'],
    disableESTransforms: true,
  });
  // oxlint-disable-next-line no-new-func, no-implied-eval -- The source is one of our own fixtures.
  const module = new Function('exports', code);
  let handlers: Handlers = {};
  const reload = (): void => {
    handlers = {};
    Reflect.apply(module, undefined, [handlers]);
  };
  reload();
  return {
    manualDisk: Object.is(handlers['manualDisk'], true),
    reload,
    call(call) {
      const state = copy(call.state);
      const effects: Effect[] = [];
      try {
        dispatch(handlers, call, state, createContext(call, state, effects));
        return { type: 'ok', state: copy(state, call.state), effects };
      } catch (error) {
        return { type: 'error', problem: { kind: 'exception', detail: String(error) } };
      }
    },
  };
}
