/**
 * `testdata/http-checks.jsonl` holds arguments of curl 7.88.1, with the status that etcd 3.5.16
 * returned or curl's exit code. It omits https if curl itself cannot send the request. After a
 * reset during the upload, real curl sometimes exits with 18 instead of 92.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fromUtf8 } from '#base/bytes.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

type Recording = Readonly<Record<string, string | undefined>>;

const RECORDINGS = readFileSync(new URL('testdata/http-checks.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Recording);

function labFor(scheme: string): ShellFixture {
  const lab = new ShellFixture();
  lab.line(`U=${scheme}://127.0.0.1:2379; V=$U/version; R="$U/v3/kv/range -d "'{"key":"YQ=="}'`);
  if (scheme === 'http') return lab;
  lab.line('play kill all; play wipe all; play certs server');
  lab.line(
    'etcd --listen-client-urls=$U --advertise-client-urls=$U --cert-file=server.pem --key-file=server-key.pem 2> log &',
  );
  lab.pass(3000);
  return lab;
}

describe.each(['http', 'https'])('over %s, curl gets the result of the real server', (scheme) => {
  const lab = labFor(scheme);

  it.each(RECORDINGS.filter((each) => scheme in each))('$args', (recording) => {
    const curl = `curl -gks -m 0.5 -o /dev/null -w '%{http_code}' ${recording['args']}`;
    const { stdout, code } = lab.line(curl);
    expect(code === 0 ? stdout : `exit ${code}`).toBe(recording[scheme]);
  });
});

describe('a refused request', () => {
  const lab = labFor('http');
  const RAW = 'Content-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n';

  it.each([
    ['Authorization : x', '400 Bad Request: invalid header name'],
    ['Host:', '400 Bad Request: missing required Host header'],
    ['Host: a b', '400 Bad Request: malformed Host header'],
    ['Content-Length: x', '400 Bad Request'],
    ['Transfer-Encoding: gzip', '501 Not Implemented', 'Unsupported transfer encoding'],
  ])('with "%s" gets the text of the real server', (header, status, body = status) => {
    expect(lab.line(`curl -si -H '${header}' $V`).stdout).toBe(
      `HTTP/1.1 ${status}\r\n${RAW}${body}`,
    );
  });

  it('closes the connection', () => {
    expect(lab.line("curl -sv -H 'Expect: x' $V").stderr).toMatch(
      /< HTTP\/1.1 417 Expectation Failed\r\n< Connection: close\r\n< Date: .*\r\n< Content-Length: 0\r\n< \r\n\* Closing connection 0\n$/,
    );
  });

  it('is also refused when HTTPie sends it', () => {
    expect(lab.line("http -b $V 'A b:c'").stdout).toBe('400 Bad Request: invalid header name');
  });

  it('changes nothing', () => {
    for (const header of ['A b: c', 'Content-Length: 99'])
      lab.line(`curl -m 1 -H '${header}' $U/v3/kv/put -d '{"key":"YQ==","value":"MQ=="}'`);
    expect(lab.line('etcdctl get a')).toMatchObject({ stdout: '', code: 0 });
  });
});

it('needs no Host header in HTTP/1.0', () => {
  expect(labFor('http').line('curl -0 -H Host: $V').stdout).toContain('etcdserver');
});

it('reports only the part of a body that the member reads to the safety checks', () => {
  const lab = labFor('http');
  const bodies: string[] = [];
  const call: typeof lab.sim.core.listener.call = (_client, _call, event) => {
    if (event.type === 'open') bodies.push(fromUtf8(event.body));
  };
  Object.assign(lab.sim.core.listener, { call });
  lab.line("curl -H 'Content-Length: 6' $R");
  expect(bodies).toEqual(['{"key"']);
});
