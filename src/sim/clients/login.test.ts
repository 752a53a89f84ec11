import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const MEASURED = readFileSync(new URL('../../../testdata/etcd/login.txt', import.meta.url), 'utf8')
  .split('\n')
  .map((line) => line.replaceAll(/ +/g, ' '));
const ROOT = 'etcdctl --user=root:pw';
const ENABLE = 'etcdctl user add root:pw; etcdctl auth enable';
// Without a later write, the member would restore the tokens from its log.
const RESTART = `${ROOT} put unrelated x; play run 1s; play kill all && play run 2s && play restart all`;

it.each([
  ['3.4.23', 'expiry', '3.4.23'],
  ['3.4.23', 'restart', '3.4.23'],
  ['3.5.16', 'expiry', '3.5'],
  ['3.5.16', 'restart', '3.5'],
] as const)(
  'gives the outcomes of etcdctl %s after a token is lost by %s',
  (release, fault, profile) => {
    const ttl = fault === 'expiry' ? 5 : 300;
    const { sim } = runScenarioLines(
      `play new --nodes 1 --profile ${profile} -- --auth-token-ttl=${ttl}`,
    );
    const lab = new ShellFixture(sim.core.options);
    lab.line(`${ENABLE}; ${ROOT} put held/0 x`);
    const lease = lab.line(`${ROOT} lease grant 30`).stdout.split(' ')[1];
    const begin = (line: string) => lab.begin(`${ROOT} ${line}`, undefined);
    const runs = {
      watch: begin('watch key'),
      'watch-first': begin('watch -i'),
      'watch-second': begin('watch -i'),
      'keep-alive': begin(`lease keep-alive ${lease}`),
      'lock-command': begin('lock --ttl=60 job sleep 20'),
      lock: begin('lock --ttl=60 free'),
      'lock-wait': begin('lock --ttl=60 held'),
      elect: begin('elect seat me'),
      'elect-listen': begin('elect -l key'),
      ...(profile === '3.5' && {
        'make-mirror': begin(
          'make-mirror --prefix=key --dest-prefix=copy --dest-user=root:pw :2379',
        ),
      }),
    };
    lab.pass(50);
    lab.session.input(runs['watch-second'].run, 'watch other\n', false);
    lab.pass(4000);
    expect(lab.line(fault === 'restart' ? RESTART : 'play run 1s').code).toBe(0);
    lab.pass(15_000);
    for (const { run } of [runs['watch-first'], runs['watch-second']])
      lab.session.input(run, 'watch key\n', false);
    for (const { run } of [runs.lock, runs.elect]) lab.session.signal(run, 'INT');
    const renewed = runs['keep-alive'].printed().stdout.length;
    lab.line(
      `play run 2s; ${ROOT} put key seen; ${ROOT} put key/0 seen; ${ROOT} del held/0; play run 12s`,
    );

    const rows = Object.entries(runs).map(([name, { run, printed }]) => {
      const { stdout } = name === 'make-mirror' ? lab.line(`${ROOT} get copy`) : printed();
      const { stderr } = printed();
      const works = /^(?:lock|lock-command|elect)$/.test(name)
        ? run.task.done && stderr === ''
        : /seen|keepalived|held/.test(stdout.slice(name === 'keep-alive' ? renewed : 0));
      return `${release} ${fault} ${name} ${works ? 'works' : `fails ${stderr.trim()}`}`;
    });
    expect(rows).toEqual(MEASURED.filter((row) => row.startsWith(`${release} ${fault}`)));
    expect(lab.line(`${ROOT} get --prefix '' --keys-only`).stdout).not.toMatch(/job|free|seat/);
  },
);

