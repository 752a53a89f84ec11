import { expect, test } from 'vitest';

import { ShardedMap } from '#etcd/mvcc/keys/sharded-map.ts';

test('keeps its entries when it grows large enough to be divided', () => {
  const map = new ShardedMap<number>();
  const numbers = Array.from({ length: 3000 }, (_, i) => i);
  for (const i of numbers) map.set(`key/${i}`, i);
  map.delete('key/0');
  expect(map.size).toBe(2999);
  expect(numbers.map((i) => map.get(`key/${i}`))).toEqual([undefined, ...numbers.slice(1)]);
});
