import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const MEASURED = readFileSync(new URL('../../../testdata/etcd/locks.txt', import.meta.url), 'utf8')
  .split('\n')
  .map((line) => line.replaceAll(/ +/g, ' '));
const ROOT = 'etcdctl --user=root:pw';
const COMMANDS = {
  'lock-command': 'lock g0 echo entered',
  'lock-wait': 'lock g1',
  'elect-wait': 'elect g2 me',
  'elect-listen': 'elect -l g3',
  lock: 'lock own',
  elect: 'elect mine me',
};

const outage = (member: number, seconds: number): string =>
  `play kill ${member}; sleep ${seconds}; play restart ${member}; sleep 5`;
const FAULTS = {
  stop: outage(1, 13),
  'stop-late': `${outage(1, 13)}; sleep 20`,
  'stop-long': outage(1, 65),
  quorum: outage(2, 13),
  'quorum-long': outage(2, 65),
  denied: `${ROOT} user revoke-role guest root; ${outage(1, 0)}`,
  deleted: `${ROOT} user delete guest; ${outage(1, 0)}`,
  revoked: 'etcdctl lease list | tail -n +2 | xargs -n 1 etcdctl lease revoke; sleep 22',
};
const CASES = ['3.4.23', '3.5.16']
  .flatMap((release) =>
    Object.entries(FAULTS).map(([fault, line]) => {
      const measured = MEASURED.filter((row) => row.startsWith(`${release} ${fault} `));
      return { release, fault, line, measured };
    }),
  )
  .filter(({ measured }) => measured.length > 0);

it.each(CASES)('matches etcdctl $release after $fault', ({ release, fault, line, measured }) => {
  const lab = new ShellFixture({
    profile: release === '3.4.23' ? '3.4.23' : '3.5',
    nodes: fault.startsWith('quorum') ? 2 : 1,
    failover: true,
    clientRetries: true,
    compatibilityLevel: NEWEST_LEVEL,
  });
  const hasAuth = line.startsWith(ROOT);
  lab.line('for i in 0 1 2 3; do etcdctl put g$i/0 held; done');
  if (hasAuth) {
    lab.line('etcdctl user add root:pw; etcdctl user add guest:pw');
    lab.line('etcdctl user grant-role guest root; etcdctl auth enable');
  }
  const runs = Object.entries(COMMANDS).map(([name, command]) => ({
    name,
    ...lab.begin(`etcdctl ${hasAuth ? '--user=guest:pw' : ''} ${command}`, ''),
  }));
  lab.line(`sleep 4; ${line}`);
  const early = new Set(runs.filter(({ run }) => run.task.done).map(({ name }) => name));
  lab.line(`for i in 0 1 2 3; do ${hasAuth ? ROOT : 'etcdctl'} del g$i/0; done; sleep 12`);

  const rows = runs.map(({ name, run, printed }) => {
    const { stdout, stderr } = printed();
    const exits = early.has(name) ? 'before' : run.task.done ? 'after' : 'never';
    const error = /^Error:( .*)/m.exec(stderr)?.[1] ?? '';
    return `${release} ${fault} ${name} ${exits} ${stdout === '' ? 'silent' : 'prints'}${error}`;
  });
  expect(rows.filter((row) => !measured.includes(row))).toEqual([]);
});

it('keeps the trace of a scenario whose commands wait through a short restart', () => {
  const [released, current] = [0, NEWEST_LEVEL].map((level) =>
    runScenarioLines(
      `play new --compatibility-level ${level}`,
      'play until leader',
      'etcdctl put g/0 held',
      '&a etcdctl lock g echo entered',
      '&b etcdctl elect -l g',
      `sleep 1; ${outage(1, 1)}; etcdctl del g/0; sleep 1`,
    ),
  );
  expect(current?.printed).toMatch(/^entered/m);
  expect(current?.hash).toBe(released?.hash);
});
