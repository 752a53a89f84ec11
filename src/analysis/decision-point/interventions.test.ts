import { expect, it } from 'vitest';

import { isIntervention } from '#analysis/decision-point/interventions.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

function commandOf(line: string): TimedCommand['command'] {
  const words = playWords(line);
  if (words === undefined || 'type' in words)
    return {
      type: 'start',
      process: 'p',
      client: 'c',
      argv: line.split(' '),
      env: {},
      stdin: undefined,
      columns: 0,
    };
  const parsed = parsePlay(words);
  if (parsed.type !== 'ok' || parsed.command.type !== 'world') throw new Error(line);
  return parsed.command.command;
}

it.each([
  'play kill leader',
  'play kill etcd-1 --power-loss',
  'play freeze etcd-2',
  'play isolate etcd-2',
  'play wipe etcd-2',
  'play timeout etcd-1',
  'play link etcd-1 > etcd-2 --cut',
  'play link etcd-1 > etcd-2 --loss 20%',
  'play disk etcd-1 --latency 200ms',
  'play disk etcd-1 --full',
  'play clock etcd-1 --rate 2',
  'etcdctl compact 3',
  'etcdctl --endpoints 127.0.0.1:2379 defrag',
  'etcdctl member remove 8211f1d0f64f3269',
  'etcdctl move-leader 8211f1d0f64f3269',
])('%s is an intervention', (line) => {
  expect(isIntervention(commandOf(line), defaultRunOptions())).toBe(true);
});

it.each([
  'play restart etcd-1',
  'play heal',
  'play thaw etcd-2',
  'play disk etcd-1 --latency 1ms',
  'play client shop --retry blind',
  'etcdctl put compact 1',
  'etcdctl get a',
  'etcdctl member list',
  'curl http://127.0.0.1:2379/version',
])('%s is not an intervention', (line) => {
  expect(isIntervention(commandOf(line), defaultRunOptions())).toBe(false);
});
