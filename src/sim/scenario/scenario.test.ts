import { describe, expect, it } from 'vitest';

import { fromUtf8 } from '#base/bytes.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { TOY_KIND } from '#sim/testing/toy-member.ts';
import { TOY_PROGRAMS } from '#sim/testing/toy-program.ts';

function play(text: string) {
  let printed = '';
  const end = playScenarioSync(
    {
      text,
      programs: TOY_PROGRAMS,
      print: (t) => (printed += t),
      output: (_process, _stderr, data) => (printed += fromUtf8(data)),
    },
    new InProcessHost(TOY_KIND),
  );
  return { printed, failure: end.failure, now: end.sim.now, hash: end.sim.traceHash().hash };
}

describe('a scenario file', () => {
  it('runs line by line, finishing each command before the next starts', () => {
    const { printed, failure } = play(`# a comment
play new --nodes 3 --seed 7
ask 127.0.0.1:2379
expect answer etcd-1
expect-exit 0
play kill etcd-1
ask 127.0.0.1:2379
expect refused
expect-exit 2
`);
    expect(failure).toBeUndefined();
    expect(printed).toMatch(
      /^\$ play new --nodes 3 --seed 7\n\$ ask 127.0.0.1:2379\nanswer etcd-1 \d+\n\$ play kill etcd-1\n\$ ask 127.0.0.1:2379\nrefused\n$/,
    );
  });

  it('runs a timed line at its time, before other events at that time', () => {
    const { now, failure } = play('@1500ms play kill 2\nplay run 500ms\n@1s play status\n');
    expect(failure).toMatchObject({ line: 3, message: '1000 ms has passed: it is 2000 ms' });
    expect(now).toBe(2_000_000);
  });

  it('runs a command in the background, signals it and waits for it', () => {
    const { failure, printed } = play(`play freeze all
&w ask 127.0.0.1:2379
play until "outcome w = running"
signal w INT
wait w
expect interrupted
expect-exit 130
play until "outcome w = unknown"
&w ask 127.0.0.1:2379
`);
    expect(printed).toContain('interrupted');
    expect(failure).toMatchObject({ line: 9, message: 'there is a background command w already' });
  });

  it('passes the following input lines to a command, then EOF', () => {
    const { failure } = play(
      'play freeze all\nask 127.0.0.1:2379 100\n< hello\nexpect in hello\nexpect timeout\nexpect-exit 1\n',
    );
    expect(failure).toBeUndefined();
  });

  it('passes input to a background command immediately, and EOF at wait', () => {
    const { failure, printed } = play(
      'play freeze all\n&w ask 127.0.0.1:2379 9000\n< hello\nplay run 10ms\nexpect-exit 0\nsignal w INT\nwait w\nexpect in hello\nexpect-exit 130\n',
    );
    expect(failure?.message).toBeUndefined();
    expect(printed).toContain('in hello\n$ play run 10ms');
  });

  it('stops at the first failed expectation and reports it', () => {
    const { failure } = play('ask 127.0.0.1:2379\nexpect nonsense\nplay run 1s\n');
    expect(failure).toMatchObject({ line: 2, text: 'expect nonsense' });
    expect(failure?.message).toMatch(/^expected "nonsense" in the output:\nanswer etcd-1/);
  });

  it('fails play until when it times out', () => {
    const { printed, now } = play('play until "leader" --within 300ms\nexpect-exit 1\n');
    expect(printed).toContain(
      'play: the condition was not met within 300 ms of virtual time: leader',
    );
    expect(now).toBe(300_000);
  });

  it.each([
    ['nonsense x', 127, 'nonsense: command not found'],
    ['vim x', 1, 'there is no editor here'],
    ['play kill etcd-7', 2, 'no member "etcd-7": choose from etcd-1, etcd-2, etcd-3'],
    ['play thaw etcd-1', 1, 'play: etcd-1 is not frozen'],
    ['play until "term >"', 2, 'term must be compared with a whole number'],
    ['ask a b > /none/file', 1, '/none/file: No such file or directory'],
    ['at leader: etcdctl get x', 127, 'etcdctl: command not found'],
    ['test 1 -eq x', 2, 'x: integer expression expected'],
  ])('reports an error for %s', (line, code, text) => {
    const { printed, failure } = play(`${line}\nexpect ${text}\nexpect-exit ${code}\n`);
    expect(failure?.message).toBeUndefined();
    expect(printed).toContain(text);
  });

  it('stops when a play command fails, unless the failure is expected', () => {
    expect(play('play thaw etcd-1\nplay status\n').failure).toMatchObject({
      line: 1,
      message: 'play: etcd-1 is not frozen',
    });
    expect(play('play until "leader" --within 1s\n').failure).toMatchObject({ line: 1 });
    expect(play('play thaw etcd-1\n\n# as expected\nexpect-exit 1\n').failure).toBeUndefined();
  });

  it('requires a background command to be a single named program', () => {
    expect(play('&w ask 127.0.0.1:2379 &\n').failure).toMatchObject({
      message: '&w already runs the command in the background: remove the final & (at 4)',
    });
    expect(play('&w ask 127.0.0.1:2379; ask 127.0.0.1:2379\n').failure).toMatchObject({
      message: 'only one program runs in the background (at 4)',
    });
    expect(play('&w nonsense\nwait w\nexpect-exit 127\n').failure).toBeUndefined();
    expect(play('&w ask 127.0.0.1:2379\nplay new --nodes 1\nwait w\n').failure).toMatchObject({
      line: 3,
      message: 'no background command w',
    });
  });

  it.each([
    'wait nobody',
    'signal nobody INT',
    'expect x',
    '< input',
    'etcdctl "unclosed',
    '@12 play status',
    '@99ms',
  ])('rejects %s', (line) => {
    expect(play(line).failure).toMatchObject({ line: 1 });
  });

  it("pipes one command's output into the next", () => {
    const { failure } = play(
      'ask 127.0.0.1:2379 | tr a-z A-Z\nexpect ANSWER ETCD-1\necho hi | ask 127.0.0.1:2479\nexpect in hi\nexpect answer etcd-2\nask 10.0.0.1:1 || ask 127.0.0.1:2379\nexpect answer\nask 10.0.0.1:1 && ask 127.0.0.1:2379\nexpect-exit 2\n',
    );
    expect(failure?.message).toBeUndefined();
  });

  it('produces the same trace on every run', () => {
    const text =
      'play new --nodes 5 --seed 3\nask 127.0.0.1:2579\nplay kill 2 --power-loss\nplay run 2s\nplay restart 2\nplay run 1s\n';
    expect(play(text).hash).toBe(play(text).hash);
    expect(play(text).hash).not.toBe(play(text.replace('--seed 3', '--seed 4')).hash);
  });
});

describe('the wording of play', () => {
  it.each([
    ['play help', 'clear network faults', 'mend the network'],
    ['play kill %', 'not a valid name', 'is no name of a member'],
    ['play partition 1 / 1', 'listed in more than one partition', 'stands on two sides'],
  ])('is the same for expect, pipes, files and substitutions: %s', (command, current, old) => {
    for (const line of [
      command,
      `${command} 2>&1 | cat`,
      `${command} > out.txt 2>&1; cat out.txt`,
      `echo "$(${command} 2>&1)"`,
    ]) {
      expect(play(`${line}\nexpect ${current}`).failure).toBeUndefined();
      expect(play(`${line}\nexpect ${old}`).failure).toMatchObject({ line: 2 });
    }
  });
});
