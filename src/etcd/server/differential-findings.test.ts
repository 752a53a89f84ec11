/**
 * Regression tests from differential testing against real etcd 3.4.23 and 3.5.16 (`npm run
 * differential`), each shrunk to a minimal request sequence.
 */

import { describe, expect, it } from 'vitest';
import { concatBytes, fromUtf8 } from '#base/bytes.ts';
import { MS, TestCluster } from '#etcd/server/testing/cluster.ts';

interface TestResponse {
  readonly status: number;
  readonly headers: readonly string[];
  readonly body: string;
}

type Headers = readonly (readonly [string, string])[];

function sendRequest(
  c: TestCluster,
  method: string,
  target: string,
  body: string,
  headers: Headers = [],
): TestResponse {
  const record = c.record(c.http(0, method, target, body, headers));
  c.run(500 * MS);
  return {
    status: record.head?.status ?? 0,
    headers: record.head?.headers.map(([name]) => name) ?? [],
    body: fromUtf8(concatBytes(record.messages)).replace(/"header":\{[^}]*\},?/, ''),
  };
}

const post = (c: TestCluster, target: string, body: string, headers: Headers = []): TestResponse =>
  sendRequest(c, 'POST', target, body, headers);
const singleNode = (profile: '3.4.23' | '3.5' = '3.4.23'): TestCluster =>
  new TestCluster({ nodes: 1, config: { profile } }).boot();
const errorOf = (message: string, code: number): string => {
  const text = JSON.stringify(message);
  return `{"error":${text},"message":${text},"code":${code}}`;
};

describe('transactions', () => {
  it('go through the log when nested, even if read-only', () => {
    const c = singleNode();
    const before = c.status(0).applied;
    post(c, '/v3/kv/txn', '{"failure":[{"request_txn":{}}]}');
    expect(c.status(0).applied).toBe(before + 1);
  });

  it.each(['{"key":"YQ==","result":9}', '{"key":"YQ==","target":9}'])(
    'succeed when the comparison is unknown to etcd: %s',
    (compare) => {
      expect(post(singleNode(), '/v3/kv/txn', `{"compare":[${compare}]}`).body).toBe(
        '{"succeeded":true}',
      );
    },
  );
});

describe('watches from a negative revision', () => {
  it('receive no past events in 3.4, nor do watchers that sync in the same pass', () => {
    const c = singleNode();
    post(c, '/v3/kv/put', '{"key":"YQ=="}');
    const create = (start: number): string =>
      `{"create_request":{"key":"YQ==","start_revision":${start}}}`;
    const both = c.record(c.http(0, 'POST', '/v3/watch', create(-1) + create(2)));
    c.run(500 * MS);
    expect(both.messages.map(fromUtf8).filter((line) => line.includes('"events"'))).toEqual([]);
    post(c, '/v3/kv/put', '{"key":"YQ=="}');
    expect(both.messages.map(fromUtf8).filter((line) => line.includes('"events"'))).toHaveLength(2);
  });

  it('are also accepted in 3.5', () => {
    const { body } = post(
      singleNode('3.5'),
      '/v3/watch',
      '{"create_request":{"key":"YQ==","start_revision":-1}}',
    );
    expect(body).toContain('"created":true');
    expect(body).not.toContain('canceled');
  });
});

describe('a token while auth is disabled', () => {
  const token: Headers = [['Authorization', 'x']];

  it('is rejected by 3.4', () => {
    const c = singleNode();
    expect(post(c, '/v3/kv/range', '{"key":"YQ=="}', token).body).toBe(
      errorOf('etcdserver: invalid auth token', 16),
    );
    expect(post(c, '/v3/auth/user/delete', '{}', token).body).toBe(
      errorOf('etcdserver: invalid auth token', 16),
    );
    expect(post(c, '/v3/maintenance/alarm', '{}', token).body).toBe(
      errorOf('auth: invalid auth token', 2),
    );
    expect(post(c, '/v3/maintenance/defragment', '{}', token).body).toBe(
      errorOf('auth: invalid auth token', 2),
    );
  });

  it('is ignored by 3.5', () => {
    expect(post(singleNode('3.5'), '/v3/kv/range', '{"key":"YQ=="}', token).status).toBe(200);
  });
});

