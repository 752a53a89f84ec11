/** Resolves the user making a request and builds authentication errors. */

import { CERTIFICATE_MARK } from '#etcd/server/contract/step.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { ServerState } from '#etcd/server/state/server-state.ts';
import type { OpenCall } from '#etcd/server/state/calls.ts';
import { type AuthInfo, ANONYMOUS } from '#etcd/auth/auth-store.ts';
import { type ApiError, ERRORS, unknownError } from '#etcd/api/errors.ts';

type CallerResult =
  | { readonly ok: true; readonly info: AuthInfo }
  | { readonly ok: false; readonly error: ApiError };

/** Returns the authenticated user of a call. */
export function resolveCaller(server: ServerState, call: Pick<OpenCall, 'token'>): CallerResult {
  const { auth } = server.machine;
  if (call.token === '') return { ok: true, info: ANONYMOUS };
  if (call.token.startsWith(CERTIFICATE_MARK)) {
    const username = call.token.slice(CERTIFICATE_MARK.length);
    return { ok: true, info: auth.isEnabled ? { username, revision: auth.revision } : ANONYMOUS };
  }
  if (!auth.isEnabled) {
    // 3.4 checks the token even with auth disabled, and always rejects it.
    return versionRules(server.config).looksAtTokensWhileOff
      ? { ok: false, error: ERRORS.InvalidAuthToken }
      : { ok: true, info: ANONYMOUS };
  }
  const username = server.tokens.use(call.token, server.out.now);
  if (username === undefined) return { ok: false, error: ERRORS.InvalidAuthToken };
  return { ok: true, info: { username, revision: auth.revision } };
}

const BARE = new Map<ApiError, ApiError>([
  [ERRORS.UserEmpty, unknownError('auth: user name is empty')],
  [ERRORS.PermissionDenied, unknownError('auth: permission denied')],
  [ERRORS.InvalidAuthToken, unknownError('auth: invalid auth token')],
]);

/**
 * Returns the raw form of an auth error, as sent by etcd handlers that do not convert it to a gRPC
 * error.
 */
export const rawAuthError = (error: ApiError): ApiError => BARE.get(error) ?? error;
