import { expect, it } from 'vitest';
import { commandsOfAction, distinctCommands } from '#web/features/course/action-command.ts';

it.each([
  [['etcdctl put a 1', 'play run 1s'], ['etcdctl put a 1']],
  [['&anna_1 at etcd-2: etcdctl get a'], ['etcdctl get a']],
  [['at etcd-2: etcdctl txn', '< put a 1'], ['etcdctl txn']],
  [['play kill etcd-1', 'etcdctl put a 1'], ['etcdctl put a 1']],
  [
    ['&k_4 etcdctl get a', 'wait k_4', '&k_5 etcdctl watch a'],
    ['etcdctl get a', 'etcdctl watch a'],
  ],
  [['wait anna'], []],
  [['play start etcd-3 --force-new-cluster'], ['etcd --name etcd-3 … --force-new-cluster']],
])('the commands of %j are %j', (lines, shown) => expect(commandsOfAction(lines)).toEqual(shown));

it.each([
  [
    [
      ['at etcd-1: etcdctl get a --consistency=s'],
      ['at etcd-2: etcdctl get a'],
      ['at etcd-3: etcdctl get a'],
    ],
    [['etcdctl get a --consistency=s'], [], []],
  ],
  [
    [
      ['etcdctl txn', '< put a 1'],
      ['etcdctl txn', '< put a 2'],
    ],
    [[], []],
  ],
])('hides commands that do not tell the actions %j apart', (actions, shown) => {
  expect(distinctCommands(actions.map((lines) => ({ lines })))).toEqual(shown);
});
