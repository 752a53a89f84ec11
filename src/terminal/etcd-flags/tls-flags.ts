/** The TLS keys of the configuration file, and the checks that etcd makes before opening a file. */

import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import type { FlatSettings } from '#etcd/api/settings/values.ts';

/** Configuration file sections and the flag prefix for their keys. */
export const TLS_SECTIONS: ReadonlyMap<string, string> = new Map([
  ['client-transport-security', ''],
  ['peer-transport-security', 'peer-'],
]);
export const TLS_KEYS: readonly string[] = [
  'cert-file',
  'key-file',
  'trusted-ca-file',
  'client-cert-auth',
  'auto-tls',
];

/**
 * Rejects an https listener that has no certificate.
 * @throws ServerStartError
 */
export function requireCertForHttps(
  settings: FlatSettings,
  peerUrls: readonly string[],
  clientUrls: readonly string[],
): void {
  const isHttps = (url: string): boolean => url.startsWith('https://');
  const peer = peerUrls.find(isHttps);
  if (
    peer !== undefined &&
    settings.peerCertFile === undefined &&
    settings.peerKeyFile === undefined &&
    settings.peerAutoTls !== true
  )
    throw new ServerStartError(
      'fatal',
      `cannot listen on TLS for ${peer.slice('https://'.length)}: KeyFile and CertFile are not presented`,
    );
  const client = clientUrls.find(isHttps);
  if (
    client !== undefined &&
    settings.certFile === undefined &&
    settings.keyFile === undefined &&
    settings.autoTls !== true
  )
    throw new ServerStartError(
      'fatal',
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${client} with HTTPS scheme`,
    );
}
