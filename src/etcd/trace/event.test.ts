import { expect, test } from 'vitest';
import { NO_EVENT, simTime } from '#base/brand.ts';
import { toHex } from '#base/bytes.ts';
import { TraceBuffer } from '#etcd/trace/buffer.ts';
import { decodeTrace, TraceWriter } from '#etcd/trace/event.ts';

test('blocks returned by take() are unaffected by later writes', () => {
  const writer = new TraceWriter(1, 1);
  const reasons = Array.from({ length: 200 }, (_, i) =>
    `${i}`.padEnd(i % 50 === 7 ? 20_000 : i, 'x'),
  );
  const blocks = reasons.map((reason) => {
    writer.emit('member-crashed', simTime(0), NO_EVENT, { member: 1, reason });
    return writer.take();
  });
  expect(writer.take()).toHaveLength(0);
  expect(blocks.map(decodeTrace)).toMatchObject(reasons.map((reason) => [{ reason }]));
});

test('actors that take turns in one buffer write the same bytes as with their own', () => {
  const blocksWith = (buffer?: TraceBuffer) => {
    const writers = [1, 2, 3].map((actor) => new TraceWriter(actor, 1, buffer));
    return Array.from({ length: 300 }, (_, i) => {
      const reason = `${i}`.padEnd(i % 100 === 7 ? 70_000 : i, 'x');
      writers[((i * i) % 7) % 3]?.emit('member-crashed', simTime(i), NO_EVENT, {
        member: 1,
        reason,
      });
      return i % 10 === 9 ? writers.map((writer) => writer.take()) : [];
    })
      .flat()
      .map(toHex);
  };
  expect(blocksWith(new TraceBuffer())).toEqual(blocksWith());
});

test.each([
  { from: 1, to: 2, sent: 3 },
  { from: 1, sent: 3, to: 2 },
  { sent: 3, to: 2, from: 1 },
  { from: 1, other: 9, to: 2, sent: 3 },
  { from: 1, to: 2, sent: 3, other: 9 },
])("writes %j in the schema's order", (fields) => {
  const writer = new TraceWriter(0, 1);
  writer.emit('message-delivered', simTime(0), NO_EVENT, fields);
  expect([...writer.take()]).toEqual([7, 1, 0, 0, 30, 1, 2, 3]);
});
