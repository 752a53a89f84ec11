import { describe, expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

function play(text: string) {
  let printed = '';
  const { sim, failure } = playScenarioSync(
    {
      text,
      programs: PROGRAMS,
      print: () => undefined,
      output: (_process, _stderr, data) => (printed += fromUtf8(data)),
    },
    createEtcdHost(),
  );
  const processes = sim
    .spec()
    .commands.flatMap(({ command }) => (command.type === 'start' ? [command.process] : []));
  return { sim, failure, printed, processes };
}

const START = 'play new --nodes 1\nplay until leader\n';

describe('generated process names', () => {
  const saved = formatRunAsScenario(play(`${START}sleep 1\netcdctl put mode test`).sim);

  it('skip the names of a saved run that a line is appended to', () => {
    const { failure, processes } = play(`${saved}etcdctl get mode\nexpect test`);
    expect(failure).toBeUndefined();
    expect(processes).toEqual(['client#1', 'client#2']);
  });

  it('skip the names of later lines', () => {
    const { failure, processes } = play(saved.replace(/^@/m, 'etcdctl version\n@'));
    expect(failure).toBeUndefined();
    expect(processes).toEqual(['client#2', 'client#1']);
  });

  it('skip a name that is taken in the same step', () => {
    const { failure, processes } = play(
      `${START}n=1; play exec "client#$n" -- etcdctl version & etcdctl put a b\nexpect OK`,
    );
    expect(failure).toBeUndefined();
    expect(new Set(processes).size).toBe(2);
  });

  it('skip a name that traffic would use', () => {
    const { failure, processes } = play(
      `${START}&load-1-2 etcdctl watch a\nplay traffic start --clients 2`,
    );
    expect(failure).toBeUndefined();
    expect(processes).toEqual(['load-1-2', 'load-2-1', 'load-2-2']);
  });

  it('skip a name that a child process would use', () => {
    const { failure, sim } = play(
      `${START}play exec a.1 -- etcdctl watch k\n&a etcdctl lock m etcdctl version\nwait a\nexpect version`,
    );
    expect(failure).toBeUndefined();
    expect([...sim.core.exits.keys()]).toEqual(['a.2', 'a']);
  });
});

describe('a command that the simulator refuses', () => {
  const TAKEN = 'play exec w -- etcdctl watch a\n';
  const RUNNING = 'play: default is running: kill it first';

  it.each([
    [`${TAKEN}&w etcdctl watch b`, 'there is a process "w" already'],
    ['&default etcdctl get a', 'default is a member, not a client'],
    [`etcdctl get ${'a '.repeat(4096)}| cat`, 'arguments: at most 4096 are allowed'],
    ['sleep 1; play start default', RUNNING],
    [`&x sh -c 'play start default'`, RUNNING],
    ['play trim default & play start default', RUNNING],
  ])('fails the scenario (%#)', (lines, message) => {
    const text = `${START}${lines}`;
    expect(play(`${text}\necho unreached`).failure).toMatchObject({
      line: text.split('\n').length,
      message: expect.stringContaining(message),
    });
  });

  it.each([
    `${TAKEN}&w etcdctl watch b\nwait w\nexpect-exit 126`,
    `&x sh -c 'play start default'\nwait x\nexpect running`,
    'sleep 1; play start default\nexpect-exit 1',
    'if play start default; then false; fi',
    'play start default || echo already',
    'true; play start default; etcdctl no-such-command',
  ])('is allowed if the file expects or handles it: %s', (lines) => {
    expect(play(`${START}${lines}`).failure).toBeUndefined();
  });

  it.each(['', '@9s '])('matches an expectation of an invalid value: %s', (at) => {
    const line = `${at}play link all <> all --latency 1ms..62s`;
    expect(play(`${START}${line}\nexpect at most 60s`).failure).toBeUndefined();
  });

  it('is replayed and reported if a run has recorded it', () => {
    const first = play(`${START}play kill default & play kill default; wait; true`);
    const again = play(formatRunAsScenario(first.sim));
    expect(again.failure).toBeUndefined();
    expect(again.printed).toContain('play: line 4 had no effect: ');
    expect(again.sim.spec()).toEqual(first.sim.spec());
  });
});

it('keeps spiky latencies in the script of a run', () => {
  const { sim } = play('play new --nodes 1 --disk-latency spiky:1ms..2s');
  expect(play(formatRunAsScenario(sim)).sim.options).toEqual(sim.options);
});

describe('non-breaking spaces', () => {
  const copied = (text: string): string => text.replaceAll(' ', '\u00a0');

  it('separate the words of a scenario that was copied from a web page', () => {
    const text = `${START}@2s ETCDCTL_API=3 etcdctl put a b\nat etcd-1: etcdctl put c\n< d\netcdctl endpoint health\nexpect is healthy\n`;
    const { failure, sim } = play(copied(text));
    expect(failure).toBeUndefined();
    expect(sim.traceHash()).toEqual(play(text).sim.traceHash());
  });

  it('stay as typed in a quoted value, and in a key on an ordinary line', () => {
    const { printed } = play(
      `${START}${copied('etcdctl put a "b c"')}\netcdctl put a\u00a0key d\netcdctl get --prefix a`,
    );
    expect(printed).toContain(copied('a\nb c\na key\nd\n'));
  });

  it.each([
    ['play kill\u00a0etcd-1', 3, 10],
    ['etcdctl get\u00a0a', 3, 12],
    ['for i in 1; do\n  echo\u00a0a\ndone', 4, 7],
  ])('are named when they break %j', (command, line, column) => {
    expect(play(START + command).failure?.message).toContain(
      `Line ${line} has a non-breaking or other special space in column ${column}.`,
    );
  });
});
