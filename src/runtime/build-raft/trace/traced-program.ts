/**
 * Adds a trace to each traced call by repeating it on an instrumented copy of the solution, in a
 * second sandbox. The answer always comes from the original, so tracing cannot change a run.
 */

import { elementAt } from '#base/assert.ts';
import type { HandlerCall, HandlerResult } from '#protocol/build-raft/handler.ts';
import type { Trace } from '#protocol/build-raft/trace.ts';
import { ProblemError } from '#runtime/build-raft/answer/problem.ts';
import { startStopwatch } from '#runtime/build-raft/deadline/stopwatch.ts';
import { Guest } from '#runtime/build-raft/guest.ts';
import { evaluate, loadProgram, type LoadResult } from '#runtime/build-raft/load-program.ts';
import { Machine } from '#runtime/build-raft/quickjs/machine.ts';
import { exceedsLimit, SandboxedProgram } from '#runtime/build-raft/sandboxed-program.ts';
import { prepareSource } from '#runtime/build-raft/source/prepare-source.ts';
import { performersIn } from '#runtime/build-raft/trace/dependencies.ts';
import { ENTER, instrument, LEAVE } from '#runtime/build-raft/trace/instrument.ts';
import { Recording } from '#runtime/build-raft/trace/recording.ts';

const MAX_PROBES = 5000;
/** Keeps tracing well within the time limits of a check. Each call earns a little time back. */
const BUDGET_MILLIS = 5000;
const MILLIS_PER_CALL = 5;

type Tracer = (
  call: HandlerCall,
  expected: HandlerResult,
  isLate: () => boolean,
) => Trace | undefined;

const NO_TRACER: Tracer = () => undefined;

const outcomeOf = (result: HandlerResult): string =>
  result.type === 'error'
    ? result.problem.detail
    : JSON.stringify([result.state, result.effects.map(({ type }) => type)]);

function createTracer(machine: Machine, source: string): Tracer {
  const prepared = prepareSource(source);
  if (prepared.type === 'error') return NO_TRACER;
  let instrumented: ReturnType<typeof instrument>;
  try {
    instrumented = instrument(prepared.code);
  } catch {
    // Acorn may reject syntax or a depth of nesting that QuickJS accepts.
    return NO_TRACER;
  }
  const { code, statements } = instrumented;
  const performers = performersIn(statements);
  const guest = new Guest(machine, prepared.original);
  const copy = new SandboxedProgram(guest);
  let active:
    | { readonly recording: Recording; readonly isLate: () => boolean; probes: number }
    | undefined;
  guest.connect({
    probe(argument) {
      if (active === undefined) return;
      if (++active.probes > MAX_PROBES || active.isLate())
        throw new ProblemError('exception', 'The call is too long to trace.');
      const { reader } = machine;
      const { recording } = active;
      recording.observe((previous) => reader.read(argument(1), 'state', 'invalid-state', previous));
      reader.resetSize();
      const index = Number(reader.read(argument(0), 'probe', 'invalid-argument'));
      if (index === ENTER) recording.enter();
      else if (index === LEAVE) recording.leave();
      else recording.run(elementAt(statements, index));
    },
  });
  if (evaluate(guest, { ...prepared, code }) !== undefined) return NO_TRACER;
  machine.saveSnapshot();
  return (call, expected, isLate) => {
    const recording = new Recording(call.state);
    active = { recording, isLate, probes: 0 };
    const isSame = outcomeOf(copy.callOnce(call)) === outcomeOf(expected);
    return isSame ? recording.finish(expected, performers) : undefined;
  };
}

/** Loads a solution as `loadProgram` does. The copy is not prepared until the first traced call. */
export async function loadTracedProgram(source: string, onReady?: () => void): Promise<LoadResult> {
  let machine: Machine | undefined = await Machine.create();
  const loaded = await loadProgram(source, onReady);
  if (loaded.type === 'error') return loaded;
  const { program } = loaded;
  let tracer: Tracer | undefined;
  let budget = BUDGET_MILLIS;
  const tracedCall = (call: HandlerCall): HandlerResult => {
    const elapsed = startStopwatch();
    const isLate = (): boolean => elapsed() >= budget;
    const result = program.call(call, true);
    if (machine === undefined || exceedsLimit(result)) return result;
    const trace = isLate()
      ? undefined
      : (tracer ??= createTracer(machine, source))(call, result, isLate);
    budget = Math.min(BUDGET_MILLIS, Math.max(0, budget - elapsed()) + MILLIS_PER_CALL);
    return trace === undefined ? result : { ...result, trace };
  };
  return {
    ...loaded,
    program: {
      ...program,
      call: (call, isTraced) => (isTraced ? tracedCall(call) : program.call(call, false)),
    },
    dispose() {
      loaded.dispose();
      machine = undefined;
      tracer = undefined;
    },
  };
}
