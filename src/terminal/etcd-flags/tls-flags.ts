/**
 * Reads the TLS flags of the `etcd` command and applies the checks that etcd makes before opening
 * any file.
 */

import type { LaunchServerSettings } from '#terminal/launch.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { isTrue, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';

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

type TlsSettings = Pick<
  LaunchServerSettings,
  | 'certFile'
  | 'keyFile'
  | 'trustedCaFile'
  | 'clientCertAuth'
  | 'autoTls'
  | 'peerCertFile'
  | 'peerKeyFile'
  | 'peerTrustedCaFile'
  | 'peerClientCertAuth'
  | 'peerAutoTls'
>;

type Unset<T> = { readonly [K in keyof T]: T[K] | undefined };

/** @param path Resolves a file name, since members are started from a different directory. */
export function tlsSettings(
  values: FlagValues,
  path: (file: string) => string,
): Unset<TlsSettings> {
  const file = (name: string): string | undefined => {
    const text = values.get(name) ?? '';
    return text === '' ? undefined : path(text);
  };
  const isOn = (name: string): true | undefined =>
    isTrue(values.get(name) ?? '') ? true : undefined;
  return {
    certFile: file('cert-file'),
    keyFile: file('key-file'),
    trustedCaFile: file('trusted-ca-file'),
    clientCertAuth: isOn('client-cert-auth'),
    autoTls: isOn('auto-tls'),
    peerCertFile: file('peer-cert-file'),
    peerKeyFile: file('peer-key-file'),
    peerTrustedCaFile: file('peer-trusted-ca-file'),
    peerClientCertAuth: isOn('peer-client-cert-auth'),
    peerAutoTls: isOn('peer-auto-tls'),
  };
}

/**
 * Rejects an https listener that has no certificate.
 * @throws ServerStartError
 */
export function requireCertForHttps(
  settings: Unset<TlsSettings>,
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
