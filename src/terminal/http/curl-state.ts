/** curl's runtime state and helpers for building its steps. */

import type { HttpVersion } from '#base/text/http-syntax.ts';
import { encodeLossless, type Bytes } from '#base/bytes.ts';
import type { ProgramEffect, ProgramStep } from '#terminal/program.ts';
import type { CurlOptions } from '#terminal/http/curl-options.ts';
import type { CurlFiles } from '#terminal/http/curl-tls.ts';

export type Header = readonly [string, string];

/** A transfer's URL and output destination, as plain data. */
export type TransferTarget = {
  readonly url: string;
  readonly discard: boolean;
  readonly output: string | undefined;
};

/** The state of a transfer in progress, as plain data. */
export type CurlState = {
  readonly options: CurlOptions;
  /** The newest version that curl offers. Missing in runs without the correction `httpChecks`. */
  readonly version?: HttpVersion;
  /** Indexes of the current command-line URL and of its current glob expansion. */
  readonly turn: { readonly target: number; readonly item: number };
  readonly place: TransferTarget;
  /** The connection's number and endpoint. The endpoint is undefined once it is closed. */
  readonly connection: { readonly number: number; readonly endpoint: string | undefined };
  /** Whether a redirect changed the method to GET. */
  readonly asGet: boolean;
  /** Whether output goes to a terminal. */
  readonly terminal: boolean;
  /** The loaded certificates and keys, and the number of files still being read. */
  readonly files: CurlFiles;
  readonly awaited: number;
  readonly endpoint: string;
  readonly isSecure: boolean;
  readonly host: string;
  readonly target: string;
  readonly method: string;
  readonly call: number;
  readonly redirects: number;
  readonly status: number;
  readonly headers: readonly Header[];
  /** `-v` output deferred until the connection is established. */
  readonly unsaid: string;
  /** curl's error message. */
  readonly failure: string;
  readonly received: number;
  /** Size of the request body, in bytes. */
  readonly uploaded?: number;
  readonly startedMicros: number;
  /** The number of retries for this URL and the time of the first attempt. */
  readonly tries?: { readonly count: number; readonly since: number } | undefined;
  /** Output buffered for a pipe, as stdio does. Undefined on a terminal or with -N. */
  readonly held: Bytes | undefined;
  /** The content for the `-o` file, and the exit code to use once it is written. */
  readonly saved: Bytes;
  readonly ending: number | undefined;
};

/** ID of the file request that writes the `-o` file. */
export const OUTPUT_FILE = 2;
/** ID of the file requests whose result is ignored: the `-D` file and `--create-dirs`. */
export const UNCHECKED_FILE = 3;

export const out = (data: string | Bytes): ProgramEffect => ({
  type: 'stdout',
  data: typeof data === 'string' ? encodeLossless(data) : data,
});
export const err = (text: string): ProgramEffect => ({
  type: 'stderr',
  data: encodeLossless(text),
});
export const step = (state: CurlState | null, effects: readonly ProgramEffect[]): ProgramStep => ({
  state,
  effects,
});
export const headerOf = (state: CurlState, name: string): string | undefined =>
  state.headers.find(([k]) => k.toLowerCase() === name)?.[1];
