/** DER, and two X.509 operations that Node lacks: creating a certificate and reading a CRL. */

import { generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';

export const Tag = {
  Boolean: 0x01,
  Integer: 0x02,
  BitString: 0x03,
  OctetString: 0x04,
  ObjectId: 0x06,
  Text: 0x0c,
  UtcTime: 0x17,
  GeneralizedTime: 0x18,
  Sequence: 0x30,
  Set: 0x31,
  Email: 0x81,
  DnsName: 0x82,
  Uri: 0x86,
  IpAddress: 0x87,
  Version: 0xa0,
  Extensions: 0xa3,
} as const;

const DAY_MILLIS = 86_400_000;

/** Encodes a DER value of less than 64 KiB. */
function encode(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(parts);
  const size = content.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size];
  return Buffer.concat([Buffer.of(tag, ...length), content]);
}

const sequence = (...parts: readonly Uint8Array[]): Buffer => encode(Tag.Sequence, ...parts);
const objectId = (hex: string): Buffer => encode(Tag.ObjectId, Buffer.from(hex, 'hex'));

const ECDSA_WITH_SHA256 = sequence(objectId('2a8648ce3d040302'));
const ORGANIZATION = objectId('55040a');
const SUBJECT_ALT_NAME = objectId('551d11');

function timeIn(days: number): Buffer {
  const date = new Date(Date.now() + days * DAY_MILLIS);
  const text = date.toISOString().replaceAll(/[-T:]|\.\d+/g, '');
  return date.getUTCFullYear() < 2050
    ? encode(Tag.UtcTime, Buffer.from(text.slice(2)))
    : encode(Tag.GeneralizedTime, Buffer.from(text));
}

/** Returns a key and a self-signed certificate for loopback, valid for a year, in PEM format. */
export function selfSignedKeyPair(): { readonly cert: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  const name = sequence(
    encode(Tag.Set, sequence(ORGANIZATION, encode(Tag.Text, Buffer.from('etcd')))),
  );
  const hosts = sequence(
    encode(Tag.DnsName, Buffer.from('localhost')),
    encode(Tag.IpAddress, Buffer.of(127, 0, 0, 1)),
  );
  const body = sequence(
    encode(Tag.Version, encode(Tag.Integer, Buffer.of(2))),
    // The first byte keeps the serial number positive.
    encode(Tag.Integer, Buffer.of(1), randomBytes(15)),
    ECDSA_WITH_SHA256,
    name,
    sequence(timeIn(-1), timeIn(365)),
    name,
    publicKey.export({ type: 'spki', format: 'der' }),
    encode(Tag.Extensions, sequence(sequence(SUBJECT_ALT_NAME, encode(Tag.OctetString, hosts)))),
  );
  const signature = encode(Tag.BitString, Buffer.of(0), sign('sha256', body, privateKey));
  return {
    cert: new X509Certificate(sequence(body, ECDSA_WITH_SHA256, signature)).toString(),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
  };
}

export interface Value {
  readonly tag: number;
  readonly content: Buffer;
}

/**
 * Splits consecutive DER values.
 * @throws RangeError if one is truncated
 */
export function decode(data: Buffer): readonly Value[] {
  const values: Value[] = [];
  for (let at = 0; at < data.length;) {
    const first = data.readUInt8(at + 1);
    const lengthBytes = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + lengthBytes;
    const end = start + (first < 0x80 ? first : data.readUIntBE(at + 2, lengthBytes));
    if (end > data.length) throw new RangeError('a value is truncated');
    values.push({ tag: data.readUInt8(at), content: data.subarray(start, end) });
    at = end;
  }
  return values;
}

export function fieldsOf(value: Value | undefined): readonly Value[] {
  if (value?.tag !== Tag.Sequence) throw new RangeError('a sequence is missing');
  return decode(value.content);
}

const PEM_CRL = /-----BEGIN X509 CRL-----([^-]*)-----END/;

/**
 * Returns the serial numbers in a certificate revocation list, or undefined if the file is not one.
 * As in etcd, the list's signature and dates are ignored. OpenSSL's own check would reject every
 * client once the list expires, or if any CA of the chain has no list.
 * @param file in PEM or DER format
 */
export function revokedSerials(file: Buffer): ReadonlySet<bigint> | undefined {
  const pem = PEM_CRL.exec(file.toString('latin1'))?.[1];
  try {
    const [list] = decode(pem === undefined ? file : Buffer.from(pem, 'base64'));
    const fields = fieldsOf(fieldsOf(list)[0]);
    // The revoked certificates, if there are any, are the only sequence after the dates.
    const date = fields.findIndex(({ tag }) => tag === Tag.UtcTime || tag === Tag.GeneralizedTime);
    if (date === -1) return undefined;
    const revoked = fields.slice(date).find(({ tag }) => tag === Tag.Sequence);
    const serials = (revoked === undefined ? [] : fieldsOf(revoked)).flatMap((entry) =>
      fieldsOf(entry).slice(0, 1),
    );
    return new Set(serials.map(({ content }) => BigInt(`0x0${content.toString('hex')}`)));
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
