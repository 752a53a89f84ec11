/**
 * Certificate verification with the errors of Go and OpenSSL, which run the same checks in a
 * different order.
 */

import { civilDate } from '#base/calendar.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Certificate, DistinguishedName } from '#base/tls/certificate.ts';
import { isIpAddress } from '#base/tls/issue.ts';

/** The criteria that a certificate is verified against. */
export interface VerifyOptions {
  readonly authorities: readonly Certificate[];
  /** Unix seconds. */
  readonly now: number;
  /** The expected server name. Undefined when verifying a client. */
  readonly host: string | undefined;
}

export type CertificateError =
  | { readonly type: 'expired' | 'early'; readonly certificate: Certificate; readonly now: number }
  | { readonly type: 'name'; readonly certificate: Certificate; readonly host: string }
  /** `namesake` is a CA with the issuer's name but a different key. */
  | {
      readonly type: 'unknown-authority';
      readonly isSelfSigned: boolean;
      readonly namesake: string | undefined;
    }
  | { readonly type: 'usage' };

const SECONDS_PER_DAY = 86_400;

function checkValidity(certificate: Certificate, now: number): CertificateError | undefined {
  if (now < certificate.notBefore) return { type: 'early', certificate, now };
  return now > certificate.notAfter ? { type: 'expired', certificate, now } : undefined;
}

const sameName = (a: DistinguishedName, b: DistinguishedName): boolean =>
  a.common === b.common && a.organization === b.organization;

/**
 * Checks that the signing CA is trusted and currently valid. Intermediate certificates are not
 * modeled.
 */
function checkTrust(
  certificate: Certificate,
  { authorities, now }: VerifyOptions,
): CertificateError | undefined {
  const signer = authorities.find((one) => one.publicKey === certificate.signedBy);
  if (signer !== undefined) return checkValidity(signer, now);
  const namesake = authorities.find(
    (one) => one.isAuthority && sameName(one.subject, certificate.issuer),
  );
  const isSelfSigned = certificate.publicKey === certificate.signedBy;
  return { type: 'unknown-authority', isSelfSigned, namesake: namesake?.subject.common };
}

/** Matches a host name. The wildcard in `*.example.com` matches exactly one label. */
const matches = (pattern: string, host: string): boolean =>
  pattern.startsWith('*.')
    ? host.replace(/^[^.]+/, '*') === pattern
    : pattern.toLowerCase() === host.toLowerCase();

function checkHostName(
  certificate: Certificate,
  host: string | undefined,
): CertificateError | undefined {
  if (host === undefined) return undefined;
  const isMeant = isIpAddress(host)
    ? certificate.addresses.includes(host)
    : certificate.dnsNames.some((name) => matches(name, host));
  return isMeant ? undefined : { type: 'name', certificate, host };
}

const checkKeyUsage = (
  { forServers, forClients }: Certificate,
  { host }: VerifyOptions,
): CertificateError | undefined =>
  (host === undefined ? forClients : forServers) ? undefined : { type: 'usage' };

/** Go also trusts a certificate that is itself among the authorities. */
const isAnchor = ({ publicKey, serial }: Certificate, { authorities }: VerifyOptions): boolean =>
  authorities.some((one) => one.publicKey === publicKey && one.serial === serial);

/** Returns the first error that Go would report. */
export const verifyLikeGo = (
  certificate: Certificate,
  demand: VerifyOptions,
): CertificateError | undefined =>
  checkValidity(certificate, demand.now) ??
  checkHostName(certificate, demand.host) ??
  (isAnchor(certificate, demand) ? undefined : checkTrust(certificate, demand)) ??
  checkKeyUsage(certificate, demand);

/**
 * Returns the first error that OpenSSL or curl would report. curl falls back to the common name if
 * there are no SANs.
 */
export function verifyLikeOpenSsl(
  certificate: Certificate,
  demand: VerifyOptions,
): CertificateError | undefined {
  const { dnsNames, addresses, subject } = certificate;
  const isOldStyle = dnsNames.length + addresses.length === 0 && subject.common === demand.host;
  return (
    checkTrust(certificate, demand) ??
    checkValidity(certificate, demand.now) ??
    (isOldStyle ? undefined : checkHostName(certificate, demand.host)) ??
    checkKeyUsage(certificate, demand)
  );
}

const two = (n: number): string => String(n).padStart(2, '0');

/** `2024-01-31T12:00:00Z`. */
export function rfc3339(seconds: number): string {
  const { year, month, day } = civilDate(Math.floor(seconds / SECONDS_PER_DAY));
  const time = ((seconds % SECONDS_PER_DAY) + SECONDS_PER_DAY) % SECONDS_PER_DAY;
  return `${year}-${two(month)}-${two(day)}T${two(Math.floor(time / 3600))}:${two(Math.floor(time / 60) % 60)}:${two(time % 60)}Z`;
}

function nameText({ dnsNames, addresses, subject }: Certificate, host: string): string {
  if (dnsNames.length + addresses.length === 0 && subject.common === host)
    return 'certificate relies on legacy Common Name field, use SANs instead';
  if (isIpAddress(host) && addresses.length === 0)
    return `cannot validate certificate for ${host} because it doesn't contain any IP SANs`;
  const valid = (isIpAddress(host) ? addresses : dnsNames).join(', ');
  return valid === ''
    ? `certificate is not valid for any names, but wanted to match ${host}`
    : `certificate is valid for ${valid}, not ${host}`;
}

/** Formats the error like Go's crypto/x509. */
export function formatGoCertificateError(problem: CertificateError): string {
  switch (problem.type) {
    case 'expired':
    case 'early': {
      const { certificate, now } = problem;
      const limit =
        problem.type === 'expired'
          ? `after ${rfc3339(certificate.notAfter)}`
          : `before ${rfc3339(certificate.notBefore)}`;
      return `x509: certificate has expired or is not yet valid: current time ${rfc3339(now)} is ${limit}`;
    }
    case 'name':
      return `x509: ${nameText(problem.certificate, problem.host)}`;
    case 'unknown-authority': {
      const { namesake } = problem;
      const hint = `(possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate ${goQuote(namesake ?? '')})`;
      return `x509: certificate signed by unknown authority${namesake === undefined ? '' : ` ${hint}`}`;
    }
    case 'usage':
      return 'x509: certificate specifies an incompatible key usage';
  }
}

/** Formats the error like curl. */
export function formatCurlCertificateError(problem: CertificateError): string {
  switch (problem.type) {
    case 'expired':
      return 'SSL certificate problem: certificate has expired';
    case 'early':
      return 'SSL certificate problem: certificate is not yet valid';
    case 'name': {
      const { certificate, host } = problem;
      return certificate.dnsNames.length + certificate.addresses.length === 0
        ? `SSL: certificate subject name '${certificate.subject.common}' does not match target host name '${host}'`
        : `SSL: no alternative certificate subject name matches target host name '${host}'`;
    }
    case 'unknown-authority':
      return `SSL certificate problem: ${problem.isSelfSigned ? 'self-signed certificate' : 'unable to get local issuer certificate'}`;
    case 'usage':
      return 'SSL certificate problem: unsuitable certificate purpose';
  }
}
