/** v2 API errors (etcdserver/api/v2error): codes, messages, HTTP statuses and the JSON body. */

import { goTextJson } from '#etcd/v2store/go-text.ts';

/** Error codes, named after etcd's constants (`EcodeKeyNotFound` is `KeyNotFound`). */
export const V2Code = {
  KeyNotFound: 100,
  TestFailed: 101,
  NotFile: 102,
  NotDir: 104,
  NodeExist: 105,
  RootReadOnly: 107,
  DirNotEmpty: 108,
  Unauthorized: 110,
  PrevValueRequired: 201,
  TtlNotANumber: 202,
  IndexNotANumber: 203,
  InvalidField: 209,
  InvalidForm: 210,
  RefreshValue: 211,
  RefreshTtlRequired: 212,
  RaftInternal: 300,
  EventIndexCleared: 401,
} as const;
export type V2Code = (typeof V2Code)[keyof typeof V2Code];

const TEXTS: Readonly<Record<V2Code, string>> = {
  100: 'Key not found',
  101: 'Compare failed',
  102: 'Not a file',
  104: 'Not a directory',
  105: 'Key already exists',
  107: 'Root is read only',
  108: 'Directory not empty',
  110: 'The request requires user authentication',
  201: 'PrevValue is Required in POST form',
  202: 'The given TTL in POST form is not a number',
  203: 'The given index in POST form is not a number',
  209: 'Invalid field',
  210: 'Invalid POST form',
  211: 'Value provided on refresh',
  212: 'A TTL must be provided on refresh',
  300: 'Raft Internal Error',
  401: 'The event in requested index is outdated and cleared',
};

const STATUSES: Readonly<Partial<Record<V2Code, number>>> = {
  100: 404,
  101: 412,
  102: 403,
  105: 412,
  108: 403,
  110: 401,
  300: 500,
};

/** A v2 API error, as plain data. */
export interface V2Error {
  readonly code: V2Code;
  /** Detail such as a path with its store prefix, a comparison or a field. */
  readonly cause: string;
  /** The store's index, or 0 if the request did not reach the store. */
  readonly index: number;
}

export const v2Error = (code: V2Code, cause: string, index = 0): V2Error => ({
  code,
  cause,
  index,
});

/** Returns the HTTP status for an error. */
export const v2Status = (error: V2Error): number => STATUSES[error.code] ?? 400;

/** Formats an error's JSON body, without the trailing newline. */
export function v2ErrorJson({ code, cause, index }: V2Error): string {
  const reason = cause === '' ? '' : `,"cause":${goTextJson(cause)}`;
  return `{"errorCode":${code},"message":${goTextJson(TEXTS[code])}${reason},"index":${index}}`;
}
