/** The TLS settings for a real cluster. */

import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';

import type { AttachQuery } from '#protocol/remote.ts';

/** A trusted CA and a client certificate, in PEM format. */
export interface Access {
  /** Undefined: the CAs that Node trusts. */
  readonly ca?: Buffer | undefined;
  readonly cert?: Buffer | undefined;
  readonly key?: Buffer | undefined;
  /** As in Go, any certificate in `ca` is a trust anchor, and not only a self-signed root. */
  readonly allowPartialTrustChain?: true;
}

const PEM_CERTIFICATE = /-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----/;

/**
 * Validates the contents of the files. Node itself ignores a CA file without certificates, and half
 * of a key pair.
 * @throws Error if a setting cannot be used
 */
export function readAccess({ ca, cert, key }: Pick<AttachQuery, 'ca' | 'cert' | 'key'>): Access {
  if ((cert === '') !== (key === ''))
    throw new Error('a client certificate and its key must be given together');
  if (ca !== '' && !PEM_CERTIFICATE.test(ca))
    throw new Error('the CA file contains no certificate in PEM format');
  const pem = (text: string): Buffer | undefined => (text === '' ? undefined : Buffer.from(text));
  const access = {
    ca: pem(ca),
    cert: pem(cert),
    key: pem(key),
    allowPartialTrustChain: true,
  } as const;
  createSecureContext(access);
  return access;
}

/** Returns the common name of the client certificate, which etcd takes as the user name. */
export const commonNameOf = ({ cert }: Access = {}): string | undefined =>
  cert === undefined
    ? undefined
    : [new X509Certificate(cert).toLegacyObject().subject?.CN].flat().at(-1);
