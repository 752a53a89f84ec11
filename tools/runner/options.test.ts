import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { SLOW_TESTS } from '../testing/slow-tests.ts';
import { parseOptions } from './options.mjs';
import { MAIN_BROWSER_TESTS, STAGES } from './stages.mjs';

const names = (...args: string[]) => parseOptions(args).stages.map(({ name }) => name);

describe('test tiers', () => {
  it('--quick runs lint, types and the fast unit tests', () => {
    expect(names('--quick')).toEqual(['lint', 'types and layers', 'fast unit']);
  });

  it('the default needs no program but Chromium', () => {
    expect(names()).toEqual(
      expect.arrayContaining([
        'lint',
        'types and layers',
        'unit',
        'conformance list',
        'build',
        'main browser',
      ]),
    );
    expect(parseOptions([]).stages.flatMap(({ needs = [] }) => needs)).toEqual(['chromium']);
  });

  it('--all omits only the stages that are subsets of others', () => {
    expect(STAGES.map(({ name }) => name).filter((name) => !names('--all').includes(name))).toEqual(
      ['fast unit', 'main browser'],
    );
  });

  it('--all installs other programs, and --only does not', () => {
    const commands = [
      [],
      ['--quick'],
      ['--only', 'sockets'],
      ['--all'],
      ['--all', '--only', 'sockets'],
    ];
    expect(commands.map((args) => parseOptions(args).installsExtras)).toEqual([
      false,
      false,
      false,
      true,
      true,
    ]);
  });

  it('only --all runs every seed', () => {
    const commands = [[], ['--quick'], ['--all'], ['--all', '--only', 'unit']];
    expect(commands.map((args) => parseOptions(args).sampling)).toEqual(['1', '1', '0', '0']);
  });

  it('--ci differs from --all only in its sampling, which --all turns off', () => {
    expect(parseOptions(['--ci'])).toEqual({ ...parseOptions(['--all']), sampling: 'ci' });
    expect(parseOptions(['--ci', '--all'])).toEqual(parseOptions(['--all']));
  });

  it('reference only test files that exist', () => {
    expect([...MAIN_BROWSER_TESTS, ...SLOW_TESTS].filter((path) => !existsSync(path))).toEqual([]);
  });
});

describe('command line', () => {
  it('--only selects stages of any tier, in their usual order', () => {
    expect(names('--only', 'browser,types and layers, lint')).toEqual([
      'lint',
      'types and layers',
      'browser',
    ]);
    expect(names('--only=engines', '--only=build')).toEqual(['build', 'engines']);
  });

  it.each([
    [['--only', 'lint,units'], 'Unknown stage "units". The stages are: build, '],
    [['--only', ''], 'Unknown stage ""'],
    [['--only'], 'argument missing'],
    [['--al'], "Unknown option '--al'"],
    [['--quick', '--all'], '--quick cannot be combined with --all.'],
  ])('rejects %j', (args, message) => {
    expect(() => parseOptions(args)).toThrow(message);
  });
});
