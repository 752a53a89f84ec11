/**
 * Tests gRPC and HTTP behavior beyond simple calls that real etcd clients rely on. Expected
 * responses come from etcd 3.5.16.
 */

import { once } from 'node:events';
import { connect as connectHttp2, type IncomingHttpHeaders } from 'node:http2';
import { connect } from 'node:net';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { KVService, LeaseService } from '#etcd/api/rpc.ts';
import { PutRequest, RangeRequest, RangeResponse } from '#etcd/api/gen/rpc.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { FrameReader, frameMessage } from '#node/server/grpc/frames.ts';
import { GrpcClient } from '#node/server/testing/grpc-client.ts';
import { testCluster, type TestCluster } from '#node/server/testing/test-cluster.ts';

let cluster: TestCluster;
let endpoint = '';
beforeAll(async () => {
  cluster = await testCluster('', { nodes: 1, enableV2: true });
  endpoint = cluster.endpoints[0] ?? '';
});
afterAll(async () => {
  expect((await cluster.stop()).violations).toEqual([]);
});

const RANGE = KVService.Range.path;
const getA = RangeRequest.encode({ ...RangeRequest.decode(EMPTY_BYTES), key: utf8('a') }).finish();

interface Received {
  readonly headers: IncomingHttpHeaders;
  /** gRPC status and message, from either the headers or the trailers. */
  readonly end: readonly [string | undefined, string | undefined];
  readonly body: Buffer;
}

async function ask(
  path: string,
  body: Buffer,
  headers: Readonly<Record<string, string>> = {},
): Promise<Received> {
  const session = connectHttp2(endpoint);
  const stream = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    ...headers,
  });
  const heard: { headers: IncomingHttpHeaders; trailers: IncomingHttpHeaders; parts: Buffer[] } = {
    headers: {},
    trailers: {},
    parts: [],
  };
  stream.on('response', (given) => (heard.headers = given));
  stream.on('trailers', (given: IncomingHttpHeaders) => (heard.trailers = given));
  stream.on('data', (data: Buffer) => heard.parts.push(data));
  stream.end(body);
  await once(stream, 'close');
  session.close();
  const all = { ...heard.headers, ...heard.trailers };
  const text = (name: string): string | undefined => all[name]?.toString();
  return {
    headers: heard.headers,
    end: [text('grpc-status'), text('grpc-message')],
    body: Buffer.concat(heard.parts),
  };
}

