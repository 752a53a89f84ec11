/** The subcommands and flags of `etcdctl check`. */

import { datascale, datascaleRun } from '#terminal/etcdctl/commands/check-datascale.ts';
import { perf, perfRun } from '#terminal/etcdctl/commands/check.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';

const flags = (prefix: string): readonly FlagSpec[] => [
  {
    name: 'auto-compact',
    type: 'bool',
    defaultValue: 'false',
    usage: 'compact the store afterwards',
  },
  {
    name: 'auto-defrag',
    type: 'bool',
    defaultValue: 'false',
    usage: 'defragment the members afterwards',
  },
  {
    name: 'load',
    type: 'string',
    defaultValue: 's',
    usage: 's (small), m (medium), l (large) or xl (xLarge)',
  },
  { name: 'prefix', type: 'string', defaultValue: prefix, usage: 'prefix for the test keys' },
];

export const checkCommand: Command = {
  name: 'check',
  use: '<subcommand>',
  short: 'Benchmarks the cluster',
  flags: [],
  children: [
    {
      name: 'datascale',
      use: '[options]',
      short: 'Measures the memory used by keys',
      flags: flags('/etcdctl-check-datascale/'),
      run: datascale,
      phases: { 'check datascale run': datascaleRun },
    },
    {
      name: 'perf',
      use: '[options]',
      short: 'Measures write performance for one minute',
      flags: flags('/etcdctl-check-perf/'),
      run: perf,
      phases: { 'check perf run': perfRun },
    },
  ],
};
