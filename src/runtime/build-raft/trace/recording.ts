/**
 * Builds the trace of one call from its probes. It compares the state at every probe, so it sees
 * a write however the code made it.
 */

import { assertDefined } from '#base/assert.ts';
import { shorten } from '#base/text/shorten.ts';
import type { HandlerResult, RaftState } from '#protocol/build-raft/handler.ts';
import type { Trace } from '#protocol/build-raft/trace.ts';
import { checkState } from '#runtime/build-raft/answer/check-state.ts';
import { ProblemError } from '#runtime/build-raft/answer/problem.ts';
import {
  siteOf,
  skipsIn,
  type Execution,
  type Performers,
} from '#runtime/build-raft/trace/dependencies.ts';
import type { Statement } from '#runtime/build-raft/trace/statements.ts';

/** Reaches a log entry, one peer's index, or one field of `extra` or of the snapshot. */
const PATH_DEPTH = 3;
const VALUE_LENGTH = 40;

interface Frame {
  readonly caller: Execution | undefined;
  readonly executions: Execution[];
  readonly latest: Map<Statement, Execution>;
  readonly variables: Map<string, Execution>;
  current?: Execution;
}

interface Change {
  readonly path: readonly string[];
  readonly json: string | undefined;
  readonly keys: readonly string[];
}

const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Returns the keys at any depth whose values differ. */
function changedKeys(before: unknown, after: unknown): string[] {
  if (before === after || !isContainer(after)) return [];
  const old = isContainer(before) ? before : {};
  return Object.keys(after).flatMap((key) => {
    const inner = changedKeys(old[key], after[key]);
    const differs = isContainer(after[key]) ? inner.length > 0 : old[key] !== after[key];
    return differs ? [key, ...inner] : [];
  });
}

function changes(before: unknown, after: unknown, path: readonly string[]): Change[] {
  if (before === after) return [];
  const old = before ?? {};
  if (path.length < PATH_DEPTH && isContainer(old) && isContainer(after))
    return Object.keys({ ...old, ...after }).flatMap((key) =>
      changes(old[key], after[key], [...path, key]),
    );
  const json = JSON.stringify(after);
  if (json === JSON.stringify(before)) return [];
  return [{ path, json, keys: path[1] === 'extra' ? changedKeys(before, after) : [] }];
}

export class Recording {
  private readonly before: RaftState;
  readonly #frames: Frame[] = [];
  readonly #executions: Execution[] = [];
  readonly #writes: (Change & { readonly by: Execution })[] = [];
  /** The last statement that changed each volatile field, by the field's name. */
  readonly #writers = new Map<string | undefined, Execution>();
  /** The state's current defect, and the statement that caused it. */
  #invalid: { readonly detail: string; readonly by: Execution | undefined } | undefined;
  #state: unknown;
  #wasReadable = true;

  constructor(before: RaftState) {
    this.before = before;
    this.#state = before;
  }

  /** Attributes the changes since the previous probe to the statement that was running. */
  observe(read: (previous: unknown) => unknown): void {
    const by = this.#frames.at(-1)?.current;
    const [previous, wasReadable] = [this.#state, this.#wasReadable];
    try {
      this.#wasReadable = false;
      this.#state = read(previous);
      this.#wasReadable = true;
      if (by !== undefined && wasReadable)
        for (const change of changes(previous, this.#state, [])) this.#write(change, by);
      checkState(this.#state, this.before);
      this.#invalid = undefined;
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      if (error.message === this.#invalid?.detail) return;
      // One defect can hide another, whose origin is then unknown.
      this.#invalid = {
        detail: error.message,
        by: this.#invalid && this.#wasReadable ? undefined : by,
      };
    }
  }

  enter(): void {
    const caller = this.#frames.at(-1)?.current;
    this.#frames.push({ caller, executions: [], latest: new Map(), variables: new Map() });
  }

  leave(): void {
    const { caller, current } = this.#frames.pop() ?? {};
    if (current?.statement.isResult === true) caller?.sources.push(current);
  }

  run(statement: Statement): void {
    const frame = this.#frames.at(-1);
    if (frame === undefined) return;
    const execution: Execution = {
      statement,
      order: this.#executions.length,
      caller: frame.caller,
      siblings: frame.executions,
      isCompacted: (this.before.persistent.snapshot?.index ?? 0) > 0,
      guards: statement.guards.flatMap((guard) => frame.latest.get(guard) ?? []),
      sources: [
        ...[...statement.variables].flatMap((name) => frame.variables.get(name) ?? []),
        ...[...statement.names].flatMap((name) =>
          statement.isPlumbing ? [] : (this.#writers.get(name) ?? []),
        ),
      ],
    };
    frame.current = execution;
    frame.executions.push(execution);
    frame.latest.set(statement, execution);
    for (const name of statement.defines) frame.variables.set(name, execution);
    this.#executions.push(execution);
  }

  finish(result: HandlerResult, performers: Performers): Trace {
    const latest = new Map(this.#executions.map((one) => [one.statement, one]));
    const lines = [...new Set([...latest.keys()].flatMap((one) => one.lines))].sort(
      (a, b) => a - b,
    );
    if (result.type === 'error') {
      const { kind, line } = result.problem;
      const by = kind === 'invalid-state' ? this.#invalid?.by : this.#lastOn(line);
      return { lines, writes: this.#written(), failed: by && siteOf(by) };
    }
    const effects = result.effects.map(({ line }) => {
      const by = this.#lastOn(line);
      return by && siteOf(by);
    });
    const drafts = [...latest].flatMap(([{ draft }, by]) =>
      draft === undefined ? [] : { ...siteOf(by), subject: draft },
    );
    const skips = skipsIn(this.#executions, performers);
    return { lines, writes: this.#written(), effects, skips, drafts };
  }

  #write(change: Change, by: Execution): void {
    const [part, field, key] = change.path;
    this.#writes.push({ ...change, by });
    // Messages have a leaderId too, which is the one that statements usually mean.
    if (part === 'volatile' && field !== 'leaderId')
      this.#writers.set(field === 'extra' ? key : field, by);
  }

  #written(): NonNullable<Trace['writes']> {
    // Cutting the log changes every position in one statement.
    const sites = new Map(
      [...new Set(this.#writes.map(({ by }) => by))].map((by) => [by, siteOf(by)]),
    );
    return this.#writes.map(({ path, json, keys, by }) => ({
      ...assertDefined(sites.get(by), 'site'),
      path: path.join('.'),
      keys: [...new Set(keys)].filter((key) => by.statement.names.has(key)),
      value: json && shorten(json, VALUE_LENGTH),
    }));
  }

  #lastOn(line = 0): Execution | undefined {
    return this.#executions.findLast(({ statement }) => statement.lines.includes(line));
  }
}
