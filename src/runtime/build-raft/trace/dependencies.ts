/** Works out which lines of a call a statement depended on: a dynamic slice, kept short. */

import type { Site, Trace } from '#protocol/build-raft/trace.ts';
import type { Statement } from '#runtime/build-raft/trace/statements.ts';

/** One execution of a statement. */
export interface Execution {
  readonly statement: Statement;
  readonly caller: Execution | undefined;
  readonly guards: readonly Execution[];
  /** The statements that produced its variables, the state that it read and its calls' results. */
  readonly sources: Execution[];
}

export const linesOf = (executions: Iterable<Execution>): number[] =>
  [...new Set([...executions].flatMap(({ statement }) => statement.lines))].sort((a, b) => a - b);

const matters = ({ statement }: Execution): boolean => !statement.isPlumbing;

export function withSources(start: readonly Execution[]): Execution[] {
  const found = new Set(start);
  for (const { sources, statement, caller } of found) {
    for (const source of sources) {
      found.add(source);
      if (source.statement.isResult) for (const guard of source.guards) found.add(guard);
    }
    // The caller of a message's handler only passes on the message.
    const isDispatch = caller?.statement.path.some(({ type }) => type === 'SwitchCase');
    if (statement.usesArgument && caller !== undefined && !isDispatch) found.add(caller);
  }
  return [...found].filter(matters);
}

/** A helper that acts unconditionally leaves the decision to its caller. */
function deciders({ guards, caller }: Execution): readonly Execution[] {
  const own = guards.filter(matters);
  return own.length > 0 || caller === undefined ? own : [caller, ...deciders(caller)];
}

const outerGuards = ({ caller }: Execution): readonly Execution[] =>
  caller === undefined ? [] : [...caller.guards.filter(matters), ...outerGuards(caller)];

export const siteOf = (execution: Execution): Site => ({
  line: execution.statement.line,
  inputs: linesOf([execution, ...withSources([execution])]),
  conditions: linesOf(withSources(deciders(execution))),
  approach: linesOf(outerGuards(execution)),
});

const PROGRESS_FIELDS = ['currentTerm', 'votedFor', 'leader', 'commitIndex', 'matchIndex'];

export type Assigners = ReadonlyMap<string, readonly Statement[]>;

/** Returns the statements that assign each field, directly or by calling a function that does. */
export function assignersIn(statements: readonly Statement[]): Assigners {
  return new Map(
    PROGRESS_FIELDS.map((field) => {
      const direct = statements.filter(({ assigns }) => assigns.has(field));
      const callers = statements.filter(({ calls }) =>
        direct.some(({ owner }) => owner !== undefined && calls.has(owner)),
      );
      return [field, [...direct, ...callers]];
    }),
  );
}

/** Finds the last condition that stood between a call and an assignment to each field. */
export function skipsIn(
  executions: readonly Execution[],
  assigners: Assigners,
): NonNullable<Trace['skips']> {
  const ran = new Set(executions.map(({ statement }) => statement));
  return [...assigners].flatMap(([field, statements]) => {
    const blockers = new Set(
      statements
        .filter((statement) => !ran.has(statement))
        .map(({ guards }) => executions.findLast(({ statement }) => guards.includes(statement))),
    );
    const last = executions.findLast((one) => blockers.has(one) && matters(one));
    if (last === undefined) return [];
    // A loop's condition is always the last to fail, so the conditions in its body count too.
    const guards = statements.flatMap((one) =>
      one.guards.includes(last.statement) ? one.guards : [],
    );
    const inside = executions.filter(
      ({ statement }) => guards.includes(statement) && statement.path.includes(last.statement.node),
    );
    return { ...siteOf(last), inputs: linesOf(withSources(inside)), field };
  });
}
