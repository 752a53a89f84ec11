import { expect, it } from 'vitest';
import { PAPER_CLUSTER } from '#protocol/controller.ts';
import { presetChangesOf } from '#runtime/frame/preset-changes.ts';
import { defaultRunOptions, optionsFromInput } from '#sim/run/options.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';

it.each<[RunOptionsInput, string[]]>([
  [{}, []],
  [{ nodes: 4, seed: 9, profile: '3.4' }, []],
  [PAPER_CLUSTER, []],
  [{ preVote: true }, []],
  [{ preVote: false }, ['prevote=false']],
  [{ profile: '3.4', preVote: true }, ['prevote=true']],
  [{ ...PAPER_CLUSTER, checkQuorum: true }, ['check-quorum=true']],
  [{ preset: 'paper' }, ['reject-stale-terms=false', 'paper-elections=false']],
  [{ storage: 'async', snapshotCount: 5 }, ['snapshot-count=5', 'storage=async']],
  [{ latency: { minMicros: 20_000, maxMicros: 80_000 } }, ['latency=20ms..80ms']],
  [{ settings: { strictReconfigCheck: false } }, ['strict-reconfig-check=false']],
])('compares %j with its preset', (input, expected) => {
  const { settings } = presetChangesOf(optionsFromInput(input).options);
  expect(settings.map(({ flag, value }) => `${flag}=${value}`)).toEqual(expected);
});

it('finds no changes in a default run of an earlier release', () => {
  expect(presetChangesOf(defaultRunOptions()).settings).toEqual([]);
});
