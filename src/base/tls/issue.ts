/** Issues keys and certificates. The output is deterministic so that runs can be replayed. */

import { sha256 } from '@noble/hashes/sha2.js';

import { toHex, utf8 } from '#base/bytes.ts';
import { publicKeyOf, type Certificate, type DistinguishedName } from '#base/tls/certificate.ts';

/** A certificate and its private key. */
export interface TlsIdentity {
  readonly certificate: Certificate;
  readonly key: string;
}

export interface CertificateRequest {
  readonly subject: DistinguishedName;
  /** The server's DNS names and IP addresses. */
  readonly hosts: readonly string[];
  /** Unix seconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** Distinguishes otherwise identical requests. Encodes where and when the request is made. */
  readonly seed: string;
}

const SERIAL_DIGITS = 40;

/** Returns whether the host is an IPv4 or IPv6 address rather than a name. */
export const isIpAddress = (host: string): boolean =>
  /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) || host.includes(':');

/** @param signer undefined for a self-signed certificate */
function issue(
  request: CertificateRequest,
  signer: TlsIdentity | undefined,
  isAuthority: boolean,
): TlsIdentity {
  const { subject, hosts, notBefore, notAfter, seed } = request;
  const key = toHex(sha256(utf8(`key/${seed}`)));
  const publicKey = publicKeyOf(key);
  const certificate: Certificate = {
    subject,
    issuer: signer?.certificate.subject ?? subject,
    serial: toHex(sha256(utf8(`serial/${seed}`))).slice(0, SERIAL_DIGITS),
    notBefore,
    notAfter,
    dnsNames: hosts.filter((host) => !isIpAddress(host)),
    addresses: hosts.filter(isIpAddress),
    isAuthority,
    forServers: !isAuthority,
    forClients: !isAuthority,
    publicKey,
    signedBy: signer?.certificate.publicKey ?? publicKey,
  };
  return { certificate, key };
}

/** Creates a certificate authority. */
export const makeAuthority = (request: Omit<CertificateRequest, 'hosts'>): TlsIdentity =>
  issue({ ...request, hosts: [] }, undefined, true);
/** Issues a server or client certificate. */
export const issueCertificate = (
  authority: TlsIdentity,
  request: CertificateRequest,
): TlsIdentity => issue(request, authority, false);
/** Creates a self-signed certificate, like `--auto-tls`. */
export const selfSigned = (request: CertificateRequest): TlsIdentity =>
  issue(request, undefined, false);
