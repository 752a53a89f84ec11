/** What curl knows while it runs, and the steps that it makes. */

import { bytesOfText, type Bytes } from '#base/bytes.ts';
import type { ProgramEffect, ProgramStep } from '#terminal/program.ts';
import type { CurlOptions } from '#terminal/http/curl-options.ts';
import type { CurlFiles } from '#terminal/http/curl-tls.ts';

export type Header = readonly [string, string];

/** What a transfer fetches, and where to; plain data. */
export type Place = {
  readonly url: string;
  readonly discard: boolean;
  readonly output: string | undefined;
};

/** A transfer under way; plain data. */
export type CurlState = {
  readonly options: CurlOptions;
  /** Index into the addresses of the command line, and of what that address stands for. */
  readonly turn: { readonly target: number; readonly item: number };
  readonly place: Place;
  /** Number of the connection, and whom it reaches; undefined if it was closed. */
  readonly connection: { readonly number: number; readonly endpoint: string | undefined };
  /** A redirect made a GET of it. */
  readonly asGet: boolean;
  /** Answers go to a terminal. */
  readonly terminal: boolean;
  /** Certificates and keys that it was given, and how many files it still waits for. */
  readonly files: CurlFiles;
  readonly awaited: number;
  readonly inputEnded: boolean;
  readonly endpoint: string;
  readonly isSecure: boolean;
  readonly host: string;
  readonly target: string;
  readonly method: string;
  readonly input: Bytes;
  readonly call: number;
  readonly redirects: number;
  readonly status: number;
  readonly headers: readonly Header[];
  /** What `-v` says once the connection stands. */
  readonly unsaid: string;
  /** Why it failed, as curl says it. */
  readonly failure: string;
  readonly received: number;
  /** Bytes of the request's body. */
  readonly uploaded?: number;
  readonly startedMicros: number;
  /** What `--retry` has used up for this address, and since when it tries. */
  readonly tries?: { readonly count: number; readonly since: number } | undefined;
  /** Output that waits, as in stdio's buffer, because it goes into a pipe; undefined on a terminal or with -N. */
  readonly held: Bytes | undefined;
  /** What goes into the file of `-o`, and the exit code that waits for its writing. */
  readonly saved: Bytes;
  readonly ending: number | undefined;
};

/** Number of the question that writes the file of `-o`. */
export const OUTPUT_FILE = 2;
/** Number of the question that writes the file of `-D`. */
export const HEADERS_FILE = 3;

export const out = (data: string | Bytes): ProgramEffect => ({
  type: 'stdout',
  data: typeof data === 'string' ? bytesOfText(data) : data,
});
export const err = (text: string): ProgramEffect => ({ type: 'stderr', data: bytesOfText(text) });
export const step = (state: CurlState | null, effects: readonly ProgramEffect[]): ProgramStep => ({
  state,
  effects,
});
export const headerOf = (state: CurlState, name: string): string | undefined =>
  state.headers.find(([k]) => k.toLowerCase() === name)?.[1];
