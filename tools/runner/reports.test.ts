import { describe, expect, it } from 'vitest';
import { KUBE_APISERVER } from '#node/server/testing/kube-apiserver.ts';
import { formatFailure, formatResult } from './output.mjs';
import { forbidSkips, playwrightReport, vitestReport } from './reports.mjs';
import { countResults } from './run-stage.mjs';

const NOTHING = { passed: 0, failures: [], skips: [], notices: [] };

describe('a Vitest report', () => {
  const passed = { state: 'passed', name: 'a is b', errors: [] };
  const failed = { state: 'failed', name: 'b is c', errors: ['expected b to be c'] };
  const skipped = { state: 'skipped', name: 'c is d', errors: [] };

  it('lists failed tests with their messages, and skipped tests with their reasons', () => {
    const modules = [
      {
        file: 'x.test.ts',
        errors: [],
        tests: [passed, failed, skipped, { ...skipped, note: 'no etcd' }],
      },
    ];
    expect(vitestReport({ modules, errors: [] })).toEqual({
      passed: 1,
      failures: [{ name: 'x.test.ts: b is c', message: 'expected b to be c' }],
      skips: ['no reason given', 'no etcd'],
      notices: [],
    });
  });

  it('counts a file that does not load, an unfinished test and an unhandled error as failures', () => {
    const modules = [
      { file: 'x.test.ts', errors: ['no such module'], tests: [] },
      { file: 'y.test.ts', errors: [], tests: [{ ...passed, state: 'pending' }] },
    ];
    expect(vitestReport({ modules, errors: ['rejected'] }).failures).toEqual([
      { name: 'x.test.ts', message: 'no such module' },
      { name: 'y.test.ts: a is b', message: 'It did not finish.' },
      { name: 'outside of any test', message: 'rejected' },
    ]);
  });
});

describe('a Playwright report', () => {
  const test = (status: string, ...messages: readonly string[]): object => ({
    status,
    results: [{ errors: messages.map((message) => ({ message })) }],
  });
  const spec = (title: string, ...tests: readonly object[]): object => ({
    title,
    file: 'x.test.ts',
    line: 7,
    tests,
  });

  it('finds failures in nested groups and outside of tests', () => {
    const skipped = {
      ...test('skipped'),
      annotations: [{ type: 'skip', description: 'no webkit' }],
    };
    const suites = [
      {
        specs: [spec('a', test('expected')), spec('c', skipped)],
        suites: [{ specs: [spec('b', test('unexpected', 'it is c'))] }],
      },
    ];
    expect(playwrightReport({ errors: [{ message: 'no server' }], suites })).toEqual({
      passed: 1,
      skips: ['no webkit'],
      notices: [],
      failures: [
        { name: 'x.test.ts:7: b', message: 'it is c' },
        { name: 'outside of any test', message: 'no server' },
      ],
    });
  });

  it('reports a notice once, and fails a test that passed only on a retry', () => {
    const noted = {
      ...test('expected'),
      annotations: [{ type: 'notice', description: 'loose pixels' }],
    };
    const suites = [
      { specs: [spec('a', noted), spec('b', noted), spec('c', test('flaky', 'once'))] },
    ];
    expect(playwrightReport({ errors: [], suites })).toMatchObject({
      passed: 2,
      notices: ['loose pixels'],
      failures: [{ message: 'once' }],
    });
  });
});

describe('a stage', () => {
  /** Any JSON file will do, because `read` ignores it. */
  const reporting = (count: object) => ({
    name: 'unit',
    report: { file: 'package.json', read: () => ({ ...NOTHING, ...count }) },
  });

  it('counts once if it has no tests, and reports the parts that it skipped', () => {
    expect(countResults({ name: 'list' }, undefined, 'ok\r\nskipped: no data\r\n')).toEqual({
      ...NOTHING,
      passed: 1,
      skips: ['no data'],
    });
    expect(countResults({ name: 'list' }, 'exit 1', 'oops')).toMatchObject({
      passed: 0,
      failures: [{}],
      unexplainedLog: 'oops',
    });
  });

  it('fails if its script failed although no test did', () => {
    expect(countResults(reporting({ passed: 3 }), 'exit 1', '').failures).toEqual([
      { name: 'unit', message: 'exit 1' },
    ]);
  });

  it('fails if it ran no tests or left no report', () => {
    const withoutReport = {
      name: 'unit',
      report: { file: 'no-such-report.json', read: vitestReport },
    };
    for (const stage of [reporting({}), withoutReport]) {
      expect(countResults(stage, undefined, '').failures).toEqual([
        { name: 'unit', message: 'It ran no tests.' },
      ]);
    }
  });
});

it('--strict fails for a missing program, but not for missing third-party data', () => {
  const thirdParty = '../shared/histories is missing';
  expect(forbidSkips({ ...NOTHING, skips: ['no etcd', thirdParty, 'no etcd'] })).toMatchObject({
    failures: [{ name: 'a required test was skipped', message: 'no etcd' }],
    skips: [thirdParty],
  });
});

it('--strict does not fail on a machine without conda-forge', () => {
  const skips = [KUBE_APISERVER.skipReason];
  expect(forbidSkips({ ...NOTHING, skips })).toMatchObject({ failures: [], skips });
});

describe('the output', () => {
  it('shortens a failure, and removes colors and stack frames of libraries', () => {
    const message = [
      '\u001B[31mit is c\u001B[39m',
      '',
      '  at /x/node_modules/y.js:1',
      ...Array.from({ length: 50 }, (_, i) => `line ${i}`),
    ];
    const lines = formatFailure({ name: 'b', message: message.join('\n') }).split('\n');
    expect(lines.slice(0, 3)).toEqual(['  ✗ b', '    it is c', '    line 0']);
    expect(lines).toHaveLength(18);
    expect(lines.at(-1)).toBe('    …');
  });

  it('says where to read about missing third-party data', () => {
    const skips = ['../shared/histories is missing'];
    const outcome = { passed: 1, failures: [], skips, notices: [], seconds: 1, logFile: '' };
    expect(formatResult('unit', outcome)).toContain('testdata/README.md');
  });

  it('groups skipped tests by reason, and shows notices', () => {
    const result = {
      ...NOTHING,
      passed: 5,
      skips: ['no etcd', 'no curl', 'no etcd'],
      notices: ['loose pixels'],
      seconds: 2,
      logFile: '',
    };
    expect(formatResult('unit', result).split('\n')).toEqual([
      'ok    unit                   5 passed    0 failed     2 s',
      '      2 skipped: no etcd',
      '      1 skipped: no curl',
      '      Note: loose pixels',
    ]);
  });
});
