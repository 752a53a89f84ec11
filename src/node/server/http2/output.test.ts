import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { elementAt } from '#base/assert.ts';
import {
  FRAME_HEAD_BYTES,
  FrameType,
  PAYLOAD_BYTES_MAX,
  encodeFrame,
  frameOf,
} from '#node/server/http2/frame.ts';
import { Output } from '#node/server/http2/output.ts';

async function connectTo(accept: (peer: Socket) => void): Promise<Socket> {
  const server = createServer(accept);
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('expected a TCP address');
  const socket = connect(address.port, '127.0.0.1').resume();
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

describe('HTTP/2 output', () => {
  it('stops reading while a silent connection holds too much, and then resumes', async () => {
    const socket = await connectTo((peer) => peer.on('error', () => undefined).resume());

    let isSilent = true;
    const output = new Output(socket, { isSilent: () => isSilent, onHold: () => undefined });
    const mebibyte = frameOf(FrameType.Data, 0, 1, Buffer.alloc(1024 * 1024 - FRAME_HEAD_BYTES));
    for (let i = 0; i < 64; i++) output.add(mebibyte);
    expect(socket.isPaused()).toBe(false);
    output.add(mebibyte);
    output.flush();
    expect([socket.isPaused(), socket.bytesWritten]).toEqual([true, 0]);

    isSilent = false;
    const resumed = once(socket, 'resume');
    output.flush();
    await resumed;
    expect(socket.bytesWritten).toBe(65 * 1024 * 1024);
  });

  it('sends full frames without copying them, in order with the others', async () => {
    const received: Promise<Buffer>[] = [];
    const socket = await connectTo((peer) => received.push(buffer(peer)));
    const write = vi.spyOn(socket, 'write');
    const output = new Output(socket, { isSilent: () => false, onHold: () => undefined });
    const full = PAYLOAD_BYTES_MAX;
    const payloads = [3, full, full, 0, 5, full].map((length, i) => Buffer.alloc(length, i));
    const written = vi.fn<() => void>();
    for (const payload of payloads) output.add(frameOf(FrameType.Data, 0, 1, payload), written);
    output.close();
    await once(socket, 'close');
    await expect.poll(() => received.length, { timeout: 30_000 }).toBe(1);

    const expected = payloads.map((payload) => encodeFrame(FrameType.Data, 0, 1, payload));
    expect(Buffer.compare(await elementAt(received, 0), Buffer.concat(expected))).toBe(0);
    expect(written).toHaveBeenCalledTimes(payloads.length);
    expect(write.mock.calls.some(([chunk]) => chunk === payloads[1])).toBe(true);
  });
});
