/**
 * The definition of a fault. Its command type, schema, parser and command line are derived from its
 * fields.
 */

import * as v from 'valibot';

import type { EventId } from '#base/brand.ts';
import type { FaultMenuEntry, FaultSubmenu } from '#base/fault-menu-entry.ts';
import {
  formatFlag,
  type FlagKind,
  type FlagValue,
  type PlayArgs,
} from '#terminal/play/play-flags.ts';
import { readNodes, type PlayContext } from '#terminal/play/play-nodes.ts';
import type { NodeRef } from '#terminal/sim-command.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { LineSyntaxError } from '#terminal/text/syntax-error.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { NamedActor } from '#sim/state/names.ts';
import type { Plan } from '#sim/state/plan.ts';
import type { SimState } from '#sim/state/sim-state.ts';

interface Flag {
  readonly name: string;
  readonly kind: FlagKind;
}

/** The schema of a command's field. A nested object has `entries`. */
export type Field = v.GenericSchema & { readonly flag?: Flag; readonly entries?: Fields };
export type Fields = Readonly<Record<string, Field>>;

type Values<F extends Fields> = Readonly<v.InferOutput<v.ObjectSchema<F, undefined>>>;
type Parsed<T> = ({ readonly type: 'ok' } & Partial<T>) | LineSyntaxError;

/** The syntax and behavior of a fault whose command has the fields `T`. */
interface Behavior<T> {
  /** The fault's lines in `play help`. */
  readonly help: readonly string[];
  /** The fault's entries in the member menu. Run `npm run docs` to copy them to the page. */
  readonly menu?: readonly FaultMenuEntry[];
  /** Additional flags that do not map to one field. `parse` and `format` handle them. */
  readonly flags?: Readonly<Record<string, FlagKind>>;
  /** Parses the arguments. Fields declared with {@link flag} are filled in automatically. */
  parse(args: PlayArgs, head: Word, context: PlayContext | undefined): Parsed<T>;
  /** Returns an error message if a parsed line has an invalid combination of flags. */
  checkFlags?(command: T): string | undefined;
  /**
   * Like `checkFlags`, but part of the schema, so it also applies to commands from files and links.
   */
  validate?(command: T): string | undefined;
  /** Returns the words after `play TYPE`. `flags` has the fields declared with {@link flag}. */
  format(command: T, flags: readonly string[]): readonly string[];
  /** Validates the command against the current state and returns its deferred effect. */
  plan(core: SimState, command: T): Plan;
  /** Whether decision-point analysis treats the command as a disruption. Defaults to true. */
  disrupts?(command: T, options: RunOptions): boolean;
  /** Describes the fault if it is active on a member or client, for `play status`. */
  active?(core: Readonly<SimState>, target: NamedActor): readonly string[];
  /** Describes the fault if it is active in the network. */
  activeInNetwork?(core: Readonly<SimState>): readonly string[];
  /** Clears the fault from a member or client, for `play heal --all`. */
  heal?(core: SimState, target: NamedActor, cause: EventId): void;
  /** Whether to heal this fault last, so that a process resumes on a healthy machine. */
  readonly healsLast?: true;
}

export interface Fault<Type extends string = string, T = object> extends Behavior<T> {
  /** The `play` subcommand, which is also the `type` of the recorded command. */
  readonly type: Type;
  /** The command's fields in canonical order. Trace hashes depend on their names and order. */
  readonly fields: Fields;
}

/** Infers the type of a fault's command from its fields. */
export const defineFault = <const Type extends string, F extends Fields>(
  fault: { readonly type: Type; readonly fields: F } & Behavior<Values<F>>,
): Fault<Type, Values<F>> => fault;

/** Declares an optional field that is set with `--name`. */
export const flag = <S extends v.GenericSchema>(
  name: string,
  kind: FlagKind,
  schema: S,
): v.ExactOptionalSchema<S, undefined> =>
  Object.assign(v.exactOptional(schema), { flag: { name, kind } });

/** The schema of a switch that is recorded only when it is on. */
export const on = v.literal(true);

export const nodeRef = v.pipe(
  v.string(),
  v.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/, 'not a name'),
);
export const nodes: v.GenericSchema<readonly NodeRef[]> = v.pipe(
  v.array(nodeRef),
  v.minLength(1),
  v.maxLength(64),
);

/** The syntax `play TYPE MEMBER… [FLAGS]`, for a fault with a `nodes` field. */
export const onMembers = {
  parse: ({ words }: PlayArgs, head: Word, context: PlayContext | undefined) =>
    readNodes(words, head, context),
  format: (command: { readonly nodes: readonly NodeRef[] }, flags: readonly string[]) => [
    ...command.nodes,
    ...flags,
  ],
};

/** Like {@link onMembers}, but also accepts clients. */
export const onMembersOrClients = {
  ...onMembers,
  parse: ({ words }: PlayArgs, head: Word, context: PlayContext | undefined) =>
    readNodes(words, head, context, context?.clients),
};

/** Places groups of menu entries in a submenu. */
export const inSubmenu = (
  submenu: FaultSubmenu,
  groups: readonly (readonly FaultMenuEntry[])[],
): readonly FaultMenuEntry[] =>
  groups.flatMap((entries, group) => entries.map((entry) => ({ ...entry, submenu, group })));

export const syntaxError = (message: string, column: number): LineSyntaxError => ({
  type: 'error',
  message,
  column,
});

/** Returns the flags that are declared by fields. */
export const flagsOf = (fields: Fields): readonly Flag[] =>
  Object.values(fields).flatMap((field) => field.flag ?? flagsOf(field.entries ?? {}));

/** Assembles a command's fields in canonical order, from parsed arguments and from flags. */
export function readFields(fields: Fields, flags: PlayArgs['flags'], parsed: object): object {
  const values: Record<string, unknown> = {};
  for (const [name, field] of Object.entries(fields)) {
    const value: unknown = field.entries
      ? readFields(field.entries, flags, {})
      : (Reflect.get(parsed, name) ?? flags.get(field.flag?.name ?? ''));
    // A switch that is declared with `on` is omitted when it is off.
    if (value !== undefined && (value !== false || v.is(field, value))) values[name] = value;
  }
  return values;
}

/** Formats the fields that are declared with {@link flag}. */
export function formatFlags(fields: Fields, values: object): readonly string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    // The values are a command, so they match the fields.
    const value = Reflect.get(values, name) as FlagValue | undefined;
    if (value === undefined) return [];
    if (field.flag) return formatFlag(field.flag.name, field.flag.kind, value);
    return field.entries && typeof value === 'object' ? formatFlags(field.entries, value) : [];
  });
}
