import { expect, it } from 'vitest';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

it('assigns an added member the next client port in a custom range', () => {
  const { printed, failure } = runScenarioLines(
    'play new --nodes 3 --seed 7 --client-port 12379',
    'play run 7s',
    'etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680',
    'play start etcd-4',
    'play run 3s',
    'etcdctl --endpoints=127.0.0.1:12679 member list',
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain('started, etcd-4, http://127.0.0.1:2680, http://127.0.0.1:12679');
});
