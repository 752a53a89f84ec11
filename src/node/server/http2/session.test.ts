/** Tests the HTTP/2 server against Node's client, and against frames that Node does not send. */

import { once } from 'node:events';
import { connect as connectHttp2, type ClientHttp2Session } from 'node:http2';
import { connect, createServer } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';

import {
  ErrorCode,
  Flag,
  FrameSplitter,
  FrameType,
  INT31_MAX,
  PREFACE,
  encodeFrame,
  uint32,
  type Frame,
} from '#node/server/http2/frame.ts';
import { encodeHeaders } from '#node/server/http2/hpack.ts';
import { Http2Session } from '#node/server/http2/session.ts';

const OPEN_GATE = { isSilent: () => false, onHold: () => undefined };
const SETTINGS = encodeFrame(FrameType.Settings, 0, 0);
const OPEN_STREAM = encodeFrame(FrameType.Headers, Flag.EndHeaders, 1);

const windowUpdate = (streamId: number, bytes: number): Buffer =>
  encodeFrame(FrameType.WindowUpdate, 0, streamId, uint32(bytes));
const initialWindow = (bytes: number): Buffer =>
  encodeFrame(FrameType.Settings, 0, 0, Buffer.from([0, 4, ...uint32(bytes)]));
const dataFrame = (text: string, flags = 0): Buffer =>
  encodeFrame(FrameType.Data, flags, 1, Buffer.from(text));

/** Starts a server that echoes each request's body, and its `echo` header in the trailers. */
async function listen(onAbort = (): void => undefined): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    return new Http2Session(socket, OPEN_GATE, (stream, headers) => {
      stream.respond(encodeHeaders({ ':status': 200 }));
      return {
        data: (data) => stream.write(data, () => undefined),
        end: () => stream.end(encodeHeaders({ echo: headers.get('echo') ?? '' })),
        abort: onAbort,
      };
    });
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('expected a TCP address');
  return address.port;
}

function dial(port: number, options: Parameters<typeof connectHttp2>[1] = {}): ClientHttp2Session {
  const session = connectHttp2(`http://127.0.0.1:${port}`, options);
  session.on('error', () => undefined);
  onTestFinished(() => session.destroy());
  return session;
}

async function echo(session: ClientHttp2Session, body: Buffer, header = '') {
  const stream = session.request({ ':method': 'POST', echo: header });
  stream.end(body);
  const trailers = new Promise((resolve) => stream.on('trailers', resolve));
  return { isSameBody: (await buffer(stream)).equals(body), trailers: await trailers };
}

/** Sends raw bytes, and returns the frames that arrive until a stream or the connection ends. */
async function exchange(parts: readonly Buffer[]): Promise<readonly Frame[]> {
  const socket = connect(await listen(), '127.0.0.1');
  const frames: Frame[] = [];
  const splitter = new FrameSplitter(Buffer.alloc(0), (frame) => {
    frames.push(frame);
    if (frame.type === FrameType.Headers && (frame.flags & Flag.EndStream) !== 0) socket.destroy();
  });
  socket.on('data', (data: Buffer) => splitter.add(data));
  socket.write(Buffer.concat(parts));
  await once(socket, 'close');
  return frames;
}

