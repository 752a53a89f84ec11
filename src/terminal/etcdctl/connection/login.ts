/**
 * Logging in while a command runs, as in clientv3/retry_interceptor.go: before reopening a stream,
 * and after a token is rejected. The login is a stage of that stream or call, so it shares its
 * endpoint, deadline and redialing. testdata/etcd/login.txt has the results of real etcdctl.
 */

import type { Bytes } from '#base/bytes.ts';
import { ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { AuthService } from '#etcd/api/rpc.ts';
import { flagString, type ScriptContext } from '#terminal/etcdctl/script.ts';

const TOKEN_ERRORS = [ERRORS.InvalidAuthToken, ERRORS.AuthOldRevision];

const isRejectedToken = (text: string): boolean =>
  TOKEN_ERRORS.some(({ message }) => text.endsWith(message));

/**
 * Returns whether an error text calls for a new token. The request then had no effect. If it had a
 * token, an empty user name is its own argument, which no login can correct.
 */
export const isTokenError = (text: string, token: string): boolean =>
  isRejectedToken(text) || (token === '' && text.endsWith(ERRORS.UserEmpty.message));

/**
 * Returns whether a login can correct the cancellation of a stream's first watch. clientv3 always
 * logs in first, but a needless login would change the lease IDs of released scenarios.
 */
export const needsLogin = (ctx: ScriptContext, cancelReason: string): boolean =>
  ctx.start.clientRetries === true &&
  flagString(ctx, 'user') !== '' &&
  flagString(ctx, 'auth-jwt-token') === '' &&
  isRejectedToken(cancelReason);

/** Returns the fields that turn an `open` effect into a login. */
export const asLogin = (body: Bytes) => ({
  method: AuthService.Authenticate.path,
  body,
  token: '',
});

/** Returns a login's token, which is empty if auth is disabled, or undefined if it failed. */
export function tokenOf(response: Bytes, error: ApiError | undefined): string | undefined {
  if (error === undefined) return AuthService.Authenticate.response.decode(response).token;
  return error.message === ERRORS.AuthNotEnabled.message ? '' : undefined;
}
