/** Requests to one endpoint and their results, independent of the transport (Node or browser). */

import type { ApiError } from '#etcd/api/errors.ts';
import type { RemoteFailure } from '#protocol/remote.ts';
import { textStart } from '#base/text/shorten.ts';

export type GatewayResult =
  | { readonly type: 'ok'; readonly text: string }
  /** `code` is the gRPC status code, if the endpoint sent one. */
  | {
      readonly type: 'trouble';
      readonly kind: RemoteFailure;
      readonly detail: string;
      readonly code?: number;
    };

/** A failed request. */
export type GatewayFailure = Extract<GatewayResult, { readonly type: 'trouble' }>;

export interface GatewayRequestOptions {
  readonly url: string;
  readonly path: string;
  /** POST body as plain data, or undefined for a GET. */
  readonly body: unknown;
  readonly token: string | undefined;
  /** Response timeout. */
  readonly millis: number;
  /**
   * For streams, returns whether to stop after this line. On timeout, the lines received so far
   * become the response.
   */
  readonly until?: ((line: string) => boolean) | undefined;
}

/** Sends one request, without retries or redirects. */
export type GatewayTransport = (question: GatewayRequestOptions) => Promise<GatewayResult>;

/** Size limit of a response body. */
export const RESPONSE_BYTES_MAX = 32 * 1024 * 1024;

/** Collects the body of one response. Mutable. */
export class ResponseBuffer {
  readonly #until: ((line: string) => boolean) | undefined;
  text = '';
  #read = 0;

  constructor(until: GatewayRequestOptions['until']) {
    this.#until = until;
  }

  /** @returns whether to stop reading */
  add(part: string): boolean {
    this.text += part;
    if (this.text.length > RESPONSE_BYTES_MAX) return true;
    if (this.#until === undefined) return false;
    for (
      let end = this.text.indexOf('\n', this.#read);
      end !== -1;
      end = this.text.indexOf('\n', this.#read)
    ) {
      const line = this.text.slice(this.#read, end);
      this.#read = end + 1;
      if (this.#until(line)) return true;
    }
    return false;
  }

  /** Builds the response from the collected body and the HTTP status. */
  answer(status: number): GatewayResult {
    return this.text.length > RESPONSE_BYTES_MAX ? TOO_LARGE : classifyResponse(status, this.text);
  }
}

export const TOO_LARGE: GatewayFailure = {
  type: 'trouble',
  kind: 'too-large',
  detail: `more than ${RESPONSE_BYTES_MAX} bytes`,
};

export const timedOut = (millis: number): GatewayFailure => ({
  type: 'trouble',
  kind: 'silent',
  detail: `no response within ${millis} ms`,
});

/** Whether a request failed with this error of etcd. */
export const isError = (answer: GatewayResult, { message }: ApiError): boolean =>
  answer.type === 'trouble' && answer.detail === message;

/** Limits how much of an unknown error page is quoted. */
const EXCERPT_LENGTH = 200;

/**
 * Extracts the message and code from a gateway error body. Returns undefined for any other body.
 */
function parseErrorBody(
  text: string,
): { readonly detail: string; readonly code?: number } | undefined {
  try {
    const said: unknown = JSON.parse(text);
    if (typeof said !== 'object' || said === null) return undefined;
    const code = 'code' in said && typeof said.code === 'number' ? { code: said.code } : {};
    if ('message' in said && typeof said.message === 'string')
      return { detail: said.message, ...code };
    return 'error' in said && typeof said.error === 'string'
      ? { detail: said.error, ...code }
      : undefined;
  } catch {
    return undefined;
  }
}

/** Classifies an HTTP response. */
function classifyResponse(status: number, text: string): GatewayResult {
  if (status === 200) return { type: 'ok', text };
  if (text.includes('HTTP request to an HTTPS server'))
    return { type: 'trouble', kind: 'wants-tls', detail: text.trim() };
  if (text.startsWith('CommonName of client'))
    return { type: 'trouble', kind: 'common-name', detail: text.trim() };
  const refusal = parseErrorBody(text);
  // 404 is either an etcd error (such as an unknown lease) or an unknown path.
  if (
    refusal !== undefined &&
    (status !== 404 || (refusal.code !== undefined && refusal.detail.startsWith('etcdserver')))
  )
    return { type: 'trouble', kind: 'said', ...refusal };
  if (status < 400 || status === 404)
    return { type: 'trouble', kind: 'not-etcd', detail: `HTTP ${status}` };
  // etcd or a proxy may send any other status for many reasons, so quote the response instead of
  // guessing.
  return {
    type: 'trouble',
    kind: 'failed',
    detail: `HTTP ${status} ${textStart(text, EXCERPT_LENGTH)}`.trim(),
  };
}