describe('HTTP/2 server', () => {
  it('transfers bodies that exceed the windows on concurrent streams', async () => {
    const session = dial(await listen(), { settings: { initialWindowSize: 20_000 } });
    const bodies = ['ab', 'cde', 'f'].map((fill) => Buffer.alloc(1_500_000, fill));
    const replies = await Promise.all(bodies.map((body) => echo(session, body)));
    expect(replies.map(({ isSameBody }) => isSameBody)).toEqual([true, true, true]);
  });

  it('resumes a stream when a setting opens its window', async () => {
    const session = dial(await listen(), { settings: { initialWindowSize: 0 } });
    const stream = session.request({ ':method': 'POST' });
    stream.end('abc');
    await once(stream, 'response');
    session.settings({ initialWindowSize: 10 });
    expect(String(await buffer(stream))).toBe('abc');
  });

  it('resets a malformed request, and serves the next one', async () => {
    const malformed = encodeFrame(FrameType.Headers, Flag.EndHeaders, 1, encodeHeaders({ A: 'b' }));
    const next = encodeFrame(FrameType.Headers, Flag.EndHeaders | Flag.EndStream, 3);
    const frames = await exchange([PREFACE, SETTINGS, malformed, dataFrame('x'), next]);
    expect(frames.filter(({ streamId }) => streamId === 1)).toEqual([
      { type: FrameType.Reset, flags: 0, streamId: 1, payload: uint32(ErrorCode.Protocol) },
    ]);
    expect(frames.at(-1)).toMatchObject({ type: FrameType.Headers, streamId: 3 });
  });

  it('transfers long headers with every printable character', async () => {
    const session = dial(await listen(), { settings: { headerTableSize: 0 } });
    // The padding makes Huffman coding worthwhile for the client.
    const header = Array.from({ length: 94 }, (_, i) =>
      String.fromCharCode(33 + i).padEnd(400, 'e'),
    ).join('');
    expect((await echo(session, Buffer.alloc(0), header)).trailers).toMatchObject({ echo: header });
  });

  it("keeps its header table in step with the client's", async () => {
    const session = dial(await listen());
    for (let i = 0; i < 100; i++) {
      const header = String((i * i) % 37).repeat(150);
      const { trailers } = await echo(session, Buffer.alloc(0), header);
      expect(trailers).toMatchObject({ echo: header });
    }
  });

  it('aborts a stream that the client resets, and keeps serving', async () => {
    const events = new EventTarget();
    const aborted = once(events, 'abort');
    const session = dial(await listen(() => void events.dispatchEvent(new Event('abort'))));
    const stream = session.request({ ':method': 'POST' });
    await once(stream, 'response');
    stream.resume().destroy(new Error('canceled'));
    await once(stream, 'error');
    await aborted;
    expect((await echo(session, Buffer.from('a'))).isSameBody).toBe(true);
  });

  it('accepts padding, priorities, unknown frames and a URL as the authority', async () => {
    const block = encodeHeaders({ ':authority': 'http://127.0.0.1:2379', echo: 'a' });
    const padded = Buffer.from([2, 0, 0, 0, 0, 9, ...block.subarray(0, 5), 0, 0]);
    const frames = await exchange([
      PREFACE,
      SETTINGS,
      encodeFrame(99, 0, 0),
      encodeFrame(FrameType.Headers, Flag.Padded | Flag.Priority, 1, padded),
      encodeFrame(FrameType.Continuation, Flag.EndHeaders, 1, block.subarray(5)),
      encodeFrame(FrameType.Data, Flag.Padded | Flag.EndStream, 1, Buffer.from([1, 7, 0])),
    ]);
    expect(frames.slice(-2).map(({ payload }) => payload)).toEqual([
      Buffer.from([7]),
      encodeHeaders({ echo: 'a' }),
    ]);
  });

  it('does not pass empty frames to the listener', async () => {
    const body = [dataFrame(''), dataFrame('a'), dataFrame('', Flag.EndStream)];
    const frames = await exchange([PREFACE, SETTINGS, OPEN_STREAM, ...body]);
    expect(frames.at(-1)?.payload).toEqual(encodeHeaders({ echo: '' }));
  });

  it('holds data and trailers while a setting keeps the window negative', async () => {
    const frames = await exchange([
      PREFACE,
      initialWindow(3),
      OPEN_STREAM,
      dataFrame('abcdef', Flag.EndStream),
      initialWindow(1),
      windowUpdate(1, 2),
      windowUpdate(1, 1),
      windowUpdate(1, 9),
    ]);
    const [, ...response] = frames.filter(({ streamId }) => streamId === 1);
    const trailers = String(encodeHeaders({ echo: '' }));
    expect(response.map(({ payload }) => String(payload))).toEqual(['abc', 'd', 'ef', trailers]);
  });

  it.each([
    ['a window update of 0', windowUpdate(0, 0), ErrorCode.Protocol],
    ["an overflow of the connection's window", windowUpdate(0, INT31_MAX), ErrorCode.FlowControl],
    [
      "an overflow of a stream's window",
      Buffer.concat([OPEN_STREAM, windowUpdate(1, INT31_MAX)]),
      ErrorCode.FlowControl,
    ],
    [
      'a setting that overflows a window',
      Buffer.concat([OPEN_STREAM, windowUpdate(1, 1), initialWindow(INT31_MAX)]),
      ErrorCode.FlowControl,
    ],
    ['settings on a stream', encodeFrame(FrameType.Settings, 0, 1), ErrorCode.Protocol],
    ['a ping on a stream', encodeFrame(FrameType.Ping, 0, 1, Buffer.alloc(8)), ErrorCode.Protocol],
    [
      'thousands of empty continuations',
      Buffer.concat([
        encodeFrame(FrameType.Headers, 0, 1),
        ...Array.from({ length: 4096 }, () => encodeFrame(FrameType.Continuation, 0, 1)),
      ]),
      ErrorCode.Protocol,
    ],
    ['data on an idle stream', encodeFrame(FrameType.Data, 0, 1), ErrorCode.Protocol],
    ['an even stream ID', encodeFrame(FrameType.Headers, Flag.EndHeaders, 2), ErrorCode.Protocol],
    ['missing padding', encodeFrame(FrameType.Headers, Flag.Padded, 1), ErrorCode.Protocol],
    ['a stray continuation', encodeFrame(FrameType.Continuation, 0, 1), ErrorCode.Protocol],
    ['a long frame', encodeFrame(99, 0, 0, Buffer.alloc(16_385)), ErrorCode.FrameSize],
    ['a short ping', encodeFrame(FrameType.Ping, 0, 0), ErrorCode.FrameSize],
    ['a short window update', encodeFrame(FrameType.WindowUpdate, 0, 0), ErrorCode.FrameSize],
    ['a short setting', encodeFrame(FrameType.Settings, 0, 0, uint32(0)), ErrorCode.FrameSize],
    [
      'malformed headers',
      encodeFrame(FrameType.Headers, Flag.EndHeaders, 1, Buffer.from([0x80])),
      ErrorCode.Compression,
    ],
  ])('closes the connection after %s', async (_name, frame, code) => {
    const last = (await exchange([PREFACE, SETTINGS, frame])).at(-1);
    expect([last?.type, last?.payload.readUInt32BE(4)]).toEqual([FrameType.GoAway, code]);
  });

  it('splits frames regardless of chunk boundaries', () => {
    const payloads = ['one', '', 'three'];
    const frames = payloads.map((text) => encodeFrame(FrameType.Data, 0, 1, Buffer.from(text)));
    const bytes = Buffer.concat([PREFACE, ...frames]);
    for (let size = 1; size <= bytes.length; size++) {
      const read: string[] = [];
      const splitter = new FrameSplitter(PREFACE, ({ payload }) => read.push(String(payload)));
      for (let at = 0; at < bytes.length; at += size) splitter.add(bytes.subarray(at, at + size));
      expect(read, `chunks of ${size}`).toEqual(payloads);
    }
  });
});
