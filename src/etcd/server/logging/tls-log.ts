/** TLS log lines for startup and rejected connections. */

import type { Serializable } from '#base/serializable.ts';
import type { InboxItem, MemberConfig } from '#etcd/server/contract/step.ts';
import { settingsOf, type ServerSettings } from '#etcd/server/contract/settings.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { Outbox } from '#etcd/server/state/outbox.ts';

type PortKind = 'client' | 'peer';

interface PortTls {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly trusted: string | undefined;
  readonly asksClients: boolean;
  readonly isAuto: boolean;
}

const portTls = (s: ServerSettings, kind: PortKind): PortTls =>
  kind === 'client'
    ? {
        cert: s.certFile,
        key: s.keyFile,
        trusted: s.trustedCaFile,
        asksClients: s.clientCertAuth === true,
        isAuto: s.autoTls === true,
      }
    : {
        cert: s.peerCertFile,
        key: s.peerKeyFile,
        trusted: s.peerTrustedCaFile,
        asksClients: s.peerClientCertAuth === true,
        isAuto: s.peerAutoTls === true,
      };

/** Returns a port's TLS settings, or undefined if it has none. */
function tlsOf(config: MemberConfig, kind: PortKind): PortTls | undefined {
  const tls = portTls(settingsOf(config), kind);
  return tls.cert === undefined && tls.key === undefined && !tls.isAuto ? undefined : tls;
}

const isSecure = (url: string): boolean => url.startsWith('https://');

/** Reports whether a client URL is served over TLS. */
export const isServedSecurely = (config: MemberConfig, url: string): boolean =>
  isSecure(url) && tlsOf(config, 'client') !== undefined;

/** Logs a port's TLS configuration. `--auto-tls` certificates are stored in the data directory. */
export function logTls(config: MemberConfig, out: Outbox, kind: PortKind): void {
  const tls = tlsOf(config, kind);
  const urls = kind === 'peer' ? config.listenPeerUrls : config.listenClientUrls;
  if (tls === undefined || (kind === 'peer' && !urls.some(isSecure))) return;
  const folder = `${config.dataDir}/fixtures/${kind}`;
  const isMade = tls.isAuto && tls.cert === undefined;
  const {
    cert = isMade ? `${folder}/cert.pem` : '',
    key = isMade ? `${folder}/key.pem` : '',
    trusted = '',
    asksClients,
  } = tls;
  const [clientCert, clientKey] = isMade ? [cert, key] : ['', ''];
  const own = versionRules(config).logsClientKeyPair
    ? ` client-cert=${clientCert}, client-key=${clientKey},`
    : '';
  out.log(kind === 'peer' ? 'peer-tls' : 'client-tls', {
    'tls-info': `cert = ${cert}, key = ${key},${own} trusted-ca = ${trusted}, client-cert-auth = ${asksClients}, crl-file = `,
    'cipher-suites': [],
  });
}

/**
 * Logs generated certificates and certificates ignored by a plaintext port. Runs before server
 * setup.
 */
export function logCertificates(
  config: MemberConfig,
  out: Outbox,
  kind: PortKind,
  isInitialized: boolean,
): void {
  const tls = tlsOf(config, kind);
  if (tls === undefined) return;
  const urls = kind === 'peer' ? config.listenPeerUrls : config.listenClientUrls;
  for (const url of urls)
    if (!isSecure(url)) {
      const text =
        'scheme is HTTP while key and cert files are present; ignoring key and cert files';
      out.log(
        'certificates-ignored',
        { [`${kind}-url`]: url },
        out.cause,
        kind === 'peer' ? text : undefined,
      );
    }
  if (!tls.isAuto || tls.cert !== undefined || isInitialized) return;
  const folder = `${config.dataDir}/fixtures/${kind}`;
  out.log('automatic-certificates');
  out.log('created-certificate', { path: `${folder}/cert.pem` });
  out.log('created-key', { path: `${folder}/key.pem` });
}

type ConnectionErrorItem = Extract<InboxItem, { readonly type: 'complaint' }>;

/** Logs a failed connection. 3.4 uses the same message for client and peer ports. */
export function logConnectionError(
  config: MemberConfig,
  out: Outbox,
  { line, fields, cause }: ConnectionErrorItem,
): void {
  const isUnnamed = !versionRules(config).namesRejectingPort && line.startsWith('rejected-');
  const known: Readonly<Record<string, Serializable>> = fields;
  out.log(line, known, cause, isUnnamed ? 'rejected connection' : undefined);
}
