import { expect, it } from 'vitest';
import { Session } from '#runtime/remote/session.ts';

/**
 * Sends one request to a cluster that rejects the first token with `detail`. Returns the tokens
 * that were sent.
 */
async function tokensAfter(detail: string): Promise<(string | undefined)[]> {
  const sent: (string | undefined)[] = [];
  let issued = 0;
  const session = new Session(
    ({ path, token }) => {
      if (path === '/v3/auth/authenticate')
        return Promise.resolve({
          type: 'ok',
          text: JSON.stringify({ token: `token-${++issued}` }),
        });
      sent.push(token);
      return Promise.resolve(
        token === 'token-1'
          ? { type: 'trouble', kind: 'said', detail }
          : { type: 'ok', text: '{}' },
      );
    },
    { name: 'root', password: 'p' },
    false,
  );
  await session.ask('http://127.0.0.1:1', '/v3/kv/range', {}, 1000);
  return sent;
}

it.each([
  'etcdserver: revision of auth store is old',
  'auth: revision in header is old',
  'etcdserver: invalid auth token',
  'etcdserver: user name is empty',
])('re-authenticates after "%s"', async (detail) => {
  expect(await tokensAfter(detail)).toEqual(['token-1', 'token-2']);
});

it('does not retry a request that was denied', async () => {
  expect(await tokensAfter('etcdserver: permission denied')).toEqual(['token-1']);
});