it('a grant reports a missing role first in 3.4 and a missing permission first in 3.5', () => {
  expect(post(singleNode(), '/v3/auth/role/grant', '{"name":"r"}').body).toContain(
    'role name not found',
  );
  expect(post(singleNode('3.5'), '/v3/auth/role/grant', '{"name":"r"}').body).toContain(
    'permission not given',
  );
});

describe('an alarm raised while auth is enabled', () => {
  const withAlarm = (
    profile: '3.4.23' | '3.5',
  ): { readonly c: TestCluster; readonly asRoot: Headers } => {
    const c = singleNode(profile);
    post(c, '/v3/auth/user/add', '{"name":"root","password":"pw"}');
    post(c, '/v3/auth/user/grant', '{"user":"root","role":"root"}');
    post(c, '/v3/auth/enable', '{}');
    const { body } = post(c, '/v3/auth/authenticate', '{"name":"root","password":"pw"}');
    const asRoot: Headers = [['Authorization', /"token":"([^"]+)"/.exec(body)?.[1] ?? '']];
    post(c, '/v3/maintenance/alarm', '{"action":"ACTIVATE","alarm":"NOSPACE"}', asRoot);
    return { c, asRoot };
  };

  it.each(['3.4.23', '3.5'] as const)(
    'bypasses permission checks until it is disarmed (%s)',
    (profile) => {
      const { c, asRoot } = withAlarm(profile);
      expect(post(c, '/v3/kv/put', '{"key":"YWI="}').body).toContain(
        '"etcdserver: mvcc: database space exceeded"',
      );
      expect(post(c, '/v3/kv/deleterange', '{"key":"YWI="}').status).toBe(200);
      expect(post(c, '/v3/auth/user/get', '{"name":"root"}').body).toContain('"roles":["root"]');
      expect(post(c, '/v3/auth/role/add', '{"name":"z"}').status).toBe(200);
      // Requests that do not go through the log are still checked.
      expect(post(c, '/v3/kv/range', '{"key":"YWI="}').body).toContain(
        '"etcdserver: user name is empty"',
      );
      post(c, '/v3/maintenance/alarm', '{"action":"DEACTIVATE","alarm":"NOSPACE"}', asRoot);
      expect(post(c, '/v3/kv/deleterange', '{"key":"YWI="}').body).toContain(
        '"etcdserver: user name is empty"',
      );
    },
  );
});

it('operations in a nested transaction skip permission checks', () => {
  const c = singleNode();
  for (const [path, body] of [
    ['user/add', '{"name":"root","password":"pw"}'],
    ['user/grant', '{"user":"root","role":"root"}'],
    ['user/add', '{"name":"alice","password":"pw"}'],
    ['enable', '{}'],
  ] as const)
    post(c, `/v3/auth/${path}`, body);
  const { body } = post(c, '/v3/auth/authenticate', '{"name":"alice","password":"pw"}');
  const asAlice: Headers = [['Authorization', /"token":"([^"]+)"/.exec(body)?.[1] ?? '']];
  const deletes = '{"request_delete_range":{"key":"YWI="}}';
  expect(post(c, '/v3/kv/txn', `{"success":[${deletes}]}`, asAlice).status).toBe(403);
  expect(
    post(c, '/v3/kv/txn', `{"success":[{"request_txn":{"success":[${deletes}]}}]}`, asAlice).status,
  ).toBe(200);
});

