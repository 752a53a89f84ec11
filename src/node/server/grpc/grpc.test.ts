import { describe, expect, it } from 'vitest';

import { rewriteAuthority, withShortAuthority } from '#node/server/grpc/authority.ts';
import { encodeStatusMessage } from '#node/server/grpc/calls.ts';
import { FrameFilter, FrameType } from '#node/server/grpc/frame-filter.ts';
import { FrameReader, frameMessage } from '#node/server/grpc/frames.ts';
import { timeoutMillis } from '#node/server/grpc/headers.ts';

describe('authority rewriting', () => {
  const literal = (text: string): Buffer =>
    Buffer.concat([Buffer.from([0x41, text.length]), Buffer.from(text)]);
  const frame = (type: number, flags: number, payload: Buffer): Buffer => {
    const head = Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, 1]);
    return Buffer.concat([head, payload]);
  };

  it('replaces the authority and preserves the surrounding headers', () => {
    const before = Buffer.from([0x3f, 0x01, 0x83, 0x86, 0x44, 2, 0x2f, 0x61, 0, 1, 0x62, 1, 0x63]);
    const after = Buffer.from([0x7f, 0x02, 1, 0x64]);
    const block = Buffer.concat([before, literal('http://127.0.0.1:2379'), after]);
    expect(withShortAuthority(block)).toEqual(Buffer.concat([before, literal('x'), after]));
    expect(withShortAuthority(before)).toEqual(before);
    expect(withShortAuthority(block.subarray(0, 20))).toEqual(block.subarray(0, 20));
  });

  it('rewrites the authority regardless of chunk boundaries', () => {
    const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    const data = frame(0, 0, Buffer.from('data'));
    const headers = (authority: string): Buffer =>
      Buffer.concat([
        frame(1, 4, literal(authority)),
        frame(
          1,
          0x2c,
          Buffer.concat([Buffer.from([2, 0, 0, 0, 0, 9]), literal(authority), Buffer.alloc(2)]),
        ),
      ]);
    const given = Buffer.concat([
      preface,
      frame(4, 0, Buffer.alloc(0)),
      headers('http://a'),
      data,
      frame(3, 0, Buffer.alloc(4)),
      headers('b:1'),
    ]);
    const wanted = Buffer.concat([
      preface,
      frame(4, 0, Buffer.alloc(0)),
      headers('x'),
      data,
      headers('x'),
    ]);
    for (let size = 1; size <= given.length; size++) {
      const filter = new FrameFilter(
        { [FrameType.Headers]: rewriteAuthority, [FrameType.Reset]: () => undefined },
        preface.length,
      );
      const passed: Buffer[] = [];
      for (let at = 0; at < given.length; at += size)
        passed.push(filter.pass(given.subarray(at, at + size)));
      expect(Buffer.concat(passed), `pieces of ${size}`).toEqual(wanted);
    }
  });
});

describe('gRPC', () => {
  it('reads messages regardless of chunk boundaries', () => {
    const bytes = Buffer.concat([
      frameMessage(Buffer.from('one')),
      frameMessage(Buffer.alloc(0)),
      frameMessage(Buffer.from('three')),
    ]);
    for (let size = 1; size <= bytes.length; size++) {
      const frames = new FrameReader(5);
      const read: string[] = [];
      for (let at = 0; at < bytes.length; at += size)
        for (const frame of frames.add(bytes.subarray(at, at + size)))
          read.push(frame.type === 'message' ? frame.body.toString() : frame.type);
      expect(read, `pieces of ${size}`).toEqual(['one', '', 'three']);
      expect(frames.hasPartialMessage).toBe(false);
    }
  });

  it('reports compressed and oversized messages', () => {
    expect(new FrameReader(9).add(Buffer.from([1, 0, 0, 0, 1, 0]))).toEqual([
      { type: 'message', body: Buffer.from([0]), flag: 1 },
    ]);
    expect(new FrameReader(9).add(Buffer.from([0, 0, 0, 0, 10]))).toEqual([
      { type: 'too-long', bytes: 10 },
    ]);
  });

  it.each([
    ['5S', 5000],
    ['1H', 3_600_000],
    ['250m', 250],
    ['4999970u', 4999.97],
    ['5', undefined],
    ['999999999S', undefined],
  ])('parses the timeout %s', (text, millis) => {
    expect(timeoutMillis(text)).toBe(millis);
  });

  it('encodes a status message as printable ASCII', () => {
    expect(encodeStatusMessage('100% of "é"\n')).toBe('100%25 of "%C3%A9"%0A');
  });
});
