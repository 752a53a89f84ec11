/** The detection of sensitive content, against the commands that real lines record. */
import { describe, expect, it } from 'vitest';
import { sensitiveContent, SensitiveContent } from '#base/files/sensitive-content.ts';
import { utf8 } from '#base/bytes.ts';
import { encodeExternalInput, type ExternalInput } from '#sim/external-clients/input.ts';
import { keysToScenario } from '#sim/scenario/keys-to-scenario.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';

function play(text: string) {
  const loaded = loadScenario('test.play', text, PROGRAMS);
  if (loaded.type === 'error') throw new Error(loaded.message);
  return { found: sensitiveContent(loaded.spec.commands), printed: loaded.printed };
}

const after = (line: string) => play(`play new --nodes 1\nplay until leader\n${line}; true\n`);
const URL = 'http://127.0.0.1:2379';

describe('typed lines', () => {
  it.each([
    'etcdctl user add alice:pw',
    `etcdctl --endpoints ${URL} user add alice --new-user-password pw`,
    'echo pw | etcdctl user add alice --interactive=false',
    'echo pw | etcdctl user passwd alice --interactive=false',
    'etcdctl --user root:pw get a',
    'etcdctl get a --user=root --password=pw',
    'echo pw | etcdctl --user root get a',
    'ETCDCTL_USER=root:pw etcdctl get a',
    'etcdctl get a --auth-jwt-token=abc.1',
    'ETCDCTL_AUTH_JWT_TOKEN=abc.1 etcdctl get a',
    'export ETCDCTL_PASSWORD=pw; etcdctl get a',
    'ETCDCTL_API=2 etcdctl -u root:pw ls',
    'ETCDCTL_API=2 ETCDCTL_USERNAME=root:pw etcdctl ls',
    `curl -u root:pw ${URL}/v2/keys`,
    `curl -suroot:pw ${URL}/v2/keys`,
    'curl http://root:pw@127.0.0.1:2379/version',
    'curl root:pw@127.0.0.1:2379/version',
    `curl -H 'authorization: abc.1' ${URL}/v3/kv/range -d '{}'`,
    `curl ${URL}/v3/auth/authenticate -d '{"name":"root", "password": "pw"}'`,
    `echo '{"user":"a","password":"pw"}' | curl -X PUT ${URL}/v2/auth/users/a -d @-`,
    `http -a root:pw ${URL}/version`,
    `http ${URL}/v3/auth/user/add name=a password=pw`,
    "etcdctl lock l -- sh -c 'etcdctl user add alice:pw'",
    "echo 'etcdctl --user root:pw get a' > later.sh",
    "printf '%s\\n' '-----BEGIN EC PRIVATE KEY-----' MHcCAQEE > key.pem",
  ])('finds credentials in: %s', (line) => {
    expect(after(line).found).toEqual(['credentials']);
  });

  it.each([
    'etcdctl put user add',
    'etcdctl put /users/alice alice@example.org; etcdctl get password',
    `etcdctl put lock '{"token":"5"}'`,
    'etcdctl user add alice --no-password; etcdctl user list; etcdctl role add reader; etcdctl auth status',
    `curl -s --user-agent me ${URL}/version | sort -u`,
    `curl ${URL}/v3/kv/txn -d '{"success":[{"request_put":{"key":"YQ==","value":"YQ=="}}]}'`,
    'export ETCD_INITIAL_CLUSTER_TOKEN=one; etcdctl member list',
    'play certs server',
  ])('finds nothing in: %s', (line) => {
    expect(after(line).found).toEqual([]);
  });

  it('makes `play script` warn only about a run with credentials', () => {
    expect(after('etcdctl user add alice:pw; play script').printed).toContain(
      'Warning: this script contains credentials',
    );
    expect(after('etcdctl put a 1; play script').printed).not.toContain('Warning');
  });
});

it('recognizes a copy of a real cluster', () => {
  const { text } = keysToScenario({
    keys: [{ key: utf8('a'), value: utf8('1') }],
    bytesMax: 100,
    voters: 1,
    version: '',
  });
  expect(play(text).found).toEqual(['real-data']);
});

describe('external clients', () => {
  const body = utf8('x');
  const call = (method: string): ExternalInput & { do: 'call' } => ({
    do: 'call',
    call: 1,
    method: `/etcdserverpb.${method}`,
    body,
  });
  const http = (method: string, target: string, ...headers: [string, string][]): ExternalInput => ({
    do: 'http',
    call: 1,
    method,
    target,
    headers,
    body,
  });

  /** Sends the line one character at a time, as it may be split anywhere. */
  function foundIn(input: ExternalInput) {
    const content = new SensitiveContent();
    content.add({ type: 'start', process: 'p', argv: [EXTERNAL_PROGRAM] });
    for (const data of encodeExternalInput(input))
      content.add({ type: 'stdin', process: 'p', data });
    return content.found;
  }

  it.each([
    call('Auth/Authenticate'),
    call('Auth/UserAdd'),
    call('Auth/UserChangePassword'),
    { ...call('KV/Put'), token: 'abc.1' },
    http('POST', '/v3/auth/authenticate'),
    http('POST', '/v3beta/auth/user/changepw'),
    http('PUT', '/v2/auth/users/alice'),
    http('GET', '/v2/keys', ['Authorization', 'Basic eDp5']),
  ])('finds credentials in %j', (input) => {
    expect(foundIn(input)).toEqual(['credentials']);
  });

  it.each([call('KV/Put'), call('Auth/UserList'), http('GET', '/v2/auth/users/alice')])(
    'finds nothing in %j',
    (input) => {
      expect(foundIn(input)).toEqual([]);
    },
  );
});
