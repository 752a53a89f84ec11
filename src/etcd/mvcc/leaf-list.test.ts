import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LeafList } from '#etcd/mvcc/leaf-list.ts';
import { newLeaf, NO_PAGES, splitLeaf, type Leaf } from '#etcd/mvcc/leaf.ts';
import { encodeDeferred } from '#base/deferred-bytes.ts';

test('compacting, committing and capturing visit only the leaves near a change', () => {
  const visited = new Set<Leaf>();
  const spy: ProxyHandler<Leaf> = {
    get: (leaf, field: keyof Leaf) => {
      visited.add(leaf);
      return leaf[field];
    },
  };
  const sizes = Array.from({ length: 10_000 }, () => 50);
  const list = new LeafList(
    sizes.map((_, i) => new Proxy(newLeaf(sizes, i, i + 1), spy)),
    sizes,
  );
  list.writeDirty(() => NO_PAGES);
  list.capture();
  expect(visited.size).toBe(10_000);
  visited.clear();

  list.append(50);
  expect(list.remove([0, 1, 2])).toHaveLength(3);
  expect(list.mergeSmall()).toHaveLength(1);
  list.splitLarge((_, position) => expect(position).toBe(9995));
  list.writeDirty(() => NO_PAGES);
  list.capture();
  expect(visited.size).toBeLessThan(300);
});

test('repacking group by group gives the leaves of one split, whatever was packed ahead', async () => {
  const size = fc.oneof(fc.integer({ min: 40, max: 400 }), fc.integer({ min: 40, max: 6000 }));
  const lists = fc.array(size, { minLength: 200, maxLength: 600, size: 'max' });
  await fc.assert(
    fc.property(lists, fc.nat(700), fc.boolean(), (sizes, ahead, removes) => {
      const list = new LeafList(
        sizes.map((_, i) => newLeaf(sizes, i, i + 1)),
        sizes,
      );
      list.packAhead(ahead);
      if (removes) list.remove([0]);
      const left = sizes.slice(Number(removes));
      expect(encodeDeferred(list.repacked().capture())).toEqual(
        encodeDeferred(new LeafList(splitLeaf(left), left).capture()),
      );
    }),
  );
});
