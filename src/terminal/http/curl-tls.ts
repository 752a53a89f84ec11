/** curl's TLS support: certificate files and messages about untrusted servers. */

import { fromUtf8 } from '#base/bytes.ts';
import type { FileResponse } from '#terminal/file-request.ts';
import type { Connection, ProgramEffect } from '#terminal/program.ts';
import type { CurlOptions } from '#terminal/http/curl-options.ts';
import { readAuthorities, readKeyPair } from '#base/tls/files.ts';

type TlsConfig = Exclude<Connection, 'plain'>;

/** File request IDs by option. */
const FILES = { cacert: 10, cert: 11, key: 12 } as const;
type Role = keyof typeof FILES;
const ROLES: readonly Role[] = ['cacert', 'cert', 'key'];

/** The files' contents as plain data, with undefined for a missing file. */
export type CurlFiles = { readonly [role in Role]?: string | undefined };

/** The certificate-related options. */
export type CertificateOptions = Pick<CurlOptions, Role | 'insecure'>;

/** Returns an option's file path, without the password in `-E FILE:PASSWORD`. */
const pathOf = (options: CertificateOptions, role: Role): string | undefined =>
  role === 'cert' ? options.cert?.replace(/^(.*\/[^/:]*|[^/][^/:]*):[^/]*$/, '$1') : options[role];

/** Returns read requests for the files that the options name. */
export const certFileRequests = (options: CertificateOptions): readonly ProgramEffect[] =>
  ROLES.flatMap((role) => {
    const path = pathOf(options, role);
    return path === undefined
      ? []
      : [{ type: 'file', file: FILES[role], request: { type: 'read', path } } as const];
  });

/** Returns the option that a file request ID belongs to. */
export const certOptionOf = (file: number): Role | undefined =>
  ROLES.find((role) => FILES[role] === file);
export const contentOf = (answer: FileResponse): string | undefined =>
  answer.type === 'data' ? fromUtf8(answer.data) : undefined;

export type TlsConfigResult =
  | { readonly type: 'ok'; readonly offer: TlsConfig }
  | { readonly type: 'error'; readonly code: number; readonly message: string };

/** Builds curl's TLS settings for an https server. */
export function curlTlsConfig(options: CertificateOptions, files: CurlFiles): TlsConfigResult {
  const { insecure: isTrusting } = options;
  const [cacert, cert, key = cert] = ROLES.map((role) => pathOf(options, role));
  const error = (code: number, message: string): TlsConfigResult => ({
    type: 'error',
    code,
    message,
  });
  const authorities = readAuthorities(files.cacert ?? '');
  if (cacert !== undefined && (authorities.type === 'error' || authorities.value.length === 0))
    return error(77, `error setting certificate file: ${cacert}`);
  const offer = {
    library: 'openssl',
    authorities: authorities.type === 'ok' ? authorities.value : [],
    isTrusting,
  } as const;
  if (cert === undefined) return { type: 'ok', offer: { ...offer, certificate: undefined } };
  if (files.cert === undefined)
    return error(
      58,
      `could not load PEM client certificate from ${cert}, OpenSSL error error:80000002:system library::No such file or directory, (no key found, wrong pass phrase, or wrong file format?)`,
    );
  const pair = readKeyPair(files.cert, options.key === undefined ? files.cert : (files.key ?? ''));
  return pair.type === 'ok'
    ? { type: 'ok', offer: { ...offer, certificate: pair.value } }
    : error(58, `unable to set private key file: '${key ?? ''}' type PEM`);
}

/** Printed after a server certificate error. */
export const MORE_DETAILS = `More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.
`;

/** Returns the `-v` output for a completed TLS handshake. */
export const handshakeLines = (cacert: string | undefined): string =>
  `* ALPN: offers h2,http/1.1\n*  CAfile: ${cacert ?? '/etc/ssl/certs/ca-certificates.crt'}\n*  CApath: /etc/ssl/certs\n` +
  '* SSL connection using TLSv1.3 / TLS_AES_128_GCM_SHA256\n* ALPN: server accepted h2\n* using HTTP/2\n';
