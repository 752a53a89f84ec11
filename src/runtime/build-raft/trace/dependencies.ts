/** Works out which lines of a call a statement depended on: a dynamic slice, kept short. */

import {
  interleave,
  SKIPPABLE,
  type Site,
  type Skippable,
  type Trace,
} from '#protocol/build-raft/trace.ts';
import type { Statement } from '#runtime/build-raft/trace/statements.ts';

/** One execution of a statement. */
export interface Execution {
  readonly statement: Statement;
  readonly order: number;
  readonly caller: Execution | undefined;
  /** The executions of the same invocation of its function, including later ones. */
  readonly siblings: readonly Execution[];
  /** Whether positions in the log differed from indexes when the call began. */
  readonly isCompacted: boolean;
  readonly guards: readonly Execution[];
  /** The statements that produced its variables, the state that it read and its calls' results. */
  readonly sources: Execution[];
}

const marksOf = (executions: readonly Execution[]): number[] => [
  ...new Set(
    executions.flatMap(({ statement }) => [
      statement.line,
      ...statement.constants,
      ...statement.marks,
    ]),
  ),
];

const namesOf = (executions: readonly Execution[]): string[] => [
  ...new Set(executions.flatMap(({ statement }) => [...statement.names])),
];

const matters = ({ statement }: Execution): boolean => !statement.isPlumbing;

const usesSnapshot = ({ statement, sources }: Execution): boolean =>
  statement.names.has('snapshot') ||
  sources.some((source) => source.statement.isHelper && usesSnapshot(source));

/** A helper is a suspect only if it reads a compacted log without regard to the snapshot. */
const isSuspect = (one: Execution): boolean =>
  !one.statement.isHelper ||
  (one.isCompacted && one.statement.names.has('log') && !usesSnapshot(one));

/** Returns the executions and everything that they depended on, nearest first. */
function withSources(start: readonly Execution[]): Execution[] {
  const found = new Set(start);
  for (const { sources, statement, caller } of found) {
    for (const source of sources) {
      found.add(source);
      if (source.statement.isResult) for (const guard of source.guards) found.add(guard);
    }
    // The caller of a message's handler only passes on the message.
    const isDispatch = caller?.statement.path.some(({ type }) => type === 'SwitchCase');
    // A callback gets its arguments from the statement that contains it.
    const isCallback = caller !== undefined && statement.path.includes(caller.statement.node);
    if (isCallback || (statement.usesArgument && caller !== undefined && !isDispatch))
      found.add(caller);
  }
  return [...found].filter((one) => matters(one) && (start.includes(one) || !onlyDispatches(one)));
}

const onlyDispatches = ({ statement, sources }: Execution): boolean =>
  statement.isDispatch && statement.node.type === 'ExpressionStatement' && sources.length === 0;

const ownGuards = ({ guards }: Execution): Execution[] =>
  guards.filter(matters).sort((a, b) => b.order - a.order);

/** A helper that acts unconditionally leaves the decision to its caller. */
function deciders(execution: Execution): readonly Execution[] {
  const [own, { caller }] = [ownGuards(execution), execution];
  return own.length > 0 || caller === undefined ? own : [caller, ...deciders(caller)];
}

const callersOf = ({ caller }: Execution): readonly Execution[] =>
  caller === undefined ? [] : [caller, ...callersOf(caller)];

/** A loop can run one statement thousands of times. */
const NEIGHBORHOOD = 12;

function neighborsOf(execution: Execution): Execution[] {
  const { siblings } = execution;
  const at = siblings.indexOf(execution);
  const distance = (one: Execution): number => Math.abs(siblings.indexOf(one) - at - 0.25);
  return siblings
    .slice(Math.max(0, at - NEIGHBORHOOD), at + NEIGHBORHOOD)
    .filter((one) => one.statement !== execution.statement && matters(one))
    .sort((a, b) => distance(a) - distance(b));
}

/** @param start the executions that count as its own part */
export function siteOf(execution: Execution, start: readonly Execution[] = [execution]): Site {
  const [values, decisions] = [withSources(start), withSources(deciders(execution))];
  const inputs = [execution, ...values.filter(isSuspect)];
  const conditions = decisions.filter((one) => isSuspect(one) && !onlyDispatches(one));
  const callers = callersOf(execution);
  const { line, marks, constants } = execution.statement;
  const sources = marksOf(inputs.filter((one) => one !== execution));
  const firstLines = (executions: readonly Execution[]): number[] => [
    ...new Set(executions.map(({ statement }) => statement.line)),
  ];
  return {
    line,
    order: execution.order,
    inputs: [...new Set([line, ...constants, ...interleave(marks, sources)])],
    conditions: marksOf(conditions),
    approach: marksOf(callers.flatMap(ownGuards)),
    callers: firstLines(
      callers.filter(({ statement }) => !statement.isDispatch && !statement.isPlumbing),
    ),
    neighbors: firstLines(neighborsOf(execution)),
    helpers: marksOf([...values, ...decisions].filter((one) => !isSuspect(one))),
    names: { inputs: namesOf(inputs), conditions: namesOf(conditions) },
  };
}

export type Performers = ReadonlyMap<Skippable, readonly Statement[]>;

function performs({ assigns, calls, names }: Statement, step: Skippable): boolean {
  if (step === 'ctx.persist' && calls.has('persistLater')) return true;
  if (step === 'log') return names.has('log') && (calls.has('push') || calls.has('splice'));
  return step.startsWith('ctx.') ? calls.has(step.slice('ctx.'.length)) : assigns.has(step);
}

/** These steps usually sit in a helper of a helper. */
const INDIRECT: ReadonlySet<Skippable> = new Set(['snapshot', 'ctx.send', 'ctx.apply']);

/** Returns the statements that perform each step, directly or by calling a function that does. */
export function performersIn(statements: readonly Statement[]): Performers {
  const withCallers = (found: readonly Statement[]): Statement[] =>
    statements.filter((one) =>
      found.some((other) => other === one || one.calls.has(other.owner ?? '.')),
    );
  return new Map(
    SKIPPABLE.map((step) => {
      const found = withCallers(statements.filter((one) => performs(one, step)));
      return [step, INDIRECT.has(step) ? withCallers(found) : found];
    }),
  );
}

/** Finds the conditions that stood between a call and each step, in the order in which they ran. */
export function skipsIn(
  executions: readonly Execution[],
  performers: Performers,
): NonNullable<Trace['skips']> {
  const latest = new Map(executions.map((one) => [one.statement, one]));
  const lastOf = (guards: readonly Statement[]): Execution[] =>
    guards
      .flatMap((guard) => latest.get(guard) ?? [])
      .sort((a, b) => a.order - b.order)
      .slice(-1);
  return [...performers].flatMap(([field, statements]) => {
    const blockers = new Set(
      statements.filter((one) => !latest.has(one)).flatMap(({ guards }) => lastOf(guards)),
    );
    return [...blockers]
      .filter(matters)
      .sort((a, b) => a.order - b.order)
      .map((blocker) => {
        // A loop's condition is always the last to fail, so the conditions in its body count too.
        const guards = statements.flatMap((one) =>
          one.guards.includes(blocker.statement) ? one.guards : [],
        );
        const inside = executions.filter(
          ({ statement }) =>
            guards.includes(statement) && statement.path.includes(blocker.statement.node),
        );
        return { ...siteOf(blocker, inside), field };
      });
  });
}
