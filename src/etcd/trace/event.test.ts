import { expect, test } from 'vitest';
import { NO_EVENT, simTime } from '#base/brand.ts';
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
