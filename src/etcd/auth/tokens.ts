/**
 * Simple tokens (server/auth/simple_token.go). Each member tracks its tokens by its own clock and
 * loses them on restart.
 */

import { simTime, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';

/** Default token lifetime after its last use (`--auth-token-ttl`, 300 s). */
export const TOKEN_TTL_MICROS = 300_000_000;
/** Maximum number of tokens. The oldest is evicted first. */
const TOKENS_MAX = 10_000;

interface Token {
  readonly user: string;
  readonly expiresAt: SimTime;
}

/** Mutable; owned by the member. */
export class SimpleTokenStore {
  readonly #tokens = new Map<string, Token>();
  readonly #ttlMicros: number;

  constructor(ttlMicros = TOKEN_TTL_MICROS) {
    this.#ttlMicros = ttlMicros;
  }

  issue(token: string, user: string, now: SimTime): void {
    for (const [old, { expiresAt }] of this.#tokens)
      if (expiresAt <= now || this.#tokens.size >= TOKENS_MAX) this.#tokens.delete(old);
    this.#tokens.set(token, { user, expiresAt: simTime(now + this.#ttlMicros) });
  }

  /** Renews a token and returns its user, or undefined if it is unknown or expired. */
  use(token: string, now: SimTime): string | undefined {
    const known = this.#tokens.get(token);
    if (known === undefined || known.expiresAt <= now) return undefined;
    this.#tokens.set(token, { ...known, expiresAt: simTime(now + this.#ttlMicros) });
    return known.user;
  }

  /** Revokes a user's tokens, or all tokens if no user is given. */
  forget(user?: string): void {
    for (const [token, known] of this.#tokens)
      if (user === undefined || known.user === user) this.#tokens.delete(token);
  }

  save(w: Writer): void {
    w.varint(this.#tokens.size);
    for (const [token, { user, expiresAt }] of this.#tokens)
      w.text(token).text(user).varint(expiresAt);
  }

  /** @throws DecodeError */
  static restore(r: Reader, ttlMicros = TOKEN_TTL_MICROS): SimpleTokenStore {
    const tokens = new SimpleTokenStore(ttlMicros);
    for (let n = r.varint(); n > 0; n--) {
      const token = r.text();
      tokens.#tokens.set(token, { user: r.text(), expiresAt: simTime(r.varint()) });
    }
    return tokens;
  }
}
