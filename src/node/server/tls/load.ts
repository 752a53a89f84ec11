/** Reads and validates the TLS files, so that a mistake fails at startup and not in a handshake. */

import { constants, createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext, getCiphers, type SecureContext } from 'node:tls';

import { errorMessage } from '#base/error-message.ts';
import { readCertificate, type Certificate } from '#node/server/tls/certificate.ts';
import { revokedSerials, selfSignedKeyPair } from '#node/server/tls/der.ts';
import {
  flagOf,
  tlsOptionsError,
  type NameOption,
  type TlsOptions,
} from '#node/server/tls/options.ts';

export interface ServerTls {
  readonly context: SecureContext;
  /** The trusted certificates. Clients need a certificate if there are any. */
  readonly anchors: readonly Certificate[];
  /** Serial numbers of revoked certificates. */
  readonly revoked: ReadonlySet<bigint>;
  readonly clientCertAuth: boolean;
}

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;
/** Go does not let a server turn these off. */
const TLS_1_3_SUITES = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256',
];

/** @param parse throws or returns undefined if the file does not have the expected content */
function readFlagFile<T>(
  flag: string,
  path: string,
  expected: string,
  parse: (data: Buffer) => T | undefined,
): T {
  let data: Buffer;
  try {
    data = readFileSync(path);
  } catch (cause) {
    throw new Error(`cannot read ${flag} ${path}: ${errorMessage(cause)}`, { cause });
  }
  const problem = `${flag} ${path} does not contain ${expected}`;
  let parsed: T | undefined;
  try {
    parsed = parse(data);
  } catch (cause) {
    throw new Error(problem, { cause });
  }
  if (parsed === undefined) throw new Error(problem);
  return parsed;
}

const readCertificates = (flag: string, path: string): readonly Certificate[] =>
  readFlagFile(flag, path, 'valid certificates in PEM format', (data) =>
    data
      .toString('latin1')
      .match(PEM_CERTIFICATE)
      ?.map((pem) => readCertificate(new X509Certificate(pem))),
  );

const pemOf = (certificates: readonly Certificate[]): string =>
  certificates.map(({ x509 }) => x509.toString()).join('');

function keyPairOf(
  { certFile, keyFile }: TlsOptions,
  name: NameOption,
): { readonly cert: string; readonly key: string | Buffer } {
  if (certFile === undefined || keyFile === undefined) return selfSignedKeyPair();
  const cert = pemOf(readCertificates(name('certFile'), certFile));
  // Without a passphrase, OpenSSL would prompt for one.
  const key = readFlagFile(name('keyFile'), keyFile, 'an unencrypted key in PEM format', (data) =>
    createPrivateKey({ key: data, passphrase: '' }),
  );
  if (!new X509Certificate(cert).checkPrivateKey(key))
    throw new Error(
      `${name('keyFile')} ${keyFile} is not the key of ${name('certFile')} ${certFile}`,
    );
  return { cert, key: key.export({ type: 'pkcs8', format: 'pem' }) };
}

/** Translates Go's name of a cipher suite to OpenSSL's. */
function opensslCipher(suite: string, option: string): string {
  if (TLS_1_3_SUITES.includes(suite)) return suite;
  const name = suite
    .replace(/^TLS_(?:RSA_)?/, '')
    .replaceAll(/WITH_|CBC_|(?<=POLY1305)_SHA256/g, '')
    .replace('AES_', 'AES')
    .replaceAll('_', '-');
  if (/^TLS_\w+_WITH_/.test(suite) && getCiphers().includes(name.toLowerCase())) return name;
  throw new Error(
    `${option}: ${JSON.stringify(suite)} is not supported. Use names such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256.`,
  );
}

/**
 * Returns the CAs to name when asking for a client's certificate. OpenSSL would also use them to
 * add a missing intermediate to the server's chain. etcd does not, so in that case none are named.
 */
function advertisedCas(cert: string, anchors: readonly Certificate[]): string | undefined {
  const server = new X509Certificate(cert);
  const wouldComplete =
    cert.match(PEM_CERTIFICATE)?.length === 1 &&
    anchors.some(
      ({ x509, subject, issuer }) => server.checkIssued(x509) && !subject.equals(issuer),
    );
  return anchors.length === 0 || wouldComplete ? undefined : pemOf(anchors);
}

/**
 * @param name returns how the user wrote an option, for error messages
 * @throws Error with a message for the user if an option or a file cannot be used
 */
export function loadTls(options: TlsOptions, name: NameOption = flagOf): ServerTls {
  const conflict = tlsOptionsError(options, name);
  if (conflict !== undefined) throw new Error(conflict);
  const { trustedCaFile, clientCrlFile, cipherSuites, clientCertAuth = false } = options;
  const keyPair = keyPairOf(options, name);
  const anchors =
    trustedCaFile === undefined ? [] : readCertificates(name('trustedCaFile'), trustedCaFile);
  const ciphers = cipherSuites?.map((suite) => opensslCipher(suite, name('cipherSuites')));
  let context: SecureContext;
  try {
    context = createSecureContext({
      ...keyPair,
      ca: advertisedCas(keyPair.cert, anchors),
      minVersion: options.tlsMinVersion === 'TLS1.3' ? 'TLSv1.3' : 'TLSv1.2',
      maxVersion: options.tlsMaxVersion === 'TLS1.2' ? 'TLSv1.2' : 'TLSv1.3',
      ciphers: ciphers?.concat(TLS_1_3_SUITES).join(':'),
      honorCipherOrder: true,
      // Go does not renegotiate, and that could change the client's certificate. A resumed session
      // would lack the client's intermediate certificates.
      secureOptions: constants.SSL_OP_NO_RENEGOTIATION | constants.SSL_OP_NO_TICKET,
      sessionIdContext: 'etcd',
    });
  } catch (cause) {
    throw new Error(`cannot use the TLS settings: ${errorMessage(cause)}`, { cause });
  }
  const revoked =
    clientCrlFile === undefined
      ? new Set<bigint>()
      : readFlagFile(name('clientCrlFile'), clientCrlFile, 'a revocation list', revokedSerials);
  return { context, anchors, revoked, clientCertAuth };
}
