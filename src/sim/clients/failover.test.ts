import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { ShellFixture, type ShellOutput } from '#sim/testing/shell-fixture.ts';

const OUTCOMES = ['works', 'exits', 'stalls'] as const;
const ROWS = nonEmpty(
  readFileSync(new URL('../../../testdata/etcd/failover.txt', import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => /^\w/.test(line))
    .map((line) => {
      const [fault = '', phase = '', command = '', ...counts] = line.split(/ +/);
      return { fault, phase, command, real: OUTCOMES.filter((_, i) => Number(counts[i]) > 0) };
    }),
  'measurements',
);
type Row = (typeof ROWS)[number];

const WATCH_FLAGS: Readonly<Record<string, string>> = {
  watch: '',
  'watch-keepalive-time-0': '--keepalive-time=0',
  'watch-keepalive-time-90s': '--keepalive-time=90s',
  'watch-keepalive-timeout-90s': '--keepalive-timeout=90s',
};

interface Trial {
  readonly line: string;
  /** Runs 30 seconds after the fault. */
  readonly poke?: string;
  readonly works: (output: ShellOutput) => boolean;
}

/** Prepares a command as the measurement does. `healthy` is etcdctl for a healthy member. */
function trialOf(lab: ShellFixture, healthy: string, { phase, command }: Row): Trial {
  const key = `${phase}-${command}`;
  const grant = (ttl: number): string =>
    lab.line(`${healthy} lease grant ${ttl}`).stdout.split(' ')[1] ?? '';
  const holdsLock = ({ stdout }: ShellOutput): boolean =>
    stdout !== '' && lab.line(`${healthy} get ${stdout.trim()}`).stdout !== '';
  switch (command) {
    case 'put':
      return { line: `put ${key} value`, works: ({ stdout }) => stdout === 'OK\n' };
    case 'get':
      return { line: 'get stored', works: ({ stdout }) => stdout === 'stored\nvalue\n' };
    case 'keep-alive': {
      const lease = grant(30);
      const works = (): boolean =>
        lab.line(`${healthy} lease timetolive ${lease}`).stdout.includes('remaining');
      return { line: `lease keep-alive ${lease}`, works };
    }
    case 'lock':
      return { line: `lock ${key}`, works: holdsLock };
    case 'lock-wait': {
      const lease = grant(600);
      lab.line(`${healthy} put ${key}/holder '' --lease=${lease}`);
      return { line: `lock ${key}`, poke: `lease revoke ${lease}`, works: holdsLock };
    }
    default:
      return {
        line: `${WATCH_FLAGS[command]} watch ${key}`,
        poke: `put ${key} seen`,
        works: ({ stdout }) => stdout.includes('seen'),
      };
  }
}

/** Runs the rows of one fault on one cluster, and returns the outcome of each. */
function simulate(fault: string, rows: readonly Row[]): readonly (readonly [Row, string])[] {
  const timing = { heartbeatMicros: 300_000, electionMicros: 3_000_000 };
  const lab = new ShellFixture({ nodes: 2, failover: true, ...timing });
  const healthy = 'etcdctl --endpoints=:2379';
  lab.line(`${healthy} put stored value; play run 6s`);
  const add = `member add etcd-3 --peer-urls=http://127.0.0.1:2580 --learner=${fault === 'learner'}`;
  const [, id] = /Member +(\w+)/.exec(lab.line(`${healthy} ${add}`).stdout) ?? [];
  expect(lab.line('play start etcd-3; play run 6s').code).toBe(0);

  const trials: (Trial & ReturnType<ShellFixture['begin']> & { readonly row: Row })[] = [];
  const launch = (isChosen: (row: Row) => boolean): void => {
    const prepared = rows.filter(isChosen).map((row) => ({ row, ...trialOf(lab, healthy, row) }));
    for (const trial of prepared) {
      const line = `etcdctl --endpoints=:2579,:2379,:2479 --command-timeout=10s ${trial.line}`;
      trials.push({ ...trial, ...lab.begin(line, '') });
    }
  };
  const isUnary = ({ command }: Row): boolean => command === 'put' || command === 'get';
  launch((row) => row.phase === 'during' && !isUnary(row));
  lab.pass(12_000);
  const delayPeers = (latency: string): string =>
    `for m in etcd-1 etcd-2; do play link etcd-3 '>' $m --latency ${latency}; done`;
  // The delay keeps these requests pending until the fault has begun.
  lab.line(delayPeers('500ms'));
  launch((row) => row.phase === 'during' && isUnary(row));
  lab.pass(10);
  const inject: Readonly<Record<string, string>> = {
    dead: 'play kill etcd-3',
    frozen: 'play freeze etcd-3',
    learner: 'true',
    removed: `${healthy} member remove ${id}`,
    leaderless: 'play partition etcd-3 / etcd-1,etcd-2',
  };
  expect(lab.line(`${inject[fault]} && ${delayPeers('2ms')}`).code).toBe(0);
  lab.pass(fault === 'leaderless' ? 7000 : 2000);
  launch(({ phase }) => phase === 'before');
  lab.pass(30_000);
  for (const { poke } of trials) if (poke !== undefined) lab.line(`${healthy} ${poke}`);
  lab.pass(15_000);
  return trials.map(({ row, run, printed, works }) => [
    row,
    works(printed()) ? 'works' : run.task.done ? 'exits' : 'stalls',
  ]);
}

it.each([...new Set(ROWS.map(({ fault }) => fault))])(
  'gives only outcomes of real etcdctl when the first endpoint is %s',
  (fault) => {
    const rows = ROWS.filter((row) => row.fault === fault);
    const results = simulate(fault, rows);
    expect(results).toHaveLength(rows.length);
    const differences = results
      .filter(([{ real }, outcome]) => !real.some((each) => each === outcome))
      .map(([{ phase, command }, outcome]) => `${phase} ${command} ${outcome}`);
    expect(differences).toEqual([]);
  },
);

describe('a run with failover', () => {
  const BOTH = 'etcdctl --endpoints=:2379,:2479';
  const FROZEN = ['play until leader', 'play freeze etcd-1', 'play run 5s'];

  it('never sends a put to a frozen member that it skips', () => {
    const { failure, events } = runScenarioLines(
      'play new',
      ...FROZEN,
      `${BOTH} put a 1`,
      'expect OK',
    );
    expect(failure).toBeUndefined();
    expect(events.filter(({ type }) => type === 'call-opened')).toMatchObject([
      { endpoint: ':2479' },
    ]);
  });

  it('does not resend a put after its member has stopped answering pings', () => {
    const { failure, events } = runScenarioLines(
      'play new',
      'play until leader',
      'play disk all --latency 500ms',
      `&w ${BOTH} --command-timeout=60s put a 1`,
      'play run 10ms',
      'play freeze etcd-1',
      'play run 20s',
    );
    expect(failure).toBeUndefined();
    expect(
      events.filter(({ type }) => /^(?:call-(?:opened|failed)|process-exited)$/.test(type)),
    ).toMatchObject([{ endpoint: ':2379' }, { reason: 'broken' }, { code: 1 }]);
  });

  it.each([
    { flags: '', seconds: 16 },
    { flags: '--keepalive-time=12s --keepalive-timeout=1s', seconds: 13 },
  ])('moves a watch $seconds seconds after its last response', ({ flags, seconds }) => {
    const lab = new ShellFixture({ nodes: 3, failover: true });
    const { printed } = lab.begin(`${BOTH} ${flags} watch a`, '');
    lab.line('play run 4s; etcdctl put a 1; play run 100ms; play freeze etcd-1');
    lab.begin('sleep 5; etcdctl --endpoints=:2479 put a 2', '');
    lab.pass(seconds * 1000 - 200);
    expect(printed().stdout).toBe('PUT\na\n1\n');
    lab.pass(400);
    expect(printed().stdout).toBe('PUT\na\n1\nPUT\na\n2\n');
  });

  it.each([
    {
      when: 'nothing fails',
      lines: ['play until leader', `&w ${BOTH} watch a`, `${BOTH} put a 1`],
    },
    {
      when: 'commands have one endpoint',
      lines: ['play until leader', '&w etcdctl watch a', ...FROZEN, 'etcdctl put a 1 || true'],
    },
  ])('has the same trace as a run without it if $when', ({ lines }) => {
    const [on, off] = ['play new', 'play new --failover=false'].map((first) =>
      runScenarioLines(first, ...lines, 'play run 25s'),
    );
    expect(on?.failure).toBeUndefined();
    expect(on?.hash).toBe(off?.hash);
  });

  it.each(['play new', 'play new --failover=false'])('replays the script of %s', (first) => {
    const { sim, hash, printed } = runScenarioLines(
      first,
      ...FROZEN,
      `${BOTH} put a 1 || true`,
      'play run 1s',
    );
    expect(printed).toContain(first === 'play new' ? 'OK' : 'deadline exceeded');
    expect(runScenarioLines(formatRunAsScenario(sim)).hash).toBe(hash);
  });
});

it("reports the learner's error if the other endpoints are stopped", () => {
  const lab = new ShellFixture({ nodes: 3, failover: true, clientRetries: true });
  lab.line(`play run 6s; etcdctl member add etcd-4 --peer-urls=http://127.0.0.1:2680 --learner
    play start etcd-4; play run 2s; play kill etcd-1; play run 3s`);
  for (const endpoints of [':2679,:2379', ':2379,:2679'])
    for (const command of ['put a 1', 'get a', 'lease keep-alive --once 1']) {
      const { printed } = lab.begin(`etcdctl --endpoints=${endpoints} ${command}`, '');
      lab.pass(5000);
      expect(printed().stderr).toContain('rpc not supported for learner');
    }
  expect(lab.line('etcdctl --endpoints=:2679,:2379,:2479 put a 1').all).toBe('OK\n');
});
