/**
 * Sends requests as a user, authenticating if the cluster has auth enabled. Credentials and tokens
 * are kept only in memory.
 */

import { Code, ERRORS } from '#etcd/api/errors.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import { ClusterService, MaintenanceService } from '#etcd/api/rpc.ts';
import {
  isError,
  type GatewayTransport,
  type GatewayResult,
  type GatewayRequestOptions,
  type GatewayFailure,
} from '#runtime/remote/gateway.ts';
import {
  authenticateResponseSchema,
  parseGatewayResponse,
} from '#runtime/remote/gateway-schemas.ts';
import { isReadOnlyPath } from '#etcd/api/read-only.ts';

export interface User {
  readonly name: string;
  readonly password: string;
}

/** Delay after a failed authentication, so that a wrong password is not sent with every poll. */
const RETRY_MILLIS = 30_000;
const SIGN_IN_MILLIS = 5000;
/**
 * A simple token expires when it is idle or its member restarts. A JWT expires with any change to
 * users or roles.
 */
const TOKEN_ERRORS = [ERRORS.InvalidAuthToken, ERRORS.UserEmpty, ERRORS.AuthOldRevision];
/** Matched without the prefix, since etcd can also pass on the auth store's own errors. */
const TOKEN_TEXTS = [
  ...TOKEN_ERRORS.map(({ message }) => message.replace('etcdserver: ', '')),
  'auth: revision in header is old',
];
const isTokenExpired = (detail: string): boolean =>
  TOKEN_TEXTS.some((text) => detail.includes(text));
/**
 * Most etcd releases answer these without a token. They are tried that way first, since signing in
 * needs a quorum.
 */
const PUBLIC_METHODS: ReadonlySet<unknown> = new Set([
  MaintenanceService.Status,
  ClusterService.MemberList,
]);
const needsUser = (answer: GatewayResult): boolean =>
  answer.type === 'trouble' &&
  (isTokenExpired(answer.detail) ||
    answer.code === Code.PermissionDenied ||
    answer.code === Code.Unauthenticated);

type SignedIn = { readonly token: string | undefined } | { readonly refused: GatewayFailure };

/** The response to a write without `--write`. */
const READ_ONLY_ERROR: GatewayResult = {
  type: 'trouble',
  kind: 'said',
  detail: 'etcd-playground is read-only: start it with --write to change this cluster',
};

/** Sends all requests to a remote cluster. Mutable: caches a token for each endpoint. */
export class Session {
  readonly #ask: GatewayTransport;
  readonly #user: User | undefined;
  readonly mayWrite: boolean;
  readonly #signedIn = new Map<
    string,
    { readonly at: number; readonly answer: Promise<SignedIn> }
  >();
  /** The endpoints whose last sign-in succeeded. */
  readonly #accepted = new Set<string>();

  /** @param mayWrite allows requests that change the cluster */
  constructor(ask: GatewayTransport, user: User | undefined, mayWrite: boolean) {
    this.#ask = ask;
    this.#user = user;
    this.mayWrite = mayWrite;
  }

  /** @param body POST body, or undefined for a GET */
  async ask(
    url: string,
    path: string,
    body: unknown,
    millis: number,
    until?: GatewayRequestOptions['until'],
  ): Promise<GatewayResult> {
    if (!this.mayWrite && body !== undefined && !isReadOnlyPath(path)) return READ_ONLY_ERROR;
    if (body === undefined || PUBLIC_METHODS.has(gatewayMethod(path))) {
      const anonymous = await this.#ask({ url, path, body, token: undefined, millis, until });
      if (this.#user === undefined || !needsUser(anonymous)) return anonymous;
    }
    const signedIn = await this.#signIn(url);
    if ('refused' in signedIn) return signedIn.refused;
    const answer = await this.#ask({ url, path, body, token: signedIn.token, millis, until });
    if (this.#user === undefined || answer.type === 'ok' || !isTokenExpired(answer.detail))
      return answer;
    this.#signedIn.delete(url);
    const again = await this.#signIn(url);
    return 'refused' in again
      ? again.refused
      : this.#ask({ url, path, body, token: again.token, millis, until });
  }

  /** Signs in unless that has been done. Returns the error if it fails. */
  async checkSignIn(url: string): Promise<GatewayFailure | undefined> {
    const signedIn = await this.#signIn(url);
    return 'refused' in signedIn ? signedIn.refused : undefined;
  }

  /** Whether requests to this endpoint have yet to sign in. */
  needsSignIn(url: string): boolean {
    return this.#user !== undefined && !this.#accepted.has(url);
  }

  #signIn(url: string): Promise<SignedIn> {
    if (this.#user === undefined) return Promise.resolve({ token: undefined });
    const known = this.#signedIn.get(url);
    if (known !== undefined && performance.now() - known.at < RETRY_MILLIS) return known.answer;
    const answer = this.#authenticate(url, this.#user);
    this.#signedIn.set(url, { at: Infinity, answer });
    this.#accepted.delete(url);
    void answer.then((found) => {
      if (!('refused' in found)) this.#accepted.add(url);
      // Network failures and a missing quorum are retried without delay.
      else if (found.refused.kind !== 'said' || found.refused.code === Code.Unavailable)
        this.#signedIn.delete(url);
      else this.#signedIn.set(url, { at: performance.now(), answer });
    });
    return answer;
  }

  async #authenticate(url: string, user: User): Promise<SignedIn> {
    const answer = await this.#ask({
      url,
      path: '/v3/auth/authenticate',
      body: user,
      token: undefined,
      millis: SIGN_IN_MILLIS,
    });
    if (answer.type === 'ok')
      return { token: parseGatewayResponse(authenticateResponseSchema, answer.text)?.token };
    if (isError(answer, ERRORS.AuthNotEnabled)) return { token: undefined };
    return {
      refused:
        answer.kind === 'silent'
          ? { ...answer, detail: `signing in, which needs a quorum: ${answer.detail}` }
          : answer,
    };
  }
}
