/**
 * Access control for the v2 API (etcdserver/api/v2http/client_auth.go). With auth enabled, an
 * anonymous request uses the guest role. Users and roles are read locally on every request, which
 * affects the read counters as in etcd.
 */

import { passwordHash } from '#etcd/auth/auth-store.ts';
import { fromBase64 } from '#base/text/base64.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { V2Result } from '#etcd/v2store/store.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import { covers, GUEST_NAME, ROOT_NAME, type V2User } from '#etcd/server/v2/auth-model.ts';
import {
  getRole,
  getUser,
  isEnabled,
  type AuthStoreTask,
  type AuthStoreRequest,
} from '#etcd/server/v2/auth-store.ts';
import { wallNanos } from '#etcd/server/contract/wall-clock.ts';

/** Reads from the member's local store. */
export const readLocalV2 = (
  server: ServerState,
  { path }: Extract<AuthStoreRequest, { type: 'get' }>,
): V2Result => server.machine.v2.get(path, { recursive: false, sorted: false }, wallNanos(server));

/**
 * Runs a sequence of store requests using only local reads. Returns `fallback` if it attempts a
 * write.
 */
function runLocally<T>(server: ServerState, asking: AuthStoreTask<T>, fallback: T): T {
  let step = asking.next();
  while (step.done !== true) {
    if (step.value.type !== 'get') return fallback;
    step = asking.next(readLocalV2(server, step.value));
  }
  return step.value;
}

/**
 * Returns the user for a Basic authorization header, or undefined if it is missing or the password
 * is wrong.
 */
function* userOf(authorization: string): AuthStoreTask<V2User | undefined> {
  const encoded = /^basic (.*)$/i.exec(authorization)?.[1];
  const decoded = encoded === undefined ? undefined : fromBase64(encoded);
  const text = decoded?.type === 'ok' ? fromUtf8(decoded.bytes) : undefined;
  const cut = text?.indexOf(':') ?? -1;
  if (text === undefined || cut < 0) return undefined;
  const name = text.slice(0, cut);
  const user = yield* getUser(name);
  return user.ok && user.value.password === passwordHash(name, text.slice(cut + 1))
    ? user.value
    : undefined;
}

/** Reports whether the request has the root role or auth is disabled. */
export function* isRoot(authorization: string): AuthStoreTask<boolean> {
  if (!(yield* isEnabled())) return true;
  const user = yield* userOf(authorization);
  return user?.roles?.includes(ROOT_NAME) === true;
}

interface KeyUse {
  readonly authorization: string;
  readonly method: string;
  /** The key as sent, without the `/v2/keys` prefix. */
  readonly key: string;
  readonly recursive: boolean;
}

function* mayUse({ authorization, method, key, recursive }: KeyUse): AuthStoreTask<boolean> {
  if (!(yield* isEnabled())) return true;
  const writes = method !== 'GET' && method !== 'HEAD';
  if (authorization === '') {
    const guest = yield* getRole(GUEST_NAME);
    return guest.ok && covers(guest.value, key, writes, false);
  }
  for (const name of (yield* userOf(authorization))?.roles ?? []) {
    const role = yield* getRole(name);
    if (role.ok && covers(role.value, key, writes, recursive)) return true;
  }
  return false;
}

/** Reports whether a request may change the cluster. */
export const mayAdminister = (server: ServerState, authorization: string): boolean =>
  runLocally(server, isRoot(authorization), false);

/** Reports whether a request may access a key. */
export const mayUseKey = (server: ServerState, use: KeyUse): boolean =>
  runLocally(server, mayUse(use), false);
