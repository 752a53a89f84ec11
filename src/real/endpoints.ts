/** The addresses of a real cluster, as `etcdctl --endpoints` takes them. */

const ENDPOINTS_MAX = 32;

/** A CA, client certificate and key, as paths or as contents. Empty strings count as absent. */
type TlsSettings = Readonly<Partial<Record<'ca' | 'cert' | 'key', string | undefined>>>;

/**
 * Parses a list of endpoints. With any TLS setting, an endpoint without a scheme means `https://`, as in etcdctl.
 * @returns the distinct origins
 * @throws Error if an endpoint is invalid, or would ignore the TLS settings
 */
export function readEndpoints(text: string, { ca = '', cert = '', key = '' }: TlsSettings = {}): readonly string[] {
  const usesTls = ca !== '' || cert !== '' || key !== '';
  const found = text.split(',').map((part) => readEndpoint(part.trim(), usesTls));
  const endpoints = [...new Set(found)];
  if (endpoints.length > ENDPOINTS_MAX) throw new Error(`at most ${ENDPOINTS_MAX} endpoints, not ${endpoints.length}`);
  return endpoints;
}

function readEndpoint(text: string, usesTls: boolean): string {
  const whole = text.includes('://') ? text : `${usesTls ? 'https' : 'http'}://${text}`;
  const url = URL.canParse(whole) ? new URL(whole) : undefined;
  const isAddress =
    url !== undefined &&
    (url.protocol === 'http:' || url.protocol === 'https:') &&
    url.hostname !== '' &&
    url.pathname === '/' &&
    `${url.search}${url.hash}${url.username}${url.password}` === '';
  if (!isAddress) throw new Error(`${JSON.stringify(text)} is no address of an etcd, such as http://127.0.0.1:2379`);
  if (usesTls && url.protocol === 'http:')
    throw new Error(`${JSON.stringify(text)} is unencrypted, but a certificate was given. Use https://, or remove the certificate.`);
  return url.origin;
}

const hostAndPort = (address: string): string =>
  address
    .toLowerCase()
    .replace(/^https?:\/\//, '')
    .replace(/\/$/, '')
    .replace(/^(?:localhost|\[::1\])(?=:|$)/, '127.0.0.1');

/** Compares URLs or `host:port` addresses, ignoring the scheme and the spelling of the loopback address. */
export const isSameEndpoint = (a: string, b: string): boolean => hostAndPort(a) === hostAndPort(b);
