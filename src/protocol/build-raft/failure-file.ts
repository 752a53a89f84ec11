/** A saved failure, as the JSON text that files, browser storage and links contain. */

import * as v from 'valibot';

import { isFailure } from '#protocol/build-raft/failure-schema.ts';
import { fromValueTable, toValueTable } from '#protocol/build-raft/value-table.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';

const FORMAT = 'etcd-playground-raft-failure';
const VERSION = 1;
export const FAILURE_FILE_BYTES_MAX = 32 * 2 ** 20;

export interface SavedFailure {
  readonly failure: Failure;
  /** The TypeScript or JavaScript that failed. Absent for a program in another language. */
  readonly source?: string | undefined;
  /** The top-level variables that the handlers changed. */
  readonly changedVariables?: readonly string[] | undefined;
}

export type FailureFileProblem = 'not-a-failure' | 'newer-version' | 'damaged' | 'too-large';

export type ParsedFailureFile =
  | ({ readonly type: 'ok' } & SavedFailure)
  | { readonly type: 'error'; readonly problem: FailureFileProblem };

const HEADER = v.object({ format: v.literal(FORMAT), version: v.number() });
const BODY = v.object({
  version: v.literal(VERSION),
  source: v.optional(v.string()),
  changedVariables: v.optional(v.array(v.string())),
  failure: v.array(v.unknown()),
});

export function formatFailureFile({ failure, source, changedVariables }: SavedFailure): string {
  const header = { format: FORMAT, version: VERSION };
  return JSON.stringify({ ...header, source, changedVariables, failure: toValueTable(failure) });
}

const rejected = (problem: FailureFileProblem): ParsedFailureFile => ({ type: 'error', problem });

/** Checks the structure only. The explanations may still lack the text for one of the facts. */
export function parseFailureFile(text: string): ParsedFailureFile {
  if (text.length > FAILURE_FILE_BYTES_MAX) return rejected('too-large');
  let json: unknown;
  try {
    // Trimming also removes a byte order mark.
    json = JSON.parse(text.trim());
  } catch {
    return rejected(text.slice(0, 100).includes(`"${FORMAT}"`) ? 'damaged' : 'not-a-failure');
  }
  if (!v.is(HEADER, json)) return rejected('not-a-failure');
  if (json.version > VERSION) return rejected('newer-version');
  if (!v.is(BODY, json)) return rejected('damaged');
  const failure = fromValueTable(json.failure);
  if (!isFailure(failure)) return rejected('damaged');
  return { type: 'ok', failure, source: json.source, changedVariables: json.changedVariables };
}
