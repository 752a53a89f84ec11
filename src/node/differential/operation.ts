/**
 * Steps of a differential sequence, which are sent to both servers, and their formatting as curl
 * commands.
 */

import { inSingleQuotes } from '#base/text/shell-quote.ts';

export interface RequestOperation {
  readonly type: 'request';
  readonly method: string;
  /**
   * Path and query string. Like the headers and body, it may refer to an earlier capture as
   * `{{NAME}}`.
   */
  readonly path: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  /** Undefined to send no body. */
  readonly body: string | undefined;
  /** Captures the pattern's first group from the response body for use in later steps. */
  readonly capture?: { readonly name: string; readonly pattern: string };
  /** Compares only the status and headers, because the body is machine-dependent. */
  readonly headOnly?: boolean;
  /** Ignores listing order and the Raft index when comparing. */
  readonly isLoose?: boolean;
  /**
   * How long to observe a response that may never end, such as a stream or a contended lock, in
   * milliseconds.
   */
  readonly lookMillis?: number;
}

export type DifferentialOperation =
  | RequestOperation
  /** Opens a stream that stays open during later steps. */
  | { readonly type: 'open'; readonly name: string; readonly path: string; readonly body: string }
  /** Compares the stream's output so far, then disconnects. */
  | { readonly type: 'close'; readonly name: string }
  | { readonly type: 'pass'; readonly millis: number };

/**
 * A target's response. The outcome is `open` if it was still in progress when read, and `broken` if
 * the connection closed before it was complete.
 */
export interface TargetResponse {
  readonly outcome: 'ended' | 'open' | 'broken';
  readonly status: number;
  /** `Name: value` lines in the order received. */
  readonly headers: readonly string[];
  readonly body: string;
}

/** Creates a typical gateway POST request. */
export const post = (
  path: string,
  body: unknown,
  more: Partial<RequestOperation> = {},
): RequestOperation => ({
  type: 'request',
  method: 'POST',
  path,
  headers: [],
  body: typeof body === 'string' ? body : JSON.stringify(body),
  ...more,
});

/** Returns the curl arguments for a request, excluding `-i`. */
export function curlArgs(
  op: Pick<RequestOperation, 'method' | 'headers' | 'body'>,
  url: string,
): readonly string[] {
  const usual = op.body === undefined ? 'GET' : 'POST';
  return [
    ...(op.method === 'HEAD' ? ['-I'] : op.method === usual ? [] : ['-X', op.method]),
    ...op.headers.flatMap(([name, value]) => ['-H', `${name}: ${value}`]),
    ...(op.body === undefined ? [] : ['--data-binary', op.body]),
    url,
  ];
}

/**
 * Formats a step as a shell command.
 * @param base base URL, such as `http://127.0.0.1:2379`
 */
export function formatOperation(op: DifferentialOperation, base: string): string {
  const line = (words: readonly string[]): string =>
    ['curl', ...words]
      .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : inSingleQuotes(word)))
      .join(' ');
  switch (op.type) {
    case 'request': {
      const capture =
        op.capture === undefined
          ? ''
          : `   # {{${op.capture.name}}} is ${op.capture.pattern} of the answer`;
      return line(['-i', ...curlArgs(op, `${base}${op.path}`)]) + capture;
    }
    case 'open':
      return `${line(['-iN', ...curlArgs({ method: 'POST', headers: [], body: op.body }, `${base}${op.path}`)])} &   # ${op.name}`;
    case 'close':
      return `kill -INT …   # ${op.name}`;
    case 'pass':
      return `sleep ${op.millis / 1000}`;
  }
}
