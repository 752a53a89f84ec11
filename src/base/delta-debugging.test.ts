import { expect, it } from 'vitest';

import { minimize, stretchesToRemove } from '#base/delta-debugging.ts';

it('tries halves first, from the end', () => {
  const stretches = [...stretchesToRemove(() => 3)].map(({ start, end }) => `${start}-${end}`);
  expect(stretches).toEqual(['1-3', '0-1', '2-3', '1-2', '0-1']);
  expect([...stretchesToRemove(() => 0)]).toEqual([]);
});

it('removes an item that was needed only by another removable item', () => {
  const fails = (rest: readonly string[]) =>
    rest.includes('bug') && (!rest.includes('open') || rest.includes('close'));
  const items = ['open', 'other', 'bug', 'close'];
  expect(minimize(items, (rest) => (fails(rest) ? rest : undefined))).toEqual(['bug']);
});
