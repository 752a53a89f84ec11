/** Advice for authentication errors. */

import type { AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/en/advice/cautions.ts';

const HOW_OFTEN = 'This happened {count|time|times}.';

export const auth: AreaText<'auth'> = {
  'auth-password': {
    title: ['etcd rejects the login of user {user}.', 'etcd rejects a user name or password.'],
    what: [
      'The password is wrong, the user does not exist, or the user may only log in with a ' +
        'certificate.',
      HOW_OFTEN,
    ],
    steps: {
      correctCredentials:
        'Correct the credentials in the client. Look for an outdated secret or a trailing newline.',
      resetPassword:
        'If the password is lost, set a new one, and update every client that logs in as this ' +
        'user.',
    },
  },
  'auth-permission': {
    title: [
      'User {user} lacks permission for its requests.',
      'A user lacks permission for its requests.',
    ],
    what: [
      'None of its roles covers the key or operation, or the user does not exist.',
      'If a client sends a certificate and no password, the common name (CN) is its user name.',
      HOW_OFTEN,
    ],
    steps: {
      showRoles: 'List the keys that each of those roles may access.',
      grantPermission:
        'If the client should have access, grant it to one of its roles. Use `read` if it does ' +
        'not write.',
    },
  },
  'auth-no-user': {
    title: [
      '{member} rejects requests without credentials.',
      'etcd rejects requests without credentials.',
    ],
    what: ['Authentication is enabled, but a client sent no user name.', HOW_OFTEN],
    steps: {
      tryCredentials: 'Check that the request works with credentials.',
      configureCredentials:
        'Configure a user and password in the client, including health checks and backup jobs. ' +
        'With `--client-cert-auth`, a gRPC client can use a certificate whose common name is the ' +
        'user name.',
    },
  },
  'auth-jwt-key': {
    title: [
      '{member} rejects the signatures of JWT tokens.',
      'etcd rejects the signatures of JWT tokens.',
    ],
    what: [
      'The tokens were signed with a different key or method. Either the members’ keys ' +
        'differ, or the key was replaced.',
    ],
    steps: {
      compareKeys:
        'Compare the checksums of the key files that `--auth-token` names on all members.',
      shareKeys:
        'Give all members the same key files and `sign-method` in `--auth-token`, and restart' +
        ' the changed members one at a time.' +
        KEEP_QUORUM,
    },
  },
  'auth-jwt': {
    title: ['{member} rejects JWT tokens.', 'etcd rejects JWT tokens.'],
    what: ['A token has expired, is malformed, or was signed with a different key.', HOW_OFTEN],
    steps: {
      compareKeys:
        'Check that all members have the same keys and `sign-method` in `--auth-token`, and that ' +
        'their clocks agree.',
      raiseTtl: 'If tokens expire too soon, raise `ttl` in `--auth-token`.',
    },
  },
  'auth-token': {
    title: [
      '{member} rejects invalid or expired auth tokens.',
      'etcd rejects invalid or expired auth tokens.',
    ],
    what: [
      'A client sent a token that the member does not accept.',
      'Simple tokens expire after five idle minutes by default, and a restart can invalidate them.',
      HOW_OFTEN,
    ],
    steps: {
      checkClientErrors:
        'See whether the client reports errors. If it logs in again and succeeds, these warnings ' +
        'are harmless.',
      raiseTtl:
        'Raise `--auth-token-ttl`, or use JWT tokens (`--auth-token=jwt,…`), which survive ' +
        'restarts.',
    },
  },
  'auth-old-revision': {
    title: [
      '{member} rejects tokens from before a change to users or roles.',
      'etcd rejects tokens from before a change to users or roles.',
    ],
    what: [
      'Every change to users, roles or permissions makes existing JWT tokens outdated.',
      HOW_OFTEN,
    ],
    steps: {
      compareAuthRevisions:
        'Check on each member that the auth revision is the same and does not keep rising (etcd ' +
        '3.5 or later).',
    },
  },
};