// A login uses up request IDs, from which the lease IDs in released scenarios are derived.
it.each([
  'lock held',
  'elect held me',
  'elect -l held',
  'watch key',
  'watch -i',
  'make-mirror --prefix=key --dest-prefix=copy --dest-user=root:pw :2379',
])('does not log in again for `%s` while its token is valid', (line) => {
  const [released, current] = [{}, { clientRetries: true } as const].map((options) => {
    const lab = new ShellFixture(options);
    lab.line(`${ENABLE}; ${ROOT} put held/0 x`);
    const { run } = lab.begin(`${ROOT} ${line}`, undefined);
    lab.pass(50);
    lab.session.input(run, 'watch key\n', false);
    return lab.line(`play run 2s; ${ROOT} lease grant 60`).stdout;
  });
  expect(released).toContain('granted');
  expect(current).toBe(released);
});

it('mirrors new keys although its token expired during the first copy', () => {
  const { sim } = runScenarioLines('play new --nodes 3 -- --auth-token-ttl=2');
  const lab = new ShellFixture(sim.core.options);
  lab.line(`${ENABLE}; ${ROOT} put key1 old; ${ROOT} put key2 old; ${ROOT} put key3 old`);
  expect(lab.line('play link etcd-2 > you --latency 1200ms').code).toBe(0);
  lab.begin(`${ROOT} make-mirror --prefix=key --dest-prefix=copy --dest-user=root:pw :2479`, '');
  lab.line(`play run 10s; play heal; ${ROOT} put key4 new; play run 3s`);
  expect(lab.line(`${ROOT} get copy4`).stdout).toBe('copy4\nnew\n');
});

it('releases a lock although a change to the users has outdated its JWT', () => {
  const { failure, printed } = runScenarioLines(
    'play new --nodes 1 -- --auth-token=jwt,sign-method=RS256,ttl=300000000us',
    'play until leader',
    ENABLE,
    `${ROOT} lock job -- ${ROOT} user add ann:pw; echo "exit $?"`,
    `${ROOT} get --prefix job`,
  );
  expect(failure).toBeUndefined();
  expect(printed).toContain('User ann created\nexit 0');
  expect(printed).not.toContain('job/');
});

it('resumes every watch of a stream with a password that was typed', () => {
  const lab = new ShellFixture({ clientRetries: true });
  lab.line(ENABLE);
  const { run, printed } = lab.begin('etcdctl --user=root watch -i', undefined);
  lab.pass(50);
  lab.session.input(run, 'pw\nwatch a\nwatch b\n', false);
  lab.line(`play run 1s; ${RESTART}; play run 5s; ${ROOT} put a 1; ${ROOT} put b 2; play run 1s`);
  expect(printed().stdout).toContain('PUT\na\n1\nPUT\nb\n2\n');
});

it.each([
  ['watch a', 'authentication failed'],
  ['lock job sleep 8', 'authentication failed'],
  ['elect -l seat', 'elect: observer lost'],
  ['make-mirror --prefix=a :2379', '<nil>'],
])('ends `%s` if the password has changed', (line, error) => {
  const lab = new ShellFixture({ clientRetries: true });
  lab.line(`etcdctl user add ann:old; ${ENABLE}; ${ROOT} user grant-role ann root`);
  const { run, printed } = lab.begin(`etcdctl --user=ann:old ${line}`, '');
  lab.line(
    `play run 1s; echo new | ${ROOT} user passwd ann --interactive=false; ${RESTART}; play run 9s`,
  );
  expect(printed().stderr).toContain(error);
  expect(run.task.done).toBe(true);
});

it.each([
  ['play new --nodes 1', 'PUT'],
  ['play new --nodes 1 --client-retries=false', 'invalid auth token'],
])('replays the script of a watch across a restart after `%s`', (first, text) => {
  const { sim, hash, printed } = runScenarioLines(
    first,
    'play until leader',
    ENABLE,
    `&w ${ROOT} watch color`,
    'play run 1s',
    RESTART,
    'play run 5s',
    `${ROOT} put color teal`,
    'play run 1s',
  );
  expect(printed).toContain(text);
  expect(runScenarioLines(formatRunAsScenario(sim)).hash).toBe(hash);
});
