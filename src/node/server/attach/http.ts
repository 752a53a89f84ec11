/**
 * Sends HTTP requests from Node to a remote cluster's endpoints. Does not follow redirects or use a
 * proxy.
 */

import { request as requestPlain } from 'node:http';
import { request as requestSecure } from 'node:https';

import type { RemoteFailure } from '#protocol/remote.ts';
import {
  ResponseBuffer,
  timedOut,
  type GatewayResult,
  type GatewayRequestOptions,
} from '#runtime/remote/gateway.ts';
import type { Access } from '#node/server/attach/access.ts';

/** By Node's error codes. */
const TROUBLES: Readonly<Record<string, RemoteFailure>> = {
  ECONNREFUSED: 'refused',
  ENOTFOUND: 'unknown-host',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
  ETIMEDOUT: 'silent',
  ERR_TLS_CERT_ALTNAME_INVALID: 'wrong-name',
};
/**
 * OpenSSL's reasons are matched in the message, because Node reports many of them under the code
 * EPROTO.
 */
const CERTIFICATE_ALERT = /alert (?:\w+ certificate|certificate \w+|unknown ca)/;
const NOT_TLS = /wrong version number|packet length too long/;
const NOT_TRUSTED = /CERT|SIGNATURE|ISSUER/;

/** How far a request got: the TLS handshake, a plain or an encrypted request, or the response. */
type Phase = 'handshake' | 'plain' | 'encrypted' | 'response';

function kindOf(code: string, message: string, phase: Phase, { cert }: Access): RemoteFailure {
  if (CERTIFICATE_ALERT.test(message))
    return cert === undefined ? 'wants-certificate' : 'rejects-certificate';
  const isClosed = code === 'ECONNRESET' || code === 'EPIPE';
  if (phase === 'handshake' && (isClosed || NOT_TLS.test(message))) return 'has-no-tls';
  if (phase === 'plain' && isClosed) return 'wants-tls';
  if (code.startsWith('HPE_')) return 'not-etcd';
  return TROUBLES[code] ?? (NOT_TRUSTED.test(code) ? 'not-trusted' : 'failed');
}

const isTimeout = ({ name }: Error): boolean => name === 'AbortError' || name === 'TimeoutError';

export function askOverHttp(
  { url, path, body, token, millis, until }: GatewayRequestOptions,
  access: Access,
): Promise<GatewayResult> {
  const isSecure = url.startsWith('https:');
  let phase: Phase = isSecure ? 'handshake' : 'plain';
  return new Promise((resolve) => {
    const options = {
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        'content-type': 'application/json',
        ...(token === undefined ? {} : { authorization: token }),
      },
      signal: AbortSignal.timeout(millis),
      // Disable keep-alive. A reset of a pooled connection to a dead member would be mistaken for a
      // TLS mismatch.
      agent: false,
      ...(isSecure ? access : {}),
    };
    const asked = (isSecure ? requestSecure : requestPlain)(
      `${url}${path}`,
      options,
      (response) => {
        phase = 'response';
        const status = response.statusCode ?? 0;
        const arriving = new ResponseBuffer(until);
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          if (!arriving.add(part)) return;
          resolve(arriving.answer(status));
          asked.destroy();
        });
        response.on('end', () => resolve(arriving.answer(status)));
        response.on('error', fail);
        // A timeout ends a stream normally. Node reports it on the request, before the response
        // fails.
        asked.prependListener('error', (error) => {
          if (until !== undefined && isTimeout(error)) resolve(arriving.answer(status));
        });
      },
    );
    const fail = (error: Error): void => {
      const code = 'code' in error ? String(error.code) : '';
      // The error has no message if a name resolves to several addresses.
      const detail = error.message.trim() || code;
      resolve(
        isTimeout(error)
          ? timedOut(millis)
          : { type: 'trouble', kind: kindOf(code, detail, phase, access), detail },
      );
    };
    asked.on('socket', (socket) => socket.once('secureConnect', () => (phase = 'encrypted')));
    asked.on('error', fail);
    asked.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
