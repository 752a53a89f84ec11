/**
 * Access check for the server's control requests. They must come from its own page on this machine
 * and include the secret.
 */

import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

/** WebSocket path for external client calls. */
const CLIENTS_PATH = '/clients';
const LOCAL_HOSTS = ['127.0.0.1', 'localhost', '[::1]'];

/** Returns why a request for `path` is rejected, or undefined if it is allowed. */
export function checkPageAccess(
  { url = '', headers }: Pick<IncomingMessage, 'url' | 'headers'>,
  secret: string,
  path = CLIENTS_PATH,
): { readonly status: string; readonly message: string } | undefined {
  const [pathname, query] = url.split('?');
  if (pathname !== path) return { status: '404 Not Found', message: 'there is nothing here' };
  const host = headers.host ?? '';
  // Accept only loopback names, to prevent DNS rebinding.
  if (!LOCAL_HOSTS.includes(host.replace(/:\d+$/, '')))
    return {
      status: '403 Forbidden',
      message: `the host ${JSON.stringify(host)} is not this machine`,
    };
  if (headers.origin !== `http://${host}`)
    return {
      status: '403 Forbidden',
      message: 'only the page served by this server may make this request',
    };
  const [given, known] = [
    Buffer.from(new URLSearchParams(query).get('secret') ?? ''),
    Buffer.from(secret),
  ];
  if (given.length !== known.length || !timingSafeEqual(given, known))
    return {
      status: '403 Forbidden',
      message: 'the secret does not match the one in the printed address',
    };
  return undefined;
}
