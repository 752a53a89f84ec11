/** start-cluster.test.ts covers `startCluster` and the control port. */

import { describe, expect, it } from 'vitest';

import { PROFILES, profileOf, releaseOf } from '#base/etcd-version.ts';
import { readArguments as readChaosArguments } from '#node/cli/chaos/arguments.ts';
import { readArguments } from '#node/cli/playground/arguments.ts';
import { encodeLink, FILE_FORMAT_VERSION, FILE_MARK } from '#runtime/share/export-run.ts';
import { decodeLink, parseSharedRun } from '#runtime/share/parse-run.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

function play(text: string) {
  const setup = { text, programs: PROGRAMS, print: () => undefined, output: () => undefined };
  const { failure, sim } = playScenarioSync(setup, createEtcdHost());
  return { failure, spec: sim.spec(), hash: sim.traceHash().hash };
}

const runFile = (profile: string): string =>
  JSON.stringify({
    [FILE_MARK]: FILE_FORMAT_VERSION,
    engine: ENGINE_VERSION,
    seed: 1,
    options: { profile },
    commands: [{ at: 1, command: { type: 'restart', nodes: ['etcd-1'], etcd: profile } }],
  });

const CHAOS_FLAGS = { seeds: '1', for: '1s', shrink: 'on' };

describe.each(
  PROFILES.flatMap((profile) => {
    const { api, version } = releaseOf(profile);
    return [api, version].map((name) => ({ profile, name }));
  }),
)('the version name $name', ({ profile, name }) => {
  it('works in the flags of headless and chaos runs', () => {
    for (const mode of [['--'], ['--chaos', '--']])
      expect(readArguments(['--headless', '--profile', name, ...mode, 'test'])).toMatchObject({
        cluster: { profile },
      });
    const values = { ...CHAOS_FLAGS, profile: name };
    expect(readChaosArguments({ values, positionals: [], trailing: [] })).toMatchObject({
      profile,
    });
  });

  it('gives the same run and trace in play commands', () => {
    const scenario = (version: string): string =>
      `play new --profile ${version}\nplay kill 1\nplay restart 1 --etcd ${version}\nplay run 10ms`;
    expect(play(scenario(name))).toEqual({ ...play(scenario(profile)), failure: undefined });
  });

  it('works in a run file', () => {
    expect(parseSharedRun(runFile(name))).toMatchObject({
      run: {
        spec: { options: defaultRunOptions(profile), commands: [{ command: { etcd: profile } }] },
      },
    });
  });

  it('works in a link', () => {
    const options = defaultRunOptions(profile);
    const link = encodeLink(newRunSpec(1, { ...options, profile: name } as RunOptions));
    expect(decodeLink(`#${link}`)).toMatchObject({ run: { spec: { options } } });
  });
});

it.each(['3', '3.3', '3.5.1', '3.50', 3.5, 'constructor'])('rejects the version %j', (name) => {
  expect(profileOf(name)).toBeUndefined();
});
