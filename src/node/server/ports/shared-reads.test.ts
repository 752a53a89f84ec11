import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, test } from 'vitest';

import { withSharedReads } from '#node/server/ports/shared-reads.ts';

async function moveConnection() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [accepted] = (await once(server, 'connection')) as [Socket];
  const chunks: Buffer[] = [];
  const socket = withSharedReads(accepted, (data) => chunks.push(data));
  return { client, accepted, socket, chunks, closed: once(server.close(), 'close') };
}

test('received chunks stay intact after later reads and a pause', async () => {
  const { client, socket, chunks, closed } = await moveConnection();
  const sent = randomBytes(300_000);
  socket.pause();
  client.end(sent);
  setImmediate(() => socket.resume());
  await once(socket, 'end');
  expect(Buffer.concat(chunks).equals(sent)).toBe(true);
  socket.destroy();
  await closed;
});

test.each(['accepted', 'socket'] as const)('destroying `%s` closes everything', async (name) => {
  const moved = await moveConnection();
  moved[name].destroy();
  await Promise.all([once(moved.client, 'close'), moved.closed]);
  expect([moved.accepted.destroyed, moved.socket.destroyed]).toEqual([true, true]);
});
