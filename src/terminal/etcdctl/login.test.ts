import { describe, expect, test } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { KeyValue } from '#etcd/api/gen/kv.ts';
import { AuthenticateRequest, AuthenticateResponse, RangeResponse } from '#etcd/api/gen/rpc.ts';
import { AuthService, KVService } from '#etcd/api/rpc.ts';
import { etcdctl } from '#terminal/etcdctl-program.ts';
import { ok, ScriptedRun, type Handler } from '#terminal/testing/scripted-server.ts';

const logins: string[] = [];
const handler: Handler = (_, method, body) => {
  if (method === AuthService.Authenticate.path) {
    const { name, password } = AuthenticateRequest.decode(body);
    logins.push(`${name}:${password}`);
    return ok(AuthService.Authenticate, AuthenticateResponse.create({ token: 'T' }));
  }
  return ok(
    KVService.Range,
    RangeResponse.create({ kvs: [KeyValue.create({ key: utf8('a'), value: utf8('1') })] }),
  );
};
const run = (line: string, columns = 80): ScriptedRun => {
  logins.length = 0;
  return new ScriptedRun(etcdctl, ['etcdctl', ...line.split(' ')], handler, {
    profile: '3.4.23',
    columns,
  }).settle();
};

describe('--user', () => {
  test('prompts for a missing password without echoing it', () => {
    const r = run('--user root get a').input('pw\n');
    expect([r.stdout, logins]).toEqual(['Password: \na\n1\n', ['root:pw']]);
    expect(run('--user root get a', 0).input('pw\n').stderr).toBe(
      "stty: 'standard input': Inappropriate ioctl for device\n".repeat(2),
    );
  });
  // Observed in 3.4.23: the client skips authentication and sends no token.
  test('skips authentication with an empty password', () => {
    expect([run('--user root: get a').stdout, logins]).toEqual(['a\n1\n', []]);
    expect([run('--user root get a').end().stdout, logins]).toEqual(['Password: \na\n1\n', []]);
  });
  test('treats all of --user as the name when --password is set', () => {
    run('--user root:x --password pw get a');
    expect(logins).toEqual(['root:x:pw']);
  });
});

test('ignores certificate flags and prints a note when members have no TLS', () => {
  const r = run('--cacert ca.pem --cert c.pem --key k.pem get a');
  expect([r.code, r.stdout, r.stderr]).toEqual([
    0,
    'a\n1\n',
    'note: --cacert, --cert, --key have no effect here: members speak plain http and are found by --endpoints\n',
  ]);
  expect(run('--insecure-skip-tls-verify get a').stderr).toBe('');
  expect(run('get a').stderr).toBe('');
});
