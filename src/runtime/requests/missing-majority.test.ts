import { expect, it } from 'vitest';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;
const cut = (...pairs: readonly string[]) =>
  pairs.map(([a, b]) => `play link etcd-${a} '<>' etcd-${b} --cut`).join('; ');
const ADD_LEARNER =
  'etcdctl member add etcd-3 --learner --peer-urls=http://127.0.0.1:2580 && play start etcd-3';
const TWO_THREE = 'play partition etcd-1,etcd-2 / etcd-3,etcd-4,etcd-5';

it.each([
  ['no-quorum', 3, 'play partition etcd-1 / etcd-2 / etcd-3'],
  ['no-quorum', 2, 'play isolate etcd-1'],
  ['no-quorum', 4, 'play partition etcd-1,etcd-2 / etcd-3,etcd-4'],
  ['no-quorum', 5, 'play partition etcd-1,etcd-2 / etcd-3,etcd-4 / etcd-5'],
  ['no-quorum', 3, 'play isolate etcd-1; play kill etcd-2'],
  ['no-quorum', 5, `${TWO_THREE}; play kill etcd-5`],
  ['no-quorum', 5, `${TWO_THREE}; play freeze etcd-5`],
  ['no-quorum', 2, `${ADD_LEARNER}; sleep 2; play isolate etcd-1`],
  ['no-quorum', 3, cut('12', '13', '23')],
  ['no-quorum', 2, `play link etcd-1 '>' etcd-2 --cut`],
  ['cut-off', 3, 'play isolate etcd-1'],
  ['cut-off', 4, 'play isolate etcd-1'],
  ['cut-off', 5, TWO_THREE],
  ['cut-off', 5, 'play partition etcd-1 / etcd-2 / etcd-3,etcd-4,etcd-5'],
  ['cut-off', 5, 'play isolate etcd-1; play kill etcd-2'],
  ['cut-off', 3, cut('12', '13')],
])('gives the reason %s for %i members after %s', async (type, nodes, fault) => {
  // The first put is sent while the old leader is still in office.
  for (const seconds of [0, 4]) {
    const lab = new LiveRunFixture(7, { nodes });
    await lab.untilLeader();
    await lab.pass(6 * SECOND);
    await lab.type(`${fault}; sleep ${seconds}; etcdctl --command-timeout=300ms put a 1`);
    await lab.until(() => lab.items.some(({ fact }) => fact.type === 'request-failed'));
    expect(lab.run.sim.core.slots.some(({ status }) => status?.learner)).toBe(
      fault.includes('learner'),
    );
    expect(lab.fact('request-failed').fact).toMatchObject({ reason: { type } });
  }
});
