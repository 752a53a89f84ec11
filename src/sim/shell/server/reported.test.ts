/** Compares the terminal with results of etcd 3.5.16 for cases from public bug reports. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const FOLDER = new URL('../../../../testdata/etcd/reported/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, FOLDER), 'utf8');
const SCENARIOS = readdirSync(FOLDER).filter((name) => name.endsWith('.play'));

it.each(SCENARIOS)('passes %s, but not at compatibility level 2', (name) => {
  const text = read(name);
  expect(runScenarioLines(text).failure).toBeUndefined();
  const earlier = text.replace('play new', 'play new --compatibility-level 2');
  expect(runScenarioLines(earlier).failure).toMatch(/^\d+: expect /);
});

it.each(['log-outputs-as-a-string.yml', 'retention-as-a-bare-number.yml'])(
  'does not start a member with %s',
  (name) => {
    const lab = new ShellFixture();
    const { code, stderr } = lab.line(
      'cat > c.yml; timeout 1 etcd --config-file c.yml',
      read(name),
    );
    expect(stderr).toContain('cannot unmarshal');
    expect(code).toBe(1);
  },
);

it('rejects the same types of values in a configuration file as etcd', () => {
  const lab = new ShellFixture();
  const measured = read('../config-types.txt')
    .split('\n')
    .filter((row) => /^[a-z]/.test(row));
  const rows = measured.map((row) => {
    const [line = ''] = row.split(' | ');
    const zero = line.startsWith('election-timeout') ? 'heartbeat-interval' : 'election-timeout';
    const { stderr } = lab.line('cat > c.yml; etcd --config-file c.yml', `${line}\n${zero}: 0\n`);
    const found = /unmarshal (.*) into Go struct field (\S+) of type ([^"]+)/.exec(stderr);
    return [line, ...(found?.slice(1) ?? ['accepted'])].join(' | ');
  });
  expect(rows).toEqual(measured);
});

const KEYS = 'etcdctl get door/ --prefix --keys-only';
const TRAP = `sh -c 'trap "exit 4" INT TERM; sleep 4'`;

it.each([
  ['3.5', 'sleep 4', 255, 'Error: signal: interrupt\n'],
  ['3.4.23', 'sleep 4', 1, 'Error: signal: interrupt\n'],
  ['3.5', "sh -c 'sleep 4; exit 3'", 255, 'Error: signal: interrupt\n'],
  ['3.5', TRAP, 4, 'Error: exit status 4\n'],
] as const)('unlocks after Ctrl-C in %s while %s runs', (profile, command, code, stderr) => {
  const lab = new ShellFixture({ profile });
  const { run, printed } = lab.begin(`etcdctl lock door -- ${command}`, '');
  lab.pass(1000);
  lab.session.signal(run, 'INT');
  lab.finish(run);
  expect(printed()).toMatchObject({ code, stderr });
  expect(lab.line(`echo $?; ${KEYS}`).stdout).toBe(`${code}\n`);
});

it('releases nested locks after Ctrl-C', () => {
  const lab = new ShellFixture();
  lab.lineWithin(`etcdctl lock door/a -- sh -c 'etcdctl lock door/b sleep 4'`, 1000);
  expect(lab.line(KEYS).stdout).toBe('');
});

it.each([
  ['kill -INT $!', 'sleep 4', 0, ''],
  ['kill $!', "sh -c 'sleep 4; exit 3'", 3, 'Error: exit status 3\n'],
  ['kill $!', TRAP, 0, ''],
  ['kill -INT %1', 'sleep 4', 255, 'Error: signal: interrupt\n'],
  ['kill %1', 'sleep 4', 255, 'Error: signal: terminated\n'],
  ['kill %1', TRAP, 4, 'Error: exit status 4\n'],
])('unlocks after %s while %s runs', (kill, command, code, stderr) => {
  const line = `etcdctl lock door -- ${command} & sleep 1; ${kill}; wait $!; echo $?; ${KEYS}`;
  expect(new ShellFixture().line(line)).toMatchObject({ stdout: `${code}\n`, stderr });
});

it('ends the command of a lock when timeout expires', () => {
  expect(new ShellFixture().line(`timeout 1 etcdctl lock door sleep 4; ${KEYS}`)).toMatchObject({
    stdout: '',
    stderr: 'Error: signal: terminated\n',
  });
});

it('grants 60 seconds to a lock with a negative TTL', () => {
  const line = "etcdctl lock --ttl -1 door -- sh -c 'etcdctl lease timetolive ${ETCD_LOCK_KEY#*/}'";
  expect(new ShellFixture().line(line).stdout).toContain('TTL(60s)');
});

it('replays a signal to etcdctl alone from a saved scenario', () => {
  const { sim, hash } = runScenarioLines(read('interrupt-a-lock-that-runs-a-command.play'));
  const saved = formatRunAsScenario(sim);
  expect(saved).toMatch(/play signal \S+ INT --alone/);
  expect(runScenarioLines(saved).hash).toBe(hash);
});
