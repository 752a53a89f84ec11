/** Loads certificates and keys from the files named by flags, with Go's error messages. */

import {
  decodeCertificateBlock,
  isCertificateBlock,
  isKeyBlock,
  decodeKeyBlock,
  pemBlocks,
  publicKeyOf,
  type Certificate,
} from '#base/tls/certificate.ts';

export type TlsLoadResult<T> =
  | { readonly type: 'ok'; readonly value: T }
  | { readonly type: 'error'; readonly message: string };

const problem = (message: string): { readonly type: 'error'; readonly message: string } => ({
  type: 'error',
  message,
});

/** Parses a `--cacert` or `--trusted-ca-file` bundle. A file without certificates trusts no CA. */
export function readAuthorities(text: string): TlsLoadResult<readonly Certificate[]> {
  const found: Certificate[] = [];
  for (const block of pemBlocks(text)) {
    const certificate = decodeCertificateBlock(block);
    if (certificate === undefined)
      return problem(
        isKeyBlock(block) ? 'x509: malformed tbs certificate' : 'x509: malformed certificate',
      );
    found.push(certificate);
  }
  return { type: 'ok', value: found };
}

/** Loads a certificate and checks it against its key (Go's X509KeyPair). */
export function readKeyPair(certificateFile: string, keyFile: string): TlsLoadResult<Certificate> {
  const blocks = pemBlocks(certificateFile);
  const first = blocks.find(isCertificateBlock);
  if (first === undefined) {
    if (blocks.length === 0)
      return problem('tls: failed to find any PEM data in certificate input');
    return problem(
      blocks.some(isKeyBlock)
        ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
        : 'tls: failed to find "CERTIFICATE" PEM block in certificate input',
    );
  }
  const keys = pemBlocks(keyFile);
  const keyBlock = keys.find(isKeyBlock);
  if (keyBlock === undefined)
    return problem(
      keys.length === 0
        ? 'tls: failed to find any PEM data in key input'
        : 'tls: found a certificate rather than a key in the PEM for the private key',
    );
  const certificate = decodeCertificateBlock(first);
  if (certificate === undefined) return problem('x509: malformed certificate');
  const key = decodeKeyBlock(keyBlock);
  if (key === undefined) return problem('tls: failed to parse private key');
  return publicKeyOf(key) === certificate.publicKey
    ? { type: 'ok', value: certificate }
    : problem('tls: private key does not match public key');
}
