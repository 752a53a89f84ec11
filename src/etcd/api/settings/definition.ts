/** The shape of a row in the table of server settings, and the type of its value. */

import type { Release } from '#base/etcd-version.ts';

export type AutoCompaction =
  | { readonly mode: 'off' }
  /** Retains history for this many µs. */
  | { readonly mode: 'periodic'; readonly retentionMicros: number }
  /** Retains this many revisions. */
  | { readonly mode: 'revision'; readonly retentionRevisions: number };

/** The stored form of `--auth-token=jwt,…`. It captures the signing method and the lifetime. */
export const JWT_OPTIONS = /^jwt,sign-method=([EHPR]S(?:256|384|512)|EdDSA),ttl=(-?\d{1,16})us$/;

/** The value that is stored for each type of flag. */
interface ValueByType {
  bool: boolean;
  /** Whether a text flag has one particular value. */
  choice: boolean;
  /** A feature gate that never had a flag of its own. */
  gate: boolean;
  uint: number;
  int: number;
  /** A number of milliseconds, stored in µs. */
  millis: number;
  /** A Go duration such as `1m30s`, stored in µs. */
  duration: number;
  file: string;
  /** Comma-separated. */
  urls: string;
  /** The pair `--auto-compaction-mode` and `--auto-compaction-retention`. */
  compaction: AutoCompaction;
  /** Matches `JWT_OPTIONS`. */
  jwt: string;
  /** The name of a flag. It describes the command line, and is not a flag of etcd itself. */
  name: string;
}

export type SettingType = keyof ValueByType;
export type SettingValue = ValueByType[SettingType];

interface Row<Type extends SettingType> {
  readonly type: Type;
  /** etcd's flag, under its 3.5 name. */
  readonly flag: string;
  /** The flag of `play launch`, if it differs from etcd's. */
  readonly launchFlag?: string;
  readonly default?: ValueByType[Type];
  /** Whether `etcd` treats 0 or false like an omitted flag. */
  readonly zeroMeansDefault?: true;
  /** The description in `etcd --help`. */
  readonly help?: string | ((release: Release) => string);
  /** Whether a member that joins with `play start` copies the value from a running member. */
  readonly isInherited?: true;
  /** Whether `etcd` says that the flag has no effect, because most of its effect is not modeled. */
  readonly isListedAsNoop?: true;
}

interface PlayFlag {
  /** The flag of `play new` and `play start`. */
  readonly playFlag?: string;
  /** Limits `playFlag` to one of the two commands. */
  readonly onlyIn?: 'new' | 'start';
}

interface NumberRow extends Row<'uint' | 'int' | 'millis' | 'duration'>, PlayFlag {
  /** The inclusive limits of the stored value. */
  readonly range: readonly [min: number, max: number];
  /** Whether `etcd` replaces a value outside the range with the nearest limit. */
  readonly isClamped?: true;
}

export type SettingDefinition =
  | NumberRow
  | (Row<'bool'> & PlayFlag)
  | (Row<'choice'> & { readonly choice: string })
  | (Row<'gate'> & { readonly gate: string })
  | Row<'file' | 'urls' | 'jwt' | 'name'>
  | Row<'compaction'>;

export type SettingTable = Readonly<Record<string, SettingDefinition>>;

/** The values of a table's settings, optionally only of the rows that match `Filter`. */
export type SettingValues<Table extends SettingTable, Filter = unknown> = {
  readonly [
    Field in keyof Table as Table[Field] extends Filter ? Field : never
  ]: ValueByType[Table[Field]['type']];
};
