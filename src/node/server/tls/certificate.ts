/** Reads the parts of a certificate that Node's `X509Certificate` does not expose (RFC 5280). */

import type { X509Certificate } from 'node:crypto';

import { decode, fieldsOf, Tag, type Value } from '#node/server/tls/der.ts';

/** Object identifiers, as the hex of their encoding. */
const Extension = {
  KeyUsage: '551d0f',
  SubjectAltName: '551d11',
  BasicConstraints: '551d13',
  NameConstraints: '551d1e',
  ExtendedKeyUsage: '551d25',
} as const;
/** Go also understands key IDs, CRL distribution points, policies and authority information. */
const HANDLED: ReadonlySet<string> = new Set([
  ...Object.values(Extension),
  ...'551d0e 551d23 551d1f 551d20 551d21 551d24 551d36 2b06010505070101'.split(' '),
]);
/** `clientAuth` and `anyExtendedKeyUsage`. */
const CLIENT_USAGES: ReadonlySet<string> = new Set(['2b06010505070302', '551d2500']);
/** MD5 with RSA, and SHA-1 with RSA or ECDSA. */
const WEAK_SIGNATURES: ReadonlySet<string> = new Set([
  '2a864886f70d010104',
  '2a864886f70d010105',
  '2a8648ce3d0401',
]);
const CERT_SIGN_BIT = 0x04;
const Subtrees = { Permitted: 0xa0, Excluded: 0xa1 } as const;

export interface Certificate {
  readonly x509: X509Certificate;
  readonly subject: Buffer;
  readonly issuer: Buffer;
  readonly hasWeakSignature: boolean;
  readonly hasUnhandledExtension: boolean;
  /** Version 1 has no extensions, so it cannot say whether it is a CA. */
  readonly isVersion1: boolean;
  readonly maySignCertificates: boolean;
  /** The number of intermediate CAs that may follow it. */
  readonly pathLengthMax: number;
  readonly allowsClients: boolean;
  /** The tag of a name is its type. */
  readonly altNames: readonly Value[];
  readonly permittedNames: readonly Value[];
  readonly excludedNames: readonly Value[];
}

const contentOf = (value: Value | undefined): Buffer => value?.content ?? Buffer.alloc(0);
const hexOf = (value: Value | undefined): string => contentOf(value).toString('hex');
const isTrue = (value: Value | undefined): boolean =>
  value?.tag === Tag.Boolean && value.content[0] !== 0;

/** @throws RangeError if the certificate is malformed */
export function readCertificate(x509: X509Certificate): Certificate {
  const [body, algorithm] = fieldsOf(decode(x509.raw)[0]);
  const fields = fieldsOf(body);
  const isVersion1 = fields[0]?.tag !== Tag.Version;
  const [, , issuer, , subject] = fields.slice(isVersion1 ? 0 : 1);
  const list = fields.find(({ tag }) => tag === Tag.Extensions);
  const extensions = list === undefined ? [] : fieldsOf(decode(list.content)[0]).map(fieldsOf);
  const extension = (id: string): Value | undefined =>
    decode(contentOf(extensions.find(([name]) => hexOf(name) === id)?.at(-1)))[0];
  const itemsOf = (id: string): readonly Value[] => decode(contentOf(extension(id)));
  const subtrees = (type: number): readonly Value[] =>
    decode(contentOf(itemsOf(Extension.NameConstraints).find(({ tag }) => tag === type))).flatMap(
      (subtree) => fieldsOf(subtree).slice(0, 1),
    );

  const constraints = itemsOf(Extension.BasicConstraints);
  const pathLength = constraints.find(({ tag }) => tag === Tag.Integer);
  // The first byte of a bit string counts its unused bits.
  const keyUsage = contentOf(extension(Extension.KeyUsage))[1] ?? CERT_SIGN_BIT;
  const usages = itemsOf(Extension.ExtendedKeyUsage);
  return {
    x509,
    subject: contentOf(subject),
    issuer: contentOf(issuer),
    hasWeakSignature: WEAK_SIGNATURES.has(hexOf(fieldsOf(algorithm)[0])),
    hasUnhandledExtension: extensions.some(([id, flag]) => isTrue(flag) && !HANDLED.has(hexOf(id))),
    isVersion1,
    maySignCertificates: isTrue(constraints[0]) && (keyUsage & CERT_SIGN_BIT) !== 0,
    pathLengthMax: pathLength === undefined ? Infinity : Number.parseInt(hexOf(pathLength), 16),
    allowsClients: usages.length === 0 || usages.some((usage) => CLIENT_USAGES.has(hexOf(usage))),
    altNames: itemsOf(Extension.SubjectAltName),
    permittedNames: subtrees(Subtrees.Permitted),
    excludedNames: subtrees(Subtrees.Excluded),
  };
}
