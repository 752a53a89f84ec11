/**
 * Plays a run with many mutants cheaply. Runs are deterministic, so a mutant needs its own run only
 * if it answers one of the original's calls differently, and only calls that reach its change can.
 */
import { isDeepStrictEqual } from 'node:util';
import { Visitor, type ESTree } from 'vite';
import { runTest, type RaftTest } from '#analysis/build-raft/suite/raft-test.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { HandlerCall, HandlerResult, Program } from '#protocol/build-raft/handler.ts';
import { validateAnswer } from '#runtime/build-raft/validate-answer.ts';
import { insertProbes, parse } from './source-edits.ts';
import type { Mutant } from './source-mutants.ts';

export type Outcome =
  | { readonly type: 'same' | 'passed' | 'storm' }
  | { readonly type: 'failed'; readonly rule: string };

interface RecordedCall {
  readonly call: HandlerCall;
  readonly result: HandlerResult;
}

/** Stops an endless loop, which `nativeProgram` cannot do. */
const MAX_ITERATIONS_PER_CALL = 100_000;
/** A run counts as a storm once it has this many more messages than three runs of the original. */
const STORM_MESSAGES = 8000;

class Storm extends Error {}

let iterations = 0;
const reached = new Set<number>();
Object.assign(globalThis, {
  mutantReached: (site: number): void => void reached.add(site),
  mutantIterated(): void {
    if (++iterations > MAX_ITERATIONS_PER_CALL) throw new RangeError('endless loop');
  },
});

function withChecks(source: string): Program {
  const probes = new Map<ESTree.Node, string>();
  const limit = ({ body }: { body: ESTree.Node }): void =>
    void probes.set(body, 'mutantIterated()');
  new Visitor({
    WhileStatement: limit,
    DoWhileStatement: limit,
    ForStatement: limit,
    ForOfStatement: limit,
  }).visit(parse(source));
  const program = nativeProgram(insertProbes(source, probes));
  return {
    call(call) {
      iterations = 0;
      const result = program.call(call, false);
      // The sandbox rejects a malformed reply, which `nativeProgram` lets through.
      const hasReply = result.type === 'ok' && result.effects.some(({ type }) => type === 'reply');
      const validated = hasReply ? validateAnswer(call, result) : result;
      return validated.type === 'error' ? validated : result;
    },
  };
}

export class MutantRuns {
  readonly manualDisk: boolean;
  readonly #original: Program;
  readonly #sites: readonly ESTree.Node[];
  readonly #reachedOnLoad: ReadonlySet<number>;
  readonly #programs = new WeakMap<Mutant, Program>();

  constructor(source: string, mutants: readonly Mutant[]) {
    this.#sites = [...new Set(mutants.map(({ node }) => node))];
    const probes = new Map(this.#sites.map((node, site) => [node, `mutantReached(${site})`]));
    reached.clear();
    this.#original = nativeProgram(insertProbes(source, probes));
    this.#reachedOnLoad = new Set(reached);
    // A course may require the manual disk of a solution that does not opt in.
    this.manualDisk = this.#original.manualDisk === true || /\.persist(?:Later)?\(/.test(source);
  }

  /** Plays a run with the original, and returns a function that repeats it with a mutant. */
  record(test: RaftTest, seed: number): (mutant: Mutant, stopsStorms: boolean) => Outcome {
    const callsBySite = this.#sites.map((): RecordedCall[] => []);
    let messages = 0;
    const recorder: Program = {
      call: (call) => {
        reached.clear();
        const recorded = { call, result: this.#original.call(call, false) };
        for (const site of [...reached, ...this.#reachedOnLoad]) callsBySite[site]?.push(recorded);
        if (call.event.type === 'message') messages++;
        return recorded.result;
      },
    };
    const { violation } = runTest(recorder, test, seed, this.manualDisk).cluster;
    if (violation !== undefined)
      throw new Error(`The original violates ${violation.rule} in ${test.id} with seed ${seed}.`);

    return (mutant, stopsStorms) => {
      const program = this.#programs.get(mutant) ?? withChecks(mutant.source);
      this.#programs.set(mutant, program);
      const differs = callsBySite[this.#sites.indexOf(mutant.node)]?.some(
        ({ call, result }) => !isDeepStrictEqual(program.call(call, false), result),
      );
      if (differs !== true) return { type: 'same' };
      return this.#play(
        program,
        test,
        seed,
        stopsStorms ? 3 * messages + STORM_MESSAGES : Infinity,
      );
    };
  }

  #play(program: Program, test: RaftTest, seed: number, maxMessages: number): Outcome {
    let messages = 0;
    const limited: Program = {
      call(call) {
        if (call.event.type === 'message' && ++messages > maxMessages) throw new Storm();
        return program.call(call, false);
      },
    };
    try {
      const { violation } = runTest(limited, test, seed, this.manualDisk).cluster;
      return violation ? { type: 'failed', rule: violation.rule } : { type: 'passed' };
    } catch (error) {
      if (error instanceof Storm) return { type: 'storm' };
      throw error;
    }
  }
}
