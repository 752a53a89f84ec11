/**
 * Simulated certificates and keys: X.509 identities without the cryptography. A private key is a
 * string, the public key is its hash, and a certificate names the public key that signed it. Files
 * use PEM framing around our own encoding instead of DER.
 */

import { sha256 } from '@noble/hashes/sha2.js';

import { base64, fromBase64 } from '#base/text/base64.ts';
import { toHex, utf8, type Bytes } from '#base/bytes.ts';
import {
  decodePlain,
  encodePlain,
  fromSerializable,
  isPlainRecord,
  type Serializable,
} from '#base/serializable.ts';

/** A certificate's subject or issuer. */
export type DistinguishedName = {
  /** CN, or ''. */
  readonly common: string;
  /** O, or ''. */
  readonly organization: string;
};

export type Certificate = {
  readonly subject: DistinguishedName;
  readonly issuer: DistinguishedName;
  /** Hex. */
  readonly serial: string;
  /** Validity period in Unix seconds, inclusive. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly dnsNames: readonly string[];
  readonly addresses: readonly string[];
  readonly isAuthority: boolean;
  /** Extended key usage. Both are false for a CA. */
  readonly forServers: boolean;
  readonly forClients: boolean;
  /** Hex public keys of the subject and the signer. */
  readonly publicKey: string;
  readonly signedBy: string;
};

/** One `-----BEGIN …-----` block of a file. */
export interface PemBlock {
  readonly type: string;
  readonly data: Bytes;
}

const CERTIFICATE = 'CERTIFICATE';
const KEY = 'PRIVATE KEY';
const LINE = 64;

const hashText = (data: Bytes): string => toHex(sha256(data));

/** Derives the public key from a private key. */
export const publicKeyOf = (key: string): string => hashText(utf8(key));

function pem(type: string, value: Serializable): string {
  const content = encodePlain(value);
  // The hash invalidates a block that was edited by hand.
  const data = base64(encodePlain([hashText(content), content]));
  const lines = data.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? [];
  return `-----BEGIN ${type}-----\n${lines.join('\n')}\n-----END ${type}-----\n`;
}

export const encodeCertificatePem = (certificate: Certificate): string =>
  pem(CERTIFICATE, certificate);
export const encodeKeyPem = (key: string): string => pem(KEY, key);

/** Returns a file's PEM blocks in order, ignoring any text between them. */
export function pemBlocks(text: string): readonly PemBlock[] {
  return [
    ...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----\s([A-Za-z0-9+/=\s]*)-----END \1-----/g),
  ].flatMap(([, type = '', body = '']) => {
    const data = fromBase64(body.replace(/\s/g, ''));
    return data.type === 'error' ? [] : [{ type, data: data.bytes }];
  });
}

export const isCertificateBlock = ({ type }: PemBlock): boolean => type === CERTIFICATE;
export const isKeyBlock = ({ type }: PemBlock): boolean => type.endsWith(KEY);

/** Decodes a block. Returns undefined if it was modified or not created by the simulator. */
function contentOf({ data }: PemBlock): Serializable {
  try {
    const outer = decodePlain(data);
    // Array.isArray loses the element type.
    const [hash, content] = Array.isArray(outer) ? (outer as readonly Serializable[]) : [];
    return content instanceof Uint8Array && hashText(content) === hash
      ? decodePlain(content)
      : undefined;
  } catch {
    return undefined; // not our encoding
  }
}

export function decodeCertificateBlock(block: PemBlock): Certificate | undefined {
  const value = contentOf(block);
  return isPlainRecord(value) && typeof value['signedBy'] === 'string'
    ? fromSerializable<Certificate>(value)
    : undefined; // the hash shows that we encoded it
}

export function decodeKeyBlock(block: PemBlock): string | undefined {
  const value = contentOf(block);
  return typeof value === 'string' ? value : undefined;
}
