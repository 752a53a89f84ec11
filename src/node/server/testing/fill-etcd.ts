/** Fills a real etcd with keys and users through its JSON gateway. */

import type { Bytes } from '#base/bytes.ts';
import type { User } from '#runtime/remote/session.ts';

/** etcd's default for --max-txn-ops. */
const TXN_OPS_MAX = 128;

const base64 = (data: string | Bytes): string => Buffer.from(data).toString('base64');

/** @throws Error if etcd rejects the request */
export async function post(
  url: string,
  path: string,
  body: unknown,
  token?: string,
): Promise<{ readonly token?: string }> {
  const headers = token === undefined ? {} : { authorization: token };
  const response = await fetch(`${url}/v3/${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  return (await response.json()) as { token?: string }; // only authenticate has a token
}

export async function putKeys(
  url: string,
  keys: readonly (string | Bytes)[],
  { value = 'v', lease = '0' } = {},
): Promise<void> {
  for (let at = 0; at < keys.length; at += TXN_OPS_MAX) {
    const success = keys
      .slice(at, at + TXN_OPS_MAX)
      .map((key) => ({ request_put: { key: base64(key), value: base64(value), lease } }));
    await post(url, 'kv/txn', { success });
  }
}

type Permission = readonly [type: 'READ' | 'WRITE' | 'READWRITE', key: string, rangeEnd: string];

/**
 * Adds a user with a role of the same name, and enables authentication. root gets the same
 * password.
 */
export async function addRestrictedUser(
  url: string,
  permissions: readonly Permission[],
): Promise<User> {
  const user = { name: 'app', password: 'example' };
  for (const name of ['root', user.name]) {
    await post(url, 'auth/user/add', { name, password: user.password });
    await post(url, 'auth/role/add', { name });
    await post(url, 'auth/user/grant', { user: name, role: name });
  }
  for (const [permType, key, rangeEnd] of permissions)
    await post(url, 'auth/role/grant', {
      name: user.name,
      perm: { permType, key: base64(key), range_end: base64(rangeEnd) },
    });
  await post(url, 'auth/enable', {});
  return user;
}
