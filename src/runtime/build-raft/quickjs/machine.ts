/**
 * One QuickJS interpreter with its own memory and limits. It calls the C interface directly,
 * because the library's handle objects cost more than a typical handler does.
 */

import loadModule from '@jitl/quickjs-wasmfile-release-sync/emscripten-module';
import { assertDefined, elementAt } from '#base/assert.ts';
import { CALL_SECONDS, MEMORY_MIB } from '#protocol/build-raft/limits.ts';
import { startStopwatch } from '#runtime/build-raft/deadline/stopwatch.ts';
import { DataReader } from '#runtime/build-raft/quickjs/data-reader.ts';
import { Heap, TAG, VALUE_SIZE } from '#runtime/build-raft/quickjs/heap.ts';

type Module = Awaited<ReturnType<typeof loadModule>>;

/** The address of a `JSValue`, in the words that {@link Heap} uses. */
export type Value = number;

/** Receives a function that returns each argument. Its result is a number, a string or nothing. */
export type HostFunction = (argument: (index: number) => Value) => number | string | void;

const PAGES_PER_MIB = 16;
/** The least that the WebAssembly module accepts. */
const INITIAL_MIB = 16;
/** Allows at most 750 calls. The stack of a Chromium worker runs out after about 820. */
const STACK_BYTES = 128 * 1024;
const MAX_ARGUMENTS = 4;
const EVAL_AS_MODULE = 1;
const PROMISE_FULFILLED = 1;

/** A value that the guest code threw. */
export class GuestError extends Error {
  readonly thrown: Value;

  constructor(thrown: Value) {
    super('uncaught exception in QuickJS');
    this.thrown = thrown;
  }
}

/** Grows to its maximum in one step, so that the limit does not depend on earlier calls. */
class CappedMemory extends WebAssembly.Memory {
  isExhausted = false;
  onGrow: (() => void) | undefined;

  constructor() {
    super({ initial: INITIAL_MIB * PAGES_PER_MIB, maximum: MEMORY_MIB * PAGES_PER_MIB });
  }

  override grow(pages: number): number {
    try {
      const before = super.grow(Math.max(pages, (MEMORY_MIB - INITIAL_MIB) * PAGES_PER_MIB));
      this.onGrow?.();
      return before;
    } catch (error) {
      this.isExhausted = true;
      throw error;
    }
  }
}

function bindInterface(module: Module) {
  const bind = (name: string, stringAt?: number): ((...args: (number | string)[]) => number) => {
    const types = Array.from({ length: stringAt ?? 0 }, () => 'number' as const);
    return module.cwrap(name, 'number', stringAt === undefined ? [] : [...types, 'string']);
  };
  return {
    newRuntime: bind('QTS_NewRuntime'),
    newContext: bind('QTS_NewContext'),
    setMaxStackSize: bind('QTS_RuntimeSetMaxStackSize'),
    enableInterrupts: bind('QTS_RuntimeEnableInterruptHandler'),
    evaluate: bind('QTS_Eval', 3),
    call: bind('QTS_Call'),
    resolveException: bind('QTS_ResolveException'),
    getUndefined: bind('QTS_GetUndefined'),
    getProperty: bind('QTS_GetProp'),
    newFunction: bind('QTS_NewFunction', 1),
    newNumber: bind('QTS_NewFloat64'),
    newString: bind('QTS_NewString'),
    free: bind('QTS_FreeValuePointer'),
    isJobPending: bind('QTS_IsJobPending'),
    runJobs: bind('QTS_ExecutePendingJob'),
    promiseState: bind('QTS_PromiseState'),
    promiseResult: bind('QTS_PromiseResult'),
  };
}

export class Machine {
  private readonly module: Module;
  private readonly memory: CappedMemory;
  readonly heap: Heap;
  readonly reader: DataReader;
  /** The interrupts during the current `run`. QuickJS makes one per 10,000 jumps and calls. */
  interrupts = 0;
  #maxInterrupts = Infinity;
  #stopwatch = startStopwatch();
  #snapshot: Uint8Array | undefined;
  #task: (() => void) | undefined;
  readonly #c: ReturnType<typeof bindInterface>;
  readonly #runtime: number;
  readonly #context: number;
  readonly #undefined: number;
  readonly #argumentList: number;
  readonly #functions: HostFunction[] = [];
  readonly #encoder = new TextEncoder();
  readonly #runTask: (unused: string) => void;

  static async create(): Promise<Machine> {
    const wasmMemory = new CappedMemory();
    return new Machine(await loadModule({ wasmMemory }), wasmMemory);
  }

