import { expect, it } from 'vitest';
import { RealClusterReader } from '#real/real-cluster.ts';

it.each(['localhost', 'LOCALHOST', '[::1]', '127.0.0.1'])('matches a dead member that advertises %s to its endpoint', async (host) => {
  const [alive, dead] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];
  const members = [1, 2].map((n) => ({ ID: String(n), name: `m${n}`, clientURLs: [`http://${host}:${n}`] }));
  const reader = new RealClusterReader([alive, dead], ({ url }) =>
    Promise.resolve(
      url === dead
        ? { type: 'trouble', kind: 'refused', detail: '' }
        : { type: 'ok', text: JSON.stringify({ header: { cluster_id: '9', member_id: '1' }, version: '3.5.16', members }) },
    ),
  );
  expect((await reader.look()).members.map(({ endpoints }) => endpoints)).toEqual([[alive], [dead]]);
});
