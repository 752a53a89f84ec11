/**
 * Finds an optional field that a history may have under another name. Its default would otherwise
 * change the verdict without notice.
 */

import { gapError } from '#analysis/jepsen/missing-field.ts';
import { DEPTH_MAX, isDeeperThan, isList, textOf, type Plain } from '#analysis/jepsen/value.ts';
import type { HistoryError } from '#protocol/explain/client-history.ts';

export type OptionalField = 'key' | 'ok' | 'end' | 'revision' | 'value';

/** One action or event, as the file has it. */
export interface WrittenFields {
  readonly line: number;
  readonly operation: string;
  readonly fields: { readonly [name: string]: Plain };
  readonly unknownFields: readonly string[];
  /** The optional fields that would affect the verdict here. */
  readonly relevant: readonly OptionalField[];
}

/** Matches a name that has one of the words, in any case style. */
const hasWord = (words: string): ((name: string) => boolean) => {
  const pattern = new RegExp(`(?:^|[^a-z])(?:${words})s?(?:$|[^a-z])`);
  return (name) => pattern.test(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase());
};

const namesFailure = hasWord('err|error|exception|fail|failed|failure|rejected|aborted');

/** Names that suggest the field. */
const RESEMBLES: Readonly<Record<OptionalField, (name: string) => boolean>> = {
  key: hasWord('k|key|path|register'),
  ok: hasWord('ok|okay|success|successful|succeeded|status|outcome|swapped|applied'),
  end: hasWord('end|ended|finish|finished|return|returned|completed'),
  revision: hasWord('rev|revision'),
  value: hasWord('v|val|value'),
};

/** Names that say where or how an operation ran, which no verdict depends on. */
const namesContext = hasWord(
  'node|host|hostname|member|server|endpoint|leader|region|zone|thread|worker|session|trace|span|' +
    'request|req|uuid|seq|index|note|comment|message|debug|tag|attempt|retry|retries|retried|' +
    'timeout|deadline|cached|serializable|term|lease|ttl|size|bytes',
);
const namesTime = hasWord('time|timestamp|ts|at|latency|duration|elapsed|took|ms|us|ns');

/** Unknown fields are not validated, so they may be nested too deeply to print. */
const asText = (value: Plain): string | undefined =>
  isDeeperThan(value, DEPTH_MAX) ? '…' : textOf(value);
const isScalar = (value: Plain): boolean =>
  asText(value) !== undefined && typeof value !== 'object';
const isInteger = (value: Plain): boolean => isScalar(value) && /^\d+$/.test(asText(value) ?? '');

function mayReportFailure(name: string, value: Plain): boolean {
  const text = asText(value)?.toLowerCase() ?? '';
  if (namesFailure(name)) return !/^(?:|0|false|none)$/.test(text);
  if (RESEMBLES.ok(name)) return !/^(?:|1|200|true|yes|ok|success|succeeded|done)$/.test(text);
  return /^(?:false|fail|failed|failure|error|rejected)$/.test(text);
}

/** Returns whether the field could have this unknown field's value. */
function fits(field: OptionalField, name: string, value: Plain): boolean {
  if (field === 'ok') return mayReportFailure(name, value);
  if (RESEMBLES[field](name) && field !== 'value') return asText(value) !== undefined;
  if (namesFailure(name)) return false;
  switch (field) {
    case 'key':
      return asText(value) !== undefined && typeof value !== 'boolean' && !namesTime(name);
    case 'end':
      return isScalar(value) && /^-?\d/.test(asText(value) ?? '');
    case 'revision':
      return isInteger(value) && !namesTime(name);
    case 'value':
      // Only a list holds a key, a version or a transaction. Other values are required anyway.
      return isList(value);
  }
}

/** Returns whether an unknown field varies as the field would, in a file that never has it. */
function behavesLike(
  field: 'key' | 'revision',
  name: string,
  all: readonly WrittenFields[],
): boolean {
  const valuesOf = (some: readonly WrittenFields[]): readonly (string | undefined)[] =>
    some.flatMap(({ fields, relevant }) =>
      relevant.includes(field) ? [asText(fields[name])] : [],
    );
  const values = new Set(valuesOf(all));
  // A key recurs, unlike an operation's ID, except in the shortest histories.
  if (field === 'key') return values.size > 1 && values.size < Math.max(4, valuesOf(all).length);
  // Most writes get a new revision, and a read repeats the revision of a write.
  const writes = valuesOf(all.filter(({ operation }) => operation === 'put'));
  const written = new Set(valuesOf(all.filter(({ operation }) => operation !== 'get')));
  const reads = valuesOf(all.filter(({ operation }) => operation === 'get'));
  return (
    values.size > 1 &&
    new Set(writes).size > writes.length / 2 &&
    reads.filter((value) => written.has(value)).length > reads.length / 2
  );
}

/** Returns a test of whether an unknown field may stand for the field in this file. */
function aliasesOf(field: OptionalField, all: readonly WrittenFields[]): (name: string) => boolean {
  const having = all.filter(({ fields }) => field in fields);
  // A field that appears next to the real one means something else.
  const answers = new Map<string, boolean>(
    having.flatMap(({ unknownFields }) => unknownFields.map((name) => [name, false])),
  );
  const isEverywhere = (name: string): boolean =>
    all.every(({ fields, relevant }) => name in fields || !relevant.includes(field));
  const isAlias = (name: string): boolean => {
    if (RESEMBLES[field](name) || (field === 'ok' && namesFailure(name))) return true;
    if (namesContext(name)) return false;
    if (having.length > 0 || (field !== 'key' && field !== 'revision')) return true;
    return isEverywhere(name) && behavesLike(field, name, all);
  };
  return (name) => {
    const answer = answers.get(name) ?? isAlias(name);
    answers.set(name, answer);
    return answer;
  };
}

/** Returns an error for the first line that may have an optional field under another name. */
export function findMisnamedField(all: readonly WrittenFields[]): HistoryError | undefined {
  const aliases = new Map<OptionalField, (name: string) => boolean>();
  for (const { line, operation, fields, unknownFields, relevant } of all)
    for (const field of relevant) {
      if (field in fields || unknownFields.length === 0) continue;
      const isAlias = aliases.get(field) ?? aliasesOf(field, all);
      aliases.set(field, isAlias);
      const names = unknownFields.filter(
        (name) => isAlias(name) && fits(field, name, fields[name]),
      );
      if (names.length > 0)
        return gapError(line, { type: 'field', operation, field, unknownFields: names });
    }
  return undefined;
}