describe('the gateway', () => {
  const c = singleNode();

  it.each([
    ['/v3/kv/range', '{"key":[97]}', 200, '{}'],
    ['/v3/kv/range', '{"range_end":[]}', 400, errorOf('etcdserver: key is not provided', 3)],
    [
      '/v3/kv/range',
      '{"key":[256]}',
      400,
      errorOf('json: cannot unmarshal number 256 into Go value of type uint8', 3),
    ],
    [
      '/v3/kv/range',
      '{"key":["a"]}',
      400,
      errorOf('json: cannot unmarshal string into Go value of type uint8', 3),
    ],
    [
      '/v3/auth/enable',
      '\ufeff{}',
      400,
      errorOf("invalid character 'ï' looking for beginning of value", 3),
    ],
    ['/v3/kv/range', '{"key"é}', 400, errorOf("invalid character 'Ã' after object key", 3)],
    [
      '/v3/kv/range',
      String.raw`{"sort_order":"YQ==\n"}`,
      400,
      errorOf(String.raw`unknown value "YQ==\\n" for enum etcdserverpb.RangeRequest_SortOrder`, 3),
    ],
    ['/v3/kv/range', '['.repeat(300), 400, errorOf('unexpected EOF', 3)],
    ['/v3/maintenance/hashkv', '{}', 404, 'Not Found\n'],
    ['/v3beta', '{}', 404, '404 page not found\n'],
  ])('%s %s', (target, body, status, text) => {
    const answer = post(c, target, body);
    expect([answer.status, answer.body]).toEqual([status, text]);
  });

  it('consumes a form body when the method is overridden', () => {
    const as = (method: string): Headers => [
      ['Content-Type', 'application/x-www-form-urlencoded'],
      ['X-HTTP-Method-Override', method],
    ];
    expect(post(c, '/v3/kv/range', '{"key":"YQ=="}', as('get')).status).toBe(405);
    expect(post(c, '/v3/kv/range', '{"key":"YQ=="}', as('post')).body).toContain(
      'key is not provided',
    );
  });

  it('rejects an invalid timeout', () => {
    expect(post(c, '/v3/kv/range', '{}', [['Grpc-Timeout', 'x']]).body).toBe(
      errorOf('invalid grpc-timeout: x', 3),
    );
    expect(post(c, '/v3/kv/range', '{"key":"YQ=="}', [['Grpc-Timeout', '10S']]).status).toBe(200);
  });

  it('omits gRPC metadata from a stream that ends without a message', () => {
    expect(post(c, '/v3/lease/keepalive', '').headers).not.toContain('Grpc-Metadata-Content-Type');
    expect(post(c, '/v3/lease/keepalive', '{}').headers).toContain('Grpc-Metadata-Content-Type');
  });

  it.each([
    ['{}', 400, '{"message":"Invalid log level "}'],
    ['{"Level":"loud"}', 400, '{"message":"Invalid log level loud"}'],
    ['{"level":5}', 400, '{"message":"Invalid json body"}'],
    ['[]', 400, '{"message":"Invalid json body"}'],
    ['{"LEVEL":"debug"}', 204, ''],
  ])('validates the log level in 3.4: %s', (body, status, text) => {
    const answer = sendRequest(c, 'PUT', '/config/local/log', body);
    expect([answer.status, answer.body]).toEqual([status, text]);
  });
});

describe('v2 users and roles', () => {
  it('have their directories created even by a delete', () => {
    const c = new TestCluster({
      nodes: 1,
      config: { profile: '3.4.23', settings: { enableV2: true } },
    }).boot();
    const before = c.status(0).applied;
    expect(sendRequest(c, 'DELETE', '/v2/auth/roles/r', '').body).toBe(
      `{"message":"auth: Role r doesn't exist."}`,
    );
    expect(c.status(0).applied).toBe(before + 5); // Three directories, "enabled", and the delete.
    expect(sendRequest(c, 'DELETE', '/v2/auth/users/u', '').status).toBe(404);
    expect(c.status(0).applied).toBe(before + 6);
  });
});

describe('numbers in JSON', () => {
  it('are parsed without unescaping when quoted', () => {
    const refused = post(singleNode(), '/v3/lease/timetolive', String.raw`{"ID":"\u0059Q=="}`);
    expect(refused).toMatchObject({
      status: 400,
      body: errorOf(String.raw`invalid character '\\' looking for beginning of value`, 3),
    });
    expect(post(singleNode(), '/v3/kv/range', '{"key":"YQ==","limit":" 5 "}').status).toBe(200);
  });

  it.each(['-0', '"-0"'])('cannot be signed in an unsigned field, even if zero: %s', (zero) => {
    const message = 'json: cannot unmarshal number -0 into Go value of type uint64';
    const c = singleNode();
    expect(post(c, '/v3/cluster/member/promote', `{"ID":${zero}}`)).toMatchObject({
      status: 400,
      body: errorOf(message, 3),
    });
    expect(post(c, '/v3/lease/grant', `{"ID":5,"TTL":${zero}}`).body).toContain(
      '"ID":"5","TTL":"2"',
    );
  });
});

it('a follower immediately reports that the member to promote was not found', () => {
  const c = new TestCluster({ nodes: 3, config: { profile: '3.4.23' } }).boot();
  const call = c.http((c.leader + 1) % 3, 'POST', '/v3/cluster/member/promote', '{"ID":99}');
  c.run(500 * MS);
  expect(fromUtf8(concatBytes(c.record(call).messages))).toBe(
    errorOf('etcdserver: member not found', 5),
  );
});