describe('gRPC', () => {
  it('counts a call under the API version that its client sends', async () => {
    await ask(RANGE, frameMessage(getA), { 'client-api-version': '3.7' });
    await ask(RANGE, frameMessage(getA));
    const metrics = await (await fetch(`${endpoint}/metrics`)).text();
    expect(metrics).toContain('{client_api_version="3.7",type="unary"} 1\n');
    expect(metrics).toContain('{client_api_version="unknown",type="unary"}');
  });

  it.each([
    [
      'what is no message',
      RANGE,
      frameMessage(Buffer.from('{}')),
      {},
      200,
      '13',
      'grpc: error unmarshalling request: unexpected EOF',
    ],
    [
      'a call without a message',
      LeaseService.LeaseGrant.path,
      Buffer.alloc(0),
      {},
      200,
      '2',
      'EOF',
    ],
    ['half a message', RANGE, frameMessage(getA).subarray(0, 6), {}, 200, '2', 'unexpected EOF'],
    [
      'what is compressed in another way',
      RANGE,
      frameMessage(getA, true),
      { 'grpc-encoding': 'deflate' },
      200,
      '12',
      'grpc: Decompressor is not installed for grpc-encoding "deflate"',
    ],
    [
      'what is compressed and does not say how',
      RANGE,
      frameMessage(getA, true),
      {},
      200,
      '13',
      'grpc: compressed flag set with identity or empty encoding',
    ],
    [
      'no method',
      '/etcdserverpb.KV',
      frameMessage(getA),
      {},
      200,
      '12',
      'malformed method name: "/etcdserverpb.KV"',
    ],
    [
      'a timeout that is none',
      RANGE,
      frameMessage(getA),
      { 'grpc-timeout': '5x' },
      400,
      '13',
      'malformed grpc-timeout: transport: timeout unit is not recognized: "5x"',
    ],
    [
      'another type',
      RANGE,
      frameMessage(getA),
      { 'content-type': 'application/json' },
      415,
      '3',
      'invalid gRPC request content-type "application/json"',
    ],
    [
      'reflection, which etcd does not have',
      '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo',
      frameMessage(EMPTY_BYTES),
      {},
      200,
      '12',
      'unknown service grpc.reflection.v1alpha.ServerReflection',
    ],
  ])('rejects %s and keeps serving', async (_name, path, body, headers, http, status, text) => {
    const refused = await ask(path, body, headers);
    expect([refused.headers[':status'], ...refused.end]).toEqual([http, status, text]);
    expect((await ask(RANGE, frameMessage(getA))).end).toEqual(['0', '']);
  });

  it('uses gzip in both directions when the client requests it', async () => {
    const { headers, end, body } = await ask(RANGE, frameMessage(gzipSync(getA), true), {
      'grpc-encoding': 'gzip',
    });
    expect([headers['grpc-encoding'], ...end]).toEqual(['gzip', '0', '']);
    const [frame] = new FrameReader(1000).add(body);
    if (frame?.type !== 'message') throw new Error('a message was expected');
    expect(frame.flag).toBe(1);
    expect(RangeResponse.decode(gunzipSync(frame.body)).header?.revision).toBeGreaterThan(0n);
  });

  it('implements the health service used by probes', async () => {
    const whole = await ask('/grpc.health.v1.Health/Check', frameMessage(EMPTY_BYTES));
    expect([whole.body, whole.end]).toEqual([frameMessage(Buffer.from([8, 1])), ['0', '']]);
    const named = await ask('/grpc.health.v1.Health/Check', frameMessage(Buffer.from('\n\u0001a')));
    expect(named.end).toEqual(['5', 'unknown service']);
  });

  it('rejects a stream with no messages if it requires a leader and there is none', async () => {
    const alone = await testCluster(
      'play until leader\nplay run 100ms\nplay kill 2 3\nplay run 1h',
    );
    const client = new GrpcClient(alone.endpoints[0] ?? '');
    const { status, text } = await client.open(LeaseService.LeaseKeepAlive, { hasleader: 'true' })
      .ended;
    client.close();
    expect([status, text]).toEqual([14, 'etcdserver: no leader']);
    await alone.stop();
  });

  it('renews a lease whose ID is sent after the stream opens', async () => {
    const client = new GrpcClient(endpoint);
    await client.ask(LeaseService.LeaseGrant, { ID: 7n, TTL: 60n });
    const stream = client.open(LeaseService.LeaseKeepAlive);
    await new Promise((resolve) => setTimeout(resolve, 50));
    stream.send({ ID: 7n });
    await stream.until(1);
    client.close();
    expect(stream.messages.map(({ TTL }) => TTL)).toEqual([60n]);
  });

  it('disconnects a client that pings too often', async () => {
    const session = connectHttp2(endpoint);
    session.on('error', () => undefined); // The server closes the connection.
    const timer = setInterval(() => session.ping(() => undefined), 20);
    const [code, , text] = (await once(session, 'goaway')) as [number, number, Buffer];
    clearInterval(timer);
    session.destroy();
    expect([code, text.toString()]).toEqual([11, 'too_many_pings']);
  });

  it('accepts pings while sending a large response, as Go clients require', async () => {
    const client = new GrpcClient(endpoint);
    const [key, value] = [utf8('large'), new Uint8Array(1_000_000).fill(120)];
    await client.ask(KVService.Put, { ...PutRequest.decode(EMPTY_BYTES), key, value });
    const call = client.open(KVService.Range);
    // Like grpc-go, ping whenever data arrives and no ping is outstanding.
    let [sent, acknowledged] = [0, 0];
    call.stream.on('data', () => {
      if (sent > acknowledged) return;
      sent++;
      client.session.ping(() => acknowledged++);
    });
    call.send({ ...RangeRequest.decode(EMPTY_BYTES), key });
    call.stream.end();
    const { status, messages } = await call.ended;
    client.close();
    expect([status, messages[0]?.kvs[0]?.value.length]).toEqual([0, value.length]);
    expect(sent).toBeGreaterThan(4);
  });

  it('accepts several large values concurrently on one connection', async () => {
    const client = new GrpcClient(endpoint);
    const put = (i: number): PutRequest => ({
      ...PutRequest.decode(EMPTY_BYTES),
      key: utf8(`big${i}`),
      value: new Uint8Array(1024 * 1024).fill(120),
    });
    const answers = await Promise.all(
      Array.from({ length: 6 }, (_, i) => client.ask(KVService.Put, put(i))),
    );
    client.close();
    expect(answers.map(({ status }) => status)).toEqual(Array(6).fill(0));
  });
});

/** Returns what comes back on a connection, until it is closed or the text matches `until`. */
async function say(text: string, until?: RegExp): Promise<string> {
  const socket = connect(Number(new URL(endpoint).port), '127.0.0.1');
  let heard = '';
  socket.on('data', (data) => {
    heard += data.toString();
    if (until?.test(heard) === true) socket.destroy();
  });
  socket.write(text);
  await once(socket, 'close');
  return heard;
}

describe('HTTP', () => {
  it('sends the headers of a v2 watch immediately', async () => {
    expect(await say('GET /v2/keys/a?wait=true HTTP/1.1\r\nHost: a\r\n\r\n', /\r\n\r\n/)).toMatch(
      /^HTTP\/1.1 200 OK\r\n[^]*X-Etcd-Index: \d+/,
    );
  });

  it('answers pipelined requests and announces when it closes the connection', async () => {
    const heard = await say(
      'POST /v3/kv/range HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{"key\r\n9\r\n":"YQ=="}\r\n0\r\n\r\n' +
        'GET http://a/version HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n',
    );
    expect(heard.match(/HTTP\/1.1 200 OK/g)).toHaveLength(2);
    expect(heard.match(/connection: close/gi)).toHaveLength(1);
    expect(heard).toContain('"etcdserver"');
  });

  it('closes a TLS connection without responding', async () => {
    expect(await say('\u0016\u0003\u0001\u0000')).toBe('');
  });
});
