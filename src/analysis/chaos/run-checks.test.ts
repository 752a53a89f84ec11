import { expect, it } from 'vitest';

import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

it('a forced assertion failure is not reported as a violation', () => {
  const lines = [
    'play new --nodes 3 --seed 8',
    'play until "leader"',
    'play crash leader',
    'play run 3s',
    'play restart all',
    'play run 3s',
  ];
  const { violations, failure } = runCheckedScenario(
    { text: `${lines.join('\n')}\n`, broken: [], disruption: false, atEnd: 'nothing' },
    createEtcdHost(),
  );
  expect(failure).toBeUndefined();
  expect(violations).toEqual([]);
});
