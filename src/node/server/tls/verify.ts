/**
 * Verifies a client's certificate by the rules of Go's crypto/x509, with its error messages.
 *
 * OpenSSL's rules differ. It needs a self-signed root, tries only one CA of each name, checks the
 * client's key usage, and does not accept `anyExtendedKeyUsage`.
 */

import type { Certificate } from '#node/server/tls/certificate.ts';
import { Tag, type Value } from '#node/server/tls/der.ts';

/** Go's limit. It bounds the search through the certificates that a client sends. */
const SIGNATURE_CHECKS_MAX = 100;
const UNKNOWN_AUTHORITY = 'certificate signed by unknown authority';
const NAME_TAGS: ReadonlySet<number> = new Set([Tag.Email, Tag.DnsName, Tag.Uri, Tag.IpAddress]);

function isWithin({ tag, content: name }: Value, { content: range }: Value): boolean {
  // The range is an address followed by a mask.
  if (tag === Tag.IpAddress)
    return (
      range.length === 2 * name.length &&
      name.every(
        (byte, i) => ((byte ^ range.readUInt8(i)) & range.readUInt8(name.length + i)) === 0,
      )
    );
  const text = name.toString().toLowerCase();
  const domain = range.toString().toLowerCase();
  if (domain.includes('@')) return text === domain;
  const host =
    tag === Tag.Uri ? (URL.parse(text)?.hostname ?? '') : text.slice(text.lastIndexOf('@') + 1);
  const suffix = domain === '' || domain.startsWith('.') ? domain : `.${domain}`;
  return host === domain || host.endsWith(suffix);
}

function allowsName(ca: Certificate, name: Value): boolean {
  if (!NAME_TAGS.has(name.tag)) return true;
  const permitted = ca.permittedNames.filter(({ tag }) => tag === name.tag);
  return (
    (permitted.length === 0 || permitted.some((range) => isWithin(name, range))) &&
    !ca.excludedNames.some((range) => range.tag === name.tag && isWithin(name, range))
  );
}

/** @param below the chain from the client's certificate up to this one, exclusive */
function certificateError(
  certificate: Certificate,
  below: readonly Certificate[],
  nowMillis: number,
): string | undefined {
  const { validFrom, validTo } = certificate.x509;
  if (certificate.hasUnhandledExtension) return 'unhandled critical extension';
  if (nowMillis < Date.parse(validFrom) || nowMillis > Date.parse(validTo))
    return `certificate has expired or is not yet valid: valid from ${validFrom} to ${validTo}`;
  if (below.length - 1 > certificate.pathLengthMax)
    return 'too many intermediates for path length constraint';
  if (!below.every(({ altNames }) => altNames.every((name) => allowsName(certificate, name))))
    return 'a root or intermediate certificate is not authorized to sign for this name';
  return certificate.allowsClients ? undefined : 'certificate specifies an incompatible key usage';
}

function signatureError(
  child: Certificate,
  parent: Certificate,
  isAnchor: boolean,
): string | undefined {
  if (!child.x509.verify(parent.x509.publicKey)) return UNKNOWN_AUTHORITY;
  if (child.hasWeakSignature) return `${UNKNOWN_AUTHORITY} (insecure algorithm)`;
  return parent.maySignCertificates || (isAnchor && parent.isVersion1)
    ? undefined
    : `${UNKNOWN_AUTHORITY} (parent certificate cannot sign this kind of certificate)`;
}

/**
 * Returns why a client is not trusted, or undefined if it is.
 * @param intermediates the other certificates that the client sent
 * @param anchors the trusted certificates. They need not be self-signed, or even CAs.
 */
export function verifyClient(
  client: Certificate,
  intermediates: readonly Certificate[],
  anchors: readonly Certificate[],
  nowMillis: number,
): string | undefined {
  let checks = 0;
  const chainError = (last: Certificate, below: readonly Certificate[]): string | undefined => {
    const ownError = certificateError(last, below, nowMillis);
    if (ownError !== undefined) return ownError;
    if (anchors.some(({ x509 }) => x509.raw.equals(last.x509.raw))) return undefined;
    const chain = [...below, last];
    let reason = UNKNOWN_AUTHORITY;
    for (const parent of [...anchors, ...intermediates]) {
      if (!parent.subject.equals(last.issuer) || chain.includes(parent)) continue;
      if (++checks > SIGNATURE_CHECKS_MAX) return 'signature check attempts limit reached';
      const error =
        signatureError(last, parent, anchors.includes(parent)) ?? chainError(parent, chain);
      if (error === undefined) return undefined;
      if (reason === UNKNOWN_AUTHORITY) reason = error;
    }
    return reason;
  };
  const error = chainError(client, []);
  return error && `x509: ${error}`;
}
