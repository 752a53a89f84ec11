import { expect, it } from 'vitest';
import { commandOfAction } from '#web/features/course/action-command.ts';

it.each([
  [['etcdctl put a 1', 'play run 1s'], 'etcdctl put a 1'],
  [['&anna_1 at etcd-2: etcdctl get a'], 'etcdctl get a'],
  [['at etcd-2: etcdctl txn', '< put a 1'], 'etcdctl txn'],
  [['play kill etcd-1', 'etcdctl put a 1'], undefined],
  [['wait anna'], undefined],
])('the command of %j is %s', (lines, command) => expect(commandOfAction(lines)).toBe(command));
