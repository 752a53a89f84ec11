/** The TLS options of the real client ports, and the command-line flags that set them. */

/** Each option matches the etcd flag of the same name. Files are read once, at startup. */
export interface TlsOptions {
  /** The server's certificate, followed by any intermediate ones, in PEM format. */
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
  /** Requires clients to present a certificate that one of these CAs issued. */
  readonly trustedCaFile?: string | undefined;
  /** Makes the Common Name of a client's certificate its user name. */
  readonly clientCertAuth?: boolean | undefined;
  readonly clientCrlFile?: string | undefined;
  /** Uses a self-signed certificate instead of `certFile` and `keyFile`. */
  readonly autoTls?: boolean | undefined;
  /** `TLS1.2` (the default) or `TLS1.3`. */
  readonly tlsMinVersion?: string | undefined;
  /** `TLS1.2` or `TLS1.3` (the default). */
  readonly tlsMaxVersion?: string | undefined;
  /** Go's names of the allowed TLS 1.2 cipher suites. */
  readonly cipherSuites?: readonly string[] | undefined;
}

export const TLS_FLAGS = {
  'cert-file': { type: 'string' },
  'key-file': { type: 'string' },
  'trusted-ca-file': { type: 'string' },
  'client-cert-auth': { type: 'boolean' },
  'client-crl-file': { type: 'string' },
  'auto-tls': { type: 'boolean' },
  'tls-min-version': { type: 'string' },
  'tls-max-version': { type: 'string' },
  'cipher-suites': { type: 'string' },
} as const;

type Flags = typeof TLS_FLAGS;
type FlagValues = {
  readonly [Name in keyof Flags]?:
    | (Flags[Name]['type'] extends 'string' ? string : boolean)
    | undefined;
};

/** Returns undefined if no TLS flag is given. */
export function tlsOptionsOf(flags: FlagValues): TlsOptions | undefined {
  if (!Object.keys(TLS_FLAGS).some((name) => Object.hasOwn(flags, name))) return undefined;
  return {
    certFile: flags['cert-file'],
    keyFile: flags['key-file'],
    trustedCaFile: flags['trusted-ca-file'],
    clientCertAuth: flags['client-cert-auth'],
    clientCrlFile: flags['client-crl-file'],
    autoTls: flags['auto-tls'],
    tlsMinVersion: flags['tls-min-version'],
    tlsMaxVersion: flags['tls-max-version'],
    cipherSuites: flags['cipher-suites']?.split(','),
  };
}

const VERSIONS = ['TLS1.2', 'TLS1.3'];

/** Returns the name of an option in an error message. */
export type NameOption = (option: keyof TlsOptions) => string;

export const flagOf: NameOption = (option) =>
  `--${option.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`;

/** Returns why the options cannot be used together, if they cannot. Reads no files. */
export function tlsOptionsError(
  options: TlsOptions,
  name: NameOption = flagOf,
): string | undefined {
  const { certFile, keyFile, trustedCaFile, autoTls = false } = options;
  const { tlsMinVersion: min = 'TLS1.2', tlsMaxVersion: max = 'TLS1.3' } = options;
  if (autoTls && (certFile ?? keyFile ?? trustedCaFile) !== undefined)
    return `${name('autoTls')} cannot be combined with ${name('certFile')}, ${name('keyFile')} or ${name('trustedCaFile')}`;
  if (!autoTls && (certFile === undefined || keyFile === undefined))
    return `TLS needs both ${name('certFile')} and ${name('keyFile')}, or ${name('autoTls')}`;
  if (trustedCaFile === undefined && options.clientCertAuth === true)
    return `${name('clientCertAuth')} needs ${name('trustedCaFile')}`;
  if (trustedCaFile === undefined && options.clientCrlFile !== undefined)
    return `${name('clientCrlFile')} needs ${name('trustedCaFile')}`;
  for (const [option, version] of [
    ['tlsMinVersion', min],
    ['tlsMaxVersion', max],
  ] as const)
    if (!VERSIONS.includes(version))
      return `${name(option)} must be TLS1.2 or TLS1.3, got ${JSON.stringify(version)}`;
  if (min > max)
    return `${name('tlsMinVersion')} ${min} is higher than ${name('tlsMaxVersion')} ${max}`;
  if (min === 'TLS1.3' && options.cipherSuites !== undefined)
    return `${name('cipherSuites')} cannot be used if only TLS1.3 is enabled`;
  return undefined;
}
