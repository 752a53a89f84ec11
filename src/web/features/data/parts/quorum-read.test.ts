import { expect, it } from 'vitest';
import { parseQuorumRead } from '#web/features/data/parts/quorum-read.ts';

it('keeps every digit of a lease ID', () => {
  const output =
    '{"header":{"revision":3},"kvs":[{"key":"YQ==","lease":7587869165435862017},{"key":"Yg=="}]}';
  expect(parseQuorumRead(output)?.keys.map(({ lease }) => lease)).toEqual([
    7587869165435862017n.toString(16),
    '',
  ]);
});
