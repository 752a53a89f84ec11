/** Making keys and certificates. The same request gives the same ones, so that a run can be played again. */

import { sha256 } from '@noble/hashes/sha2.js';

import { toHex, utf8 } from '#base/bytes.ts';
import { publicKeyOf, type Certificate, type Name } from '#base/tls/certificate.ts';

/** A certificate and the key that belongs to it. */
export interface Identity {
  readonly certificate: Certificate;
  readonly key: string;
}

/** What a certificate is to say. */
export interface CertificateRequest {
  readonly subject: Name;
  /** Names and addresses under which a server is reached. */
  readonly hosts: readonly string[];
  /** Unix seconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** What tells it from others with the same words: where and when it is made. */
  readonly seed: string;
}

const SERIAL_DIGITS = 40;

/** An IPv4 or IPv6 address, and no name. */
export const isAddress = (host: string): boolean =>
  /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) || host.includes(':');

/** @param signer undefined: it signs itself */
function issue(
  request: CertificateRequest,
  signer: Identity | undefined,
  isAuthority: boolean,
): Identity {
  const { subject, hosts, notBefore, notAfter, seed } = request;
  const key = toHex(sha256(utf8(`key/${seed}`)));
  const publicKey = publicKeyOf(key);
  const certificate: Certificate = {
    subject,
    issuer: signer?.certificate.subject ?? subject,
    serial: toHex(sha256(utf8(`serial/${seed}`))).slice(0, SERIAL_DIGITS),
    notBefore,
    notAfter,
    dnsNames: hosts.filter((host) => !isAddress(host)),
    addresses: hosts.filter(isAddress),
    isAuthority,
    forServers: !isAuthority,
    forClients: !isAuthority,
    publicKey,
    signedBy: signer?.certificate.publicKey ?? publicKey,
  };
  return { certificate, key };
}

/** A certificate authority. */
export const makeAuthority = (request: Omit<CertificateRequest, 'hosts'>): Identity =>
  issue({ ...request, hosts: [] }, undefined, true);
/** A certificate for a server or a client. */
export const issueBy = (authority: Identity, request: CertificateRequest): Identity =>
  issue(request, authority, false);
/** One that nobody vouches for, as `--auto-tls` makes. */
export const selfSigned = (request: CertificateRequest): Identity =>
  issue(request, undefined, false);
