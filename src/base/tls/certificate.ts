/**
 * Certificates and keys of the simulated world: what X.509 says about who somebody is, without the mathematics. A key
 * is a secret text, its public half the hash of it, and a certificate names the public key that signed it. In a file
 * they look like PEM and hold our own form instead of DER.
 */

import { sha256 } from '@noble/hashes/sha2.js';

import { base64, fromBase64 } from '#base/text/base64.ts';
import { toHex, utf8, type Bytes } from '#base/bytes.ts';
import { decodePlain, encodePlain, isPlainRecord, type Serializable } from '#base/serializable.ts';

/** Who a certificate is about, or who signed it. */
export type Name = {
  /** CN, or ''. */
  readonly common: string;
  /** O, or ''. */
  readonly organization: string;
};

export type Certificate = {
  readonly subject: Name;
  readonly issuer: Name;
  /** Hex. */
  readonly serial: string;
  /** Unix seconds, both included. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly dnsNames: readonly string[];
  readonly addresses: readonly string[];
  readonly isAuthority: boolean;
  /** Whom it may stand for; an authority for nobody. */
  readonly forServers: boolean;
  readonly forClients: boolean;
  /** Hex: whose it is, and who signed it. */
  readonly publicKey: string;
  readonly signedBy: string;
};

/** One `-----BEGIN …-----` of a file. */
export interface PemBlock {
  readonly type: string;
  readonly data: Bytes;
}

const CERTIFICATE = 'CERTIFICATE';
const KEY = 'PRIVATE KEY';
const LINE = 64;

const hashText = (data: Bytes): string => toHex(sha256(data));

/** The public half of a key. */
export const publicKeyOf = (key: string): string => hashText(utf8(key));

function pem(type: string, value: Serializable): string {
  const content = encodePlain(value);
  // What was changed by hand is no certificate any more.
  const data = base64(encodePlain([hashText(content), content]));
  const lines = data.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? [];
  return `-----BEGIN ${type}-----\n${lines.join('\n')}\n-----END ${type}-----\n`;
}

export const certificateText = (certificate: Certificate): string => pem(CERTIFICATE, certificate);
export const keyText = (key: string): string => pem(KEY, key);

/** All blocks of a file, in order; what stands between them means nothing. */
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

/** What a block holds; undefined if it was not made here, or changed. */
function contentOf({ data }: PemBlock): Serializable {
  try {
    const outer = decodePlain(data);
    const [hash, content] = Array.isArray(outer) ? (outer as readonly Serializable[]) : []; // Array.isArray loses what it holds
    return content instanceof Uint8Array && hashText(content) === hash
      ? decodePlain(content)
      : undefined;
  } catch {
    return undefined; // bytes of something else
  }
}

export function certificateIn(block: PemBlock): Certificate | undefined {
  const value = contentOf(block);
  return isPlainRecord(value) && typeof value['signedBy'] === 'string'
    ? (value as unknown as Certificate)
    : undefined; // its hash says that it is one
}

export function keyIn(block: PemBlock): string | undefined {
  const value = contentOf(block);
  return typeof value === 'string' ? value : undefined;
}
