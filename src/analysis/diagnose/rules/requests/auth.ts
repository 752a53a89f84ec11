/** The server words these errors with `auth:` (auth/store.go), and clients get `etcdserver:`. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { soleWriter } from '#analysis/diagnose/rules/performance/attribution.ts';
import { hasBurst, isExcerpt, MINUTE } from '#analysis/diagnose/rules/performance/timing.ts';
import { countOf, quote, type Rule } from '#analysis/diagnose/rules/rule.ts';

const ANY_PROGRAM = ['etcd', 'other'] as const;

// auth/jwt.go. capnslog writes "jwt" in lowercase.
const BAD_JWT: LogMessage = {
  pattern: /failed to parse (?:a )?jwt token|invalid jwt token|claims from (?:a )?jwt token/i,
};
const BAD_SIGNATURE: LogMessage = {
  pattern:
    /failed to parse (?:a )?jwt token.{0,200}(?:verification error|signature is invalid|invalid signing method)/i,
};
// auth/store.go
const BAD_TOKEN: LogMessage = { pattern: /^(?:auth: )?invalid auth token/ };
const TOKEN_ERROR: LogMessage = {
  pattern: /(?:etcdserver|.auth): invalid auth token/,
  speakers: ANY_PROGRAM,
};
// auth/store.go. The token predates a change to users or roles.
const OLD_REVISION: LogMessage = {
  pattern: /revision of auth store is old|revision in header is old|request auth revision is less/,
  speakers: ANY_PROGRAM,
};
// etcdserver/v3_server.go, for wrong passwords and unknown users.
const LOGIN_REFUSED: LogMessage = {
  pattern: /invalid authentication (?:was requested|request to user (?<user>\S+))/,
  fields: { user: 'user' },
};
// auth/store.go, and v2http/client_auth.go for the v2 API.
const WRONG_PASSWORD: LogMessage = {
  pattern:
    /^invalid password$|(?:invalid|incorrect) password for user:? (?<user>\S+)|auth: no such user/,
  fields: { user: 'user-name' },
};
const LOGIN_ERROR: LogMessage = {
  pattern: /authentication failed, (?:invalid user ID or password|password was given for no)/,
  speakers: ANY_PROGRAM,
};
// Without the prefix, "permission denied" comes from the operating system.
const DENIED: LogMessage = {
  pattern: /(?:etcdserver|(?:^|[ "])auth): permission denied/,
  fields: { request: 'request' },
  speakers: ANY_PROGRAM,
};
// auth/store.go and range_perm_cache.go, and v2http/client_auth.go for the v2 API.
const UNKNOWN_USER: LogMessage = {
  pattern:
    /cannot find a user for permission check|invalid user name (?<user>\S+) for permission check|auth: invalid access for user/,
  fields: { user: 'user-name' },
};
// The second wording is the v2 API's error 110.
const NO_USER: LogMessage = {
  pattern: /(?:etcdserver|\bauth): user name is empty|The request requires user authentication/,
  speakers: ANY_PROGRAM,
};

const userOf = ({ values, text }: Occurrence): string | undefined =>
  values['user'] ?? /username:\\*"([^"\\]+)/.exec(values['request'] ?? text)?.[1];

/** Evidence gets copied into bug reports, and another member may still accept the token. */
const withoutToken = (one: Occurrence): Occurrence => ({
  ...one,
  text: one.text.replace(/(invalid (?:auth|jwt) token: )[\w-]+\.[\w.-]+/, '$1…'),
});

/** Clients log in again when a token expires, so an occasional rejected token is normal. */
const isPersistent = (facts: Facts, all: readonly Occurrence[]): boolean =>
  isExcerpt(facts) || hasBurst(all, 3, 5 * MINUTE);

function authRule(
  id: string,
  messages: readonly LogMessage[],
  matters: (facts: Facts, all: readonly Occurrence[]) => boolean = () => true,
): Rule {
  const detect: Rule['detect'] = (facts) => {
    const kinds = messages.map((message) => facts.occurrences(message).map(withoutToken));
    // One rejection may be logged in several wordings.
    const [most = []] = kinds.toSorted((a, b) => countOf(b) - countOf(a));
    if (most.length === 0 || !matters(facts, most)) return [];
    const all = kinds.flat();
    const writer = soleWriter(all);
    const quoted = kinds.flatMap((lines) => quote(lines));
    return [
      {
        // A client's output has a file name too, which is no member's name.
        member: facts.members.find(({ name }) => name === writer)?.name,
        values: { count: countOf(most), user: all.map(userOf).find((user) => user !== undefined) },
        signs: all,
        evidence: quoted.filter(
          (one, index) =>
            quoted.findIndex(({ file, line }) => file === one.file && line === one.line) === index,
        ),
      },
    ];
  };
  return { id, cause: 'auth', messages, detect };
}

export const AUTH_RULES: readonly Rule[] = [
  authRule('auth-password', [LOGIN_REFUSED, WRONG_PASSWORD, LOGIN_ERROR]),
  authRule('auth-permission', [DENIED, UNKNOWN_USER]),
  authRule('auth-no-user', [NO_USER]),
  authRule('auth-jwt-key', [BAD_SIGNATURE], isPersistent),
  authRule('auth-jwt', [BAD_JWT], (facts, all) => {
    const signatures = new Set(facts.occurrences(BAD_SIGNATURE).map(({ origin }) => origin));
    const others = all.filter(({ origin }) => !signatures.has(origin));
    return others.length > 0 && isPersistent(facts, others);
  }),
  authRule(
    'auth-token',
    [BAD_TOKEN, TOKEN_ERROR],
    (facts, all) => isPersistent(facts, all) && facts.occurrences(BAD_JWT).length === 0,
  ),
  authRule('auth-old-revision', [OLD_REVISION], isPersistent),
];
