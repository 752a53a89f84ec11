/** The list of all faults, and the operations that are derived from their definitions. */

import * as v from 'valibot';

import { assertDefined } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { FlagKind, PlayArgs } from '#terminal/play/play-flags.ts';
import type { PlayContext } from '#terminal/play/play-nodes.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import { CLOCK_FAULTS } from '#sim/faults/clock-faults.ts';
import {
  defineFault,
  flag,
  flagsOf,
  formatFlags,
  on,
  readFields,
  syntaxError,
  type Fault,
} from '#sim/faults/definition.ts';
import { DISK_FAULTS } from '#sim/faults/disk-faults.ts';
import { healNetwork, NETWORK_FAULTS } from '#sim/faults/network-faults.ts';
import { PROCESS_FAULTS } from '#sim/faults/process-faults.ts';
import { targetName } from '#sim/faults/targets.ts';
import type { NamedActor } from '#sim/state/names.ts';
import { ok, type Plan } from '#sim/state/plan.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/**
 * Clears partitions and link faults. With `all`, clears every active fault. Stopped members stay
 * stopped, and corrupted data is not repaired.
 */
const heal = defineFault({
  type: 'heal',
  help: [
    'play heal [--all]                              clear network faults, or all faults with --all',
  ],
  fields: { all: flag('all', 'switch', on) },
  parse: ({ words: [extra] }) =>
    extra === undefined
      ? { type: 'ok' }
      : syntaxError(
          `play heal does not accept the argument ${goQuote(extra.text)} (see play help)`,
          extra.column,
        ),
  format: (_, flags) => flags,
  plan: (core, { all }) =>
    ok((cause) => {
      healNetwork(core, cause);
      if (all === true) healTargets(core, cause);
    }),
  disrupts: () => false,
});

// Faults are healed in this order, so trace hashes depend on it.
const DEFINITIONS = [...DISK_FAULTS, ...PROCESS_FAULTS, ...CLOCK_FAULTS, ...NETWORK_FAULTS, heal];

export const FAULTS: readonly Fault[] = DEFINITIONS;

type CommandOf<F> = F extends Fault<infer Type, infer T> ? { readonly type: Type } & T : never;

/** A command that injects or heals a fault. */
export type FaultCommand = CommandOf<(typeof DEFINITIONS)[number]>;

/** Returns all faults, starting with those in `first`, in that order. */
export function faultsInOrder(first: readonly FaultCommand['type'][]): readonly Fault[] {
  const listed = first.flatMap((type) => FAULTS.filter((fault) => fault.type === type));
  return [...new Set([...listed, ...FAULTS])];
}

const faultOf = ({ type }: FaultCommand): Fault =>
  assertDefined(
    FAULTS.find((fault) => fault.type === type),
    type,
  );

type FaultSchema = v.VariantOptions<'type'>[number] & v.GenericSchema<FaultCommand>;

export const FAULT_SCHEMAS = FAULTS.map((fault) => {
  const schema = v.pipe(
    v.object({ type: v.literal(fault.type), ...fault.fields }),
    v.check(
      (command) => fault.validate?.(command) === undefined,
      ({ input }) => fault.validate?.(input) ?? '',
    ),
  );
  // `FaultCommand` is inferred from the same fields.
  return schema as FaultSchema;
});

/** Returns all flags that a fault accepts. */
export const faultFlags = ({ flags, fields }: Fault): Readonly<Record<string, FlagKind>> => ({
  ...flags,
  ...Object.fromEntries(flagsOf(fields).map(({ name, kind }) => [name, kind])),
});

/** Parses the arguments of a fault's `play` command. */
export function parseFault(
  fault: Fault,
  args: PlayArgs,
  head: Word,
  context: PlayContext | undefined,
): FaultCommand | LineSyntaxError {
  const parsed = fault.parse(args, head, context);
  if (parsed.type === 'error') return parsed;
  // The arguments and flags supply every required field. The schema is checked on submission.
  const command = {
    type: fault.type,
    ...readFields(fault.fields, args.flags, parsed),
  } as FaultCommand;
  const message = fault.checkFlags?.(command);
  return message === undefined ? command : syntaxError(message, head.column);
}

/** Formats a line that parses back to the same command. */
export function formatFault(command: FaultCommand): string {
  const fault = faultOf(command);
  const words = fault.format(command, formatFlags(fault.fields, command));
  return ['play', command.type, ...words].join(' ');
}

export const planFault = (core: SimState, command: FaultCommand): Plan =>
  faultOf(command).plan(core, command);

const allTargets = (core: Readonly<SimState>): readonly NamedActor[] => [
  ...core.slots.map((slot): NamedActor => ({ type: 'member', slot })),
  ...[...core.clients.values()].map((client): NamedActor => ({ type: 'client', client })),
];

function healTargets(core: SimState, cause: EventId): void {
  for (const target of allTargets(core))
    for (const last of [undefined, true])
      for (const fault of FAULTS) if (fault.healsLast === last) fault.heal?.(core, target, cause);
}

interface ActiveFault {
  /** A member or client name, or `network`. */
  readonly who: string;
  /** Description in terms of the flags that inject it. */
  readonly what: string;
}

/** Lists the active faults, for `play status` and conditions. */
export function activeFaults(core: Readonly<SimState>): readonly ActiveFault[] {
  const list = (who: string, describe: (fault: Fault) => readonly string[] | undefined) =>
    FAULTS.flatMap((fault) => describe(fault) ?? []).map((what) => ({ who, what }));
  return [
    ...list('network', (fault) => fault.activeInNetwork?.(core)),
    ...allTargets(core).flatMap((target) =>
      list(targetName(target), (fault) => fault.active?.(core, target)),
    ),
  ];
}