  private constructor(module: Module, memory: CappedMemory) {
    this.module = module;
    this.memory = memory;
    const c = bindInterface(module);
    this.#c = c;
    this.#runtime = c.newRuntime();
    this.#context = c.newContext(this.#runtime, 0);
    this.#undefined = c.getUndefined();
    this.#argumentList = module._malloc(4 * MAX_ARGUMENTS);
    c.setMaxStackSize(this.#runtime, STACK_BYTES);
    c.enableInterrupts(this.#runtime);

    const heap = new Heap(this.#runtime >> 2);
    this.heap = heap;
    memory.onGrow = () => heap.attach(memory.buffer);
    memory.onGrow();
    Object.assign(module, {
      _runTask: () => this.#task?.(),
      callbacks: {
        shouldInterrupt: () => Number(this.#shouldInterrupt()),
        callFunction: (_: unknown, _c: number, _t: number, _n: number, list: number, id: number) =>
          this.#callHost(id, list >> 2),
        freeHostRef: () => undefined,
      },
    });
    // A host exception skips the C code that resets the stack pointer. Emscripten saves and
    // restores that pointer around any function that takes a string.
    this.#runTask = module.cwrap('runTask', null, ['string']);

    const prototypeOf = (code: string) => heap.prototypeOf(heap.object(this.evaluate(code)));
    this.reader = new DataReader(heap, prototypeOf('({})'), prototypeOf('[]'));
  }

  /** Whether an allocation has failed. This stays true even if the guest catches the error. */
  get isFull(): boolean {
    return this.memory.isExhausted;
  }

  get isInterrupted(): boolean {
    return this.interrupts > this.#maxInterrupts;
  }

  get hasPendingJob(): boolean {
    return this.#c.isJobPending(this.#runtime) !== 0;
  }

  /**
   * Runs a task that calls guest code. If the task throws, the interpreter may be in any state and
   * must be restored.
   */
  run<T>(maxInterrupts: number, task: () => T): T {
    this.interrupts = 0;
    this.#maxInterrupts = maxInterrupts;
    this.reader.resetSize();
    let outcome: { readonly value: T } | { readonly error: unknown } | undefined;
    this.#task = () => {
      try {
        outcome = { value: task() };
      } catch (error) {
        outcome = { error };
      }
    };
    this.#runTask('');
    const result = assertDefined(outcome, 'outcome of the task');
    if ('error' in result) throw result.error;
    return result.value;
  }

  saveSnapshot(): void {
    this.#snapshot = this.module.HEAPU8.slice();
  }

  /** Returns to the snapshot. Values that were created after it become invalid. */
  restoreSnapshot(): void {
    this.module.HEAPU8.set(assertDefined(this.#snapshot, 'snapshot'));
    this.memory.isExhausted = false;
  }

  evaluate(code: string): Value {
    return this.#evaluate(code, 'harness', 0);
  }

  /** Returns the module's exports, or undefined if it awaits something that never happens. */
  evaluateModule(code: string, file: string): Value | undefined {
    const result = this.#evaluate(code, file, EVAL_AS_MODULE);
    this.#c.runJobs(this.#runtime, -1, this.#argumentList);
    const state = this.#c.promiseState(this.#context, result << 2);
    if (state < 0) return result;
    if (state === 0) return undefined;
    const settled = this.#c.promiseResult(this.#context, result << 2) >> 2;
    if (state !== PROMISE_FULFILLED) throw new GuestError(settled);
    return settled;
  }

  #evaluate(code: string, file: string, flags: number): Value {
    const { start, length } = this.#write(code);
    return this.#check(this.#c.evaluate(this.#context, start, length, file, 0, flags));
  }

  /** @throws GuestError */
  call(target: Value, ...args: Value[]): Value {
    const bytes = this.module.HEAPU8;
    // The list holds little-endian pointers.
    for (let at = 0; at < 4 * args.length; at++)
      bytes[this.#argumentList + at] = (elementAt(args, at >> 2) << 2) >> (8 * (at & 3));
    return this.#check(
      this.#c.call(this.#context, target << 2, this.#undefined, args.length, this.#argumentList),
    );
  }

  property(object: Value, key: string): Value {
    return this.#check(this.#c.getProperty(this.#context, object << 2, this.newString(key) << 2));
  }

  /** The text must not contain NUL or unpaired surrogates, which JSON never does. */
  newString(text: string): Value {
    const { start } = this.#write(text);
    const string = this.#c.newString(this.#context, start);
    this.module._free(start);
    return this.#check(string);
  }

  /** The guest must always pass all the arguments that the function reads. */
  newFunction(implementation: HostFunction): Value {
    const id = this.#functions.push(implementation) - 1;
    return this.#check(this.#c.newFunction(this.#context, '', 0, 0, id));
  }

  free(value: Value): void {
    this.#c.free(this.#context, value << 2);
  }

  #shouldInterrupt(): boolean {
    // The deadline is for loops around slow built-in functions, whose work QuickJS does not count.
    if (++this.interrupts === 1) this.#stopwatch = startStopwatch();
    else if (this.#stopwatch() > 1000 * CALL_SECONDS) this.#maxInterrupts = 0;
    return this.isInterrupted || this.isFull;
  }

  #callHost(id: number, list: Value): number {
    const result = elementAt(this.#functions, id)((index) => list + VALUE_SIZE * index);
    if (typeof result === 'number') return this.#c.newNumber(this.#context, result);
    return typeof result === 'string' ? this.newString(result) << 2 : 0;
  }

  #write(text: string): { readonly start: number; readonly length: number } {
    const capacity = 3 * text.length;
    const start = this.module._malloc(capacity + 1);
    if (start === 0) throw new RangeError('out of memory');
    const bytes = this.module.HEAPU8;
    const { written } = this.#encoder.encodeInto(text, bytes.subarray(start, start + capacity));
    bytes[start + written] = 0;
    return { start, length: written };
  }

  #check(pointer: number): Value {
    if (pointer === 0) throw new RangeError('out of memory');
    if (this.heap.tag(pointer >> 2) !== TAG.exception) return pointer >> 2;
    throw new GuestError(this.#c.resolveException(this.#context, pointer) >> 2);
  }
}
