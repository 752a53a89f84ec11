/** Parses remote cluster addresses in the format of `etcdctl --endpoints`. */

const ENDPOINTS_MAX = 32;

/** A CA, client certificate and key, as paths or as contents. Empty strings count as absent. */
type TlsSettings = Readonly<Partial<Record<'ca' | 'cert' | 'key', string | undefined>>> & {
  readonly requiresTls?: boolean;
};

/**
 * Parses a list of endpoints. As in etcdctl, an endpoint without a scheme means `https://` if there
 * is any TLS setting. Otherwise it takes the first scheme in the list.
 * @returns the distinct origins
 * @throws Error if an endpoint is invalid, or would ignore the TLS settings
 */
export function readEndpoints(
  text: string,
  { ca = '', cert = '', key = '', requiresTls = false }: TlsSettings = {},
): readonly string[] {
  const usesTls = requiresTls || ca !== '' || cert !== '' || key !== '';
  const parts = text.split(',').map((part) => part.trim());
  const scheme = usesTls ? 'https' : defaultScheme(parts);
  const found = parts.map((part) => readEndpoint(part, scheme, usesTls));
  const endpoints = [...new Set(found)];
  if (endpoints.length > ENDPOINTS_MAX)
    throw new Error(`at most ${ENDPOINTS_MAX} endpoints, not ${endpoints.length}`);
  return endpoints;
}

const defaultScheme = (addresses: readonly string[]): string =>
  /^https:/i.test(addresses.find((address) => address.includes('://')) ?? '') ? 'https' : 'http';

function parseUrl(address: string, scheme: string): URL | undefined {
  const whole = address.includes('://') ? address : `${scheme}://${address}`;
  return URL.canParse(whole) ? new URL(whole) : undefined;
}

function readEndpoint(text: string, scheme: string, usesTls: boolean): string {
  const url = parseUrl(text, scheme);
  const isAddress =
    url !== undefined &&
    (url.protocol === 'http:' || url.protocol === 'https:') &&
    url.hostname !== '' &&
    url.pathname === '/' &&
    `${url.search}${url.hash}${url.username}${url.password}` === '';
  if (!isAddress)
    throw new Error(
      `${JSON.stringify(text)} is not an etcd endpoint. Use a URL such as http://127.0.0.1:2379`,
    );
  if (usesTls && url.protocol === 'http:')
    throw new Error(
      `${JSON.stringify(text)} is unencrypted, but TLS settings were given. Use https://, or remove those settings.`,
    );
  return url.origin;
}

/**
 * Returns `host:port` in canonical form, with the scheme's default port filled in. Invalid
 * addresses are unchanged.
 */
export function addressOf(address: string, scheme = 'http'): string {
  const url = parseUrl(address, scheme);
  return url === undefined || url.hostname === ''
    ? address
    : `${url.hostname}:${url.port || (url.protocol === 'https:' ? 443 : 80)}`;
}

/**
 * Compares URLs or `host:port` addresses, ignoring the scheme and the spelling of the loopback
 * address.
 */
export function isSameEndpoint(a: string, b: string): boolean {
  const scheme = defaultScheme([a, b]);
  const normalize = (address: string): string =>
    addressOf(address, scheme).replace(/^(?:localhost|\[::1\]):/, '127.0.0.1:');
  return normalize(a) === normalize(b);
}