describe('3.5.16', () => {
  const newer = (): TestCluster =>
    new TestCluster({
      nodes: 1,
      config: { profile: '3.5', settings: { newerGateway: true } },
    }).boot();
  const withAuth = (): TestCluster => {
    const c = newer();
    post(c, '/v3/auth/user/add', '{"name":"root","password":"pw"}');
    post(c, '/v3/auth/user/grant', '{"user":"root","role":"root"}');
    post(c, '/v3/auth/user/add', '{"name":"u","password":"pw"}');
    post(c, '/v3/lease/grant', '{"TTL":1000,"ID":7}');
    post(c, '/v3/kv/put', '{"key":"YQ==","lease":7}');
    post(c, '/v3/auth/enable', '{}');
    return c;
  };

  it('allows authenticating with an invalid token attached', () => {
    const login = '{"name":"root","password":"pw"}';
    expect(
      post(withAuth(), '/v3/auth/authenticate', login, [['Authorization', 'no-such-token.5']])
        .status,
    ).toBe(200);
  });

  it("lists a lease's keys only to users who can read them", () => {
    const c = withAuth();
    const token =
      /"token":"([^"]+)"/.exec(
        post(c, '/v3/auth/authenticate', '{"name":"u","password":"pw"}').body,
      )?.[1] ?? '';
    const remaining = (id: number, keys: boolean, headers: Headers = []): number =>
      post(c, '/v3/lease/timetolive', `{"ID":${id},"keys":${keys}}`, headers).status;
    expect([remaining(7, true), remaining(8, true), remaining(7, false)]).toEqual([400, 400, 200]);
    const asUser: Headers = [['Authorization', token]];
    expect([remaining(7, true, asUser), remaining(8, true, asUser)]).toEqual([403, 200]);
    expect(remaining(7, true, [['Authorization', 'bad.1']])).toBe(401);
  });

  it('does not propose promoting an unknown member', () => {
    const c = newer();
    const before = c.status(0).applied;
    expect(post(c, '/v3/cluster/member/promote', '{}')).toMatchObject({ status: 404 });
    expect(c.status(0).applied).toBe(before);
  });

  it('omits Content-Type from a stream with no messages', () => {
    expect(post(newer(), '/v3/lease/keepalive', '{"ID":"x"}').headers).not.toContain(
      'Content-Type',
    );
    expect(post(newer(), '/v3/lease/keepalive', '{}').headers).toContain('Content-Type');
  });

  it.each([
    ['{"key":"\\ud800"}', 'unexpected EOF'],
    ['{"foo":"\\ud800aaaaaa"}', 'syntax error (line 1:8): invalid escape code "aaaaaa" in string'],
    [
      '{"foo":"\\ud800\\u0041aaaaaa"}',
      'syntax error (line 1:8): invalid escape code "\\\\u0041" in string',
    ],
    [
      '{"foo":"\\udc00\\ud800"}',
      'syntax error (line 1:8): invalid escape code "\\\\ud800" in string',
    ],
    ['{"foo":"\\ud83d\\ude00"}', 'etcdserver: key is not provided'],
  ])('rejects unpaired surrogates: %s', (body, message) => {
    const answer = post(newer(), '/v3/kv/range', body);
    expect(answer.status).toBe(400);
    expect(JSON.parse(answer.body)).toMatchObject({
      code: 3,
      message: expect.stringContaining(message),
    });
  });

  it.each([
    ['YQ==', 200],
    ['YQ', 200],
    ['YWJj\\n', 200],
    // Line breaks count toward the length used to detect padding.
    ['YQ\\n\\n', 400],
    ['YQ\\n==', 400],
    ['YQ==\\n', 400],
  ])('decodes base64 %s with status %i', (key, status) => {
    expect(post(newer(), '/v3/kv/range', `{"key":"${key}"}`).status).toBe(status);
  });
});

describe('a watch with a future start revision', () => {
  it.each([
    ['3.5', true],
    ['3.6', false],
  ] as const)('counts as synced in %s: %s', (profile, hasProgress) => {
    const c = new TestCluster({ nodes: 1, config: { profile } }).boot();
    const { body } = post(
      c,
      '/v3/watch',
      '{"create_request":{"key":"YQ==","start_revision":5}}{"progress_request":{}}',
    );
    expect(body).toContain('"created":true');
    expect(body.includes('"watch_id":"-1"')).toBe(hasProgress);
  });
});
