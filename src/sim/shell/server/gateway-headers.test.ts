/** Expected responses come from etcd 3.5.16 with version 2 of the gateway. */

import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const lab = new ShellFixture({ newerGateway: true });
const post = (path: string, body: string, header: string): string =>
  lab.line(`curl -si localhost:2379/v3/${path} -d '${body}' -H '${header}'`).stdout;

it('Grpc-Timeout sets the deadline of a call', () => {
  expect(post('kv/range', '{"key":"YQ=="}', 'Grpc-Timeout: 1n')).toMatch(
    /^HTTP\/1.1 504 Gateway Timeout[^]*\{"code":4, "message":"context deadline exceeded"\}$/,
  );
  expect(post('watch', '{"create_request":{"key":"YQ=="}}', 'Grpc-Timeout: 1S')).toContain(
    '"created":true}}\n{"error":{"code":4,"message":"context deadline exceeded"}}\n',
  );
  expect(post('kv/put', '{"key":"YQ=="}', 'Grpc-Timeout: 99999999H')).toContain('200 OK');
});

it('TE: trailers enables chunked encoding and adds a trailer after an error', () => {
  expect(post('kv/range', '{"key":"YQ=="}', 'TE: trailers')).toContain(
    'Transfer-Encoding: chunked',
  );
  expect(post('kv/range', '{}', 'TE: trailers')).toContain(
    'not provided"}Grpc-Trailer-Content-Type: application/grpc\r\n',
  );
});

it('lists an alarm without a member ID if none was given', () => {
  post('maintenance/alarm', '{"action":"ACTIVATE","alarm":"NOSPACE"}', 'Accept: */*');
  expect(lab.line('ETCD_CLIENT_DEBUG=warn etcdctl put a 1').stderr).toContain(
    '"msg":"retrying of unary invoker failed"',
  );
  expect(lab.line('etcdctl alarm disarm').stdout).toBe('alarm:NOSPACE \n');
});

it('accepts an auth token as gRPC metadata', () => {
  const token = lab
    .line(`(etcdctl user add root:x; etcdctl auth enable) > /dev/null
    curl -s localhost:2379/v3/auth/authenticate -d '{"name":"root","password":"x"}' | jq -r .token`)
    .stdout.trim();
  for (const name of ['Token', 'Authorization'])
    expect(post('kv/range', '{"key":"YQ=="}', `Grpc-Metadata-${name}: ${token}`)).toContain(
      '200 OK',
    );
  lab.line('etcdctl --user root:x auth disable');
});
