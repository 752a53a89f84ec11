/** Simulated TLS handshake: how each side verifies its peer, and the errors it reports. */

import type { Certificate } from '#base/tls/certificate.ts';
import {
  formatCurlCertificateError,
  verifyLikeGo,
  formatGoCertificateError,
  verifyLikeOpenSsl,
  type CertificateError,
} from '#base/tls/verify.ts';

/** The TLS library whose messages are reproduced: etcd 3.4's, that of later releases, or curl's. */
export type TlsLibrary = 'go-1.19' | 'go' | 'openssl';

export interface TlsClient {
  readonly library: TlsLibrary;
  readonly authorities: readonly Certificate[];
  readonly certificate: Certificate | undefined;
  /** Whether to skip server certificate verification. */
  readonly isTrusting: boolean;
  /** The host that the client is connecting to. */
  readonly host: string;
  /** Unix seconds on the client's clock. */
  readonly now: number;
}

export interface TlsServer {
  readonly library: Exclude<TlsLibrary, 'openssl'>;
  /** The server's certificate, or an error message if it has none. */
  readonly certificate: Certificate | string;
  /** CAs accepted for client certificates. Undefined if no client certificate is required. */
  readonly authorities: readonly Certificate[] | undefined;
  readonly now: number;
}

/** The error that a client reports for a failed connection. */
export type ConnectionFailure = {
  readonly message: string;
  /** curl's exit code, or 0 for other clients. */
  readonly code: number;
};

export type Handshake =
  | { readonly type: 'ok'; readonly client: Certificate | undefined }
  /** `server` is the server's log message, or '' if it logs nothing. */
  | { readonly type: 'failed'; readonly client: ConnectionFailure; readonly server: string };

/** A fatal TLS alert, as named by each library. */
interface Alert {
  readonly go: string;
  /** OpenSSL's error code and name. */
  readonly openssl: string;
}

const OPENSSL = 'OpenSSL/3.0.19';
const CERTIFICATE_REQUIRED: Alert = {
  go: 'certificate required',
  openssl: '0A00045C:SSL routines::tlsv13 alert certificate required',
};
const BAD_CERTIFICATE: Alert = {
  go: 'bad certificate',
  openssl: '0A000412:SSL routines::sslv3 alert bad certificate',
};
const EXPIRED: Alert = {
  go: 'expired certificate',
  openssl: '0A000415:SSL routines::sslv3 alert certificate expired',
};
const UNKNOWN_AUTHORITY: Alert = {
  go: 'unknown certificate authority',
  openssl: '0A000418:SSL routines::tlsv1 alert unknown ca',
};
const INTERNAL_ERROR: Alert = {
  go: 'internal error',
  openssl: '0A000438:SSL routines::tlsv1 alert internal error',
};

const ALERTS: Readonly<Record<CertificateError['type'], Alert>> = {
  expired: EXPIRED,
  early: EXPIRED,
  'unknown-authority': UNKNOWN_AUTHORITY,
  name: BAD_CERTIFICATE,
  usage: BAD_CERTIFICATE,
};

const goFailure = (message: string): ConnectionFailure => ({ message, code: 0 });

/**
 * Returns the client's error for a server alert. In TLS 1.3, the alert arrives in place of the
 * first response.
 */
const alerted = (client: TlsClient, { go, openssl }: Alert): ConnectionFailure =>
  client.library === 'openssl'
    ? { message: `OpenSSL SSL_read: ${OPENSSL}: error:${openssl}, errno 0`, code: 56 }
    : goFailure(`error reading server preface: remote error: tls: ${go}`);

/** Returns the result when the client rejects the server's certificate. */
function clientRefuses(client: TlsClient, problem: CertificateError): Handshake {
  if (client.library === 'openssl') {
    const server = problem.type === 'name' ? '' : 'local error: tls: bad record MAC';
    return {
      type: 'failed',
      client: { message: formatCurlCertificateError(problem), code: 60 },
      server,
    };
  }
  const prefix = client.library === 'go' ? 'tls: failed to verify certificate: ' : '';
  const message = `transport: authentication handshake failed: ${prefix}${formatGoCertificateError(problem)}`;
  return {
    type: 'failed',
    client: goFailure(message),
    server: 'remote error: tls: bad certificate',
  };
}

function serverRefuses(client: TlsClient, server: TlsServer, problem: CertificateError): Handshake {
  const what = server.library === 'go' ? 'certificate' : 'client certificate';
  return {
    type: 'failed',
    client: alerted(client, ALERTS[problem.type]),
    server: `tls: failed to verify ${what}: ${formatGoCertificateError(problem)}`,
  };
}

/** Simulates a handshake between a TLS client and a TLS server. */
export function performHandshake(client: TlsClient, server: TlsServer): Handshake {
  if (typeof server.certificate === 'string') {
    const failure =
      client.library === 'openssl'
        ? { message: `${OPENSSL}: error:${INTERNAL_ERROR.openssl}`, code: 35 }
        : goFailure(
            `transport: authentication handshake failed: remote error: tls: ${INTERNAL_ERROR.go}`,
          );
    return { type: 'failed', client: failure, server: server.certificate };
  }
  const find = client.library === 'openssl' ? verifyLikeOpenSsl : verifyLikeGo;
  const doubt = client.isTrusting ? undefined : find(server.certificate, client);
  if (doubt !== undefined) return clientRefuses(client, doubt);
  if (server.authorities === undefined) return { type: 'ok', client: client.certificate };
  if (client.certificate === undefined)
    return {
      type: 'failed',
      client: alerted(client, CERTIFICATE_REQUIRED),
      server: "tls: client didn't provide a certificate",
    };
  const { authorities, now } = server;
  const problem = verifyLikeGo(client.certificate, { authorities, now, host: undefined });
  return problem === undefined
    ? { type: 'ok', client: client.certificate }
    : serverRefuses(client, server, problem);
}

/**
 * Returns the error for connecting with TLS to a plain HTTP port, which closes the connection.
 * @param address `host:port`
 */
export const tlsToPlainPortFailure = (library: TlsLibrary, address: string): ConnectionFailure =>
  library === 'openssl'
    ? { message: `OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to ${address} `, code: 35 }
    : goFailure('transport: authentication handshake failed: EOF');

/**
 * The error for sending plain HTTP to a TLS port, which closes the connection. curl prints its own
 * message.
 */
export const PLAIN_TO_TLS_PORT_FAILURE: ConnectionFailure = {
  message: 'error reading server preface: EOF',
  code: 52,
};
/** The server's error for plain HTTP on a TLS port. */
export const NO_HANDSHAKE = 'tls: first record does not look like a TLS handshake';
