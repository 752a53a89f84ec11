import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { SHARED_SETTINGS } from '#etcd/api/settings/values.ts';
import { settingsOf } from '#etcd/server/contract/settings.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { decodeRunSpec, encodeRunSpec, newRunSpec } from '#sim/commands/spec.ts';
import { formatPlayNew } from '#sim/run/format-play-new.ts';
import { memberConfigs, optionsFromInput } from '#sim/run/options.ts';
import { loadScenario } from '#sim/scenario/load.ts';
import { anySettings } from '#sim/testing/any-sim-command.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { NEW_SETTINGS } from '#terminal/play/play-settings.ts';
import { playWords } from '#terminal/shell/play-words.ts';

it('carries the settings of play new to members, links and scripts', async () => {
  await fc.assert(
    fc.property(anySettings(NEW_SETTINGS, 0), anySettings(SHARED_SETTINGS), (given, settings) => {
      const { seed, options } = optionsFromInput({ ...given, settings, clientPort: 12_379 });
      fc.pre(options.electionMicros >= 5 * options.heartbeatMicros);
      for (const config of memberConfigs(seed, options))
        expect({ ...config, ...settingsOf(config) }).toMatchObject({ ...given, ...settings });

      // JSON also compares the order of the fields, which is part of the trace.
      const spec = newRunSpec(seed, options);
      expect(JSON.stringify(decodeRunSpec(encodeRunSpec(spec)))).toBe(
        JSON.stringify({ type: 'ok', spec }),
      );

      const line = formatPlayNew(seed, options);
      const words = playWords(line) ?? [];
      const read = 'type' in words ? words : parsePlay(words);
      if (read.type === 'error' || read.command.type !== 'new')
        throw new Error(`cannot parse ${line}`);
      expect(JSON.stringify(optionsFromInput(read.command.options))).toBe(
        JSON.stringify({ seed, options }),
      );
    }),
  );
});

it.each([
  [100_000, false],
  [200_000, true],
])('loads a scenario with --max-txn-ops %i, and warns if it cannot be stored', (limit, warns) => {
  const loaded = loadScenario('a.play', `play new --max-txn-ops ${limit}\n`, PROGRAMS);
  if (loaded.type === 'error') throw new Error(loaded.message);
  expect(loaded.printed.includes('Warning: this run cannot be reopened')).toBe(warns);
  expect(decodeRunSpec(encodeRunSpec(loaded.spec)).type === 'error').toBe(warns);
});

const parseNew = (flag: string) =>
  parsePlay(['new', '--', flag].map((text) => ({ type: 'word', text, column: 1, quoted: false })));

it.each([
  ['--data-dir=a', "etcd's cluster-wide flags"],
  ['--data-dir=a', 'run play new --empty, and start each member with the etcd command'],
  ['--auto-compaction-retention=1h', 'Use --auto-compaction=1h to keep'],
  ['--auto-compaction-mode=revision', '--auto-compaction=1000 to keep'],
  ['--metrics=extensive', 'Use --extensive-metrics=true for --metrics=extensive'],
  ['--auth-token-ttl', 'Use --auth-token-ttl=VALUE'],
  ['--auth-token=jwt', '--auth-token: not of the form'],
  ['--auth-token-ttl=0', '--auth-token-ttl: the value must be at least 1'],
  ['--heartbeat-interval=1s', 'at least 5 times'],
])('rejects play new -- %s', (flag, message) => {
  expect(parseNew(flag)).toMatchObject({ message: expect.stringContaining(message) });
});

it.each([
  ['--auto-compaction=1h', { autoCompaction: { retentionMicros: 3_600_000_000 } }],
  ['--auto-compaction=1000', { autoCompaction: { retentionRevisions: 1000 } }],
  ['--extensive-metrics=true', { extensiveMetrics: true }],
])('accepts the suggested play new -- %s', (flag, settings) => {
  expect(parseNew(flag)).toMatchObject({ command: { options: { settings } } });
});
