import { readFileSync } from 'node:fs';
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

describe('a scenario written for the legacy wording of play', () => {
  const help = readFileSync(
    new URL('../../../testdata/legacy-play-help.txt', import.meta.url),
    'utf8',
  );

  it('matches every line of the legacy help, and prints the current help', () => {
    const expectations = help.trimEnd().replace(/^/gm, 'expect ');
    const { failure, printed } = play(`play help\n${expectations}\nexpect clear network faults`);
    expect(failure).toBeUndefined();
    expect(printed).not.toContain('mend the network');
  });

  it.each([
    ['play kill %', 'play: "%" is no name of a member'],
    ['play partition 1 / 1', 'play: 1 stands on two sides'],
    ['@1s play partition etcd-1 / 1', 'play: etcd-1 stands on two sides'],
    ['play kill 1 --term --power-loss', '--term lets a process end by itself: neither'],
    ['play disk 1 --latency 8ms..2ms', '"8ms..2ms": ends before it begins'],
    ['play message 999 --drop', 'no message 999 is on its way between members'],
    ['play nope', 'there are new, start, kill, crash, restart, freeze, thaw, wipe, isolate'],
    ['play freeze 1; play crash 1', 'play: etcd-1 is not running'],
    ['play thaw all', 'nothing to thaw: no member fits'],
    ['play freeze 1; play freeze 1', 'etcd-1 is not running, or frozen already'],
    ['play link 1 > 1 --cut', 'a link has two different ends'],
    ['play disk 1 --full --file wal', '--file says where --corrupt flips a bit'],
    ['play timers', 'align or spread, and members if not all are meant'],
    ['play decide 1', 'needs what the member does with the message: one of'],
    ['play run 1s --within 1s', '--within belongs to play until'],
    ['play break list 1', 'play break list takes nothing'],
    ['play possible', 'needs a file with a member a line'],
    ['play possible sketch.txt', 'cannot be asked here, within another file'],
    ['at 1: ask x', '`at NODE:` stands before etcdctl commands'],
    ['play kill 1 --term=x', '--term: true or false, not "x"'],
    ['play link 1 > 2 --loss x', '--loss: a percentage from 0% to 100%, not "x"'],
    ['play new --seed x', '--seed: a whole number, not "x"'],
    ['play disk 1 --tear x', '--tear: a number of bytes or off, not "x"'],
    ['play clock 1 --rate x', '--rate: a rate from 0.01 to 100, not "x"'],
    ['play certs --days 0', '--days: from 1 to 36500, not 0'],
    ['play traffic start --rate 0', '--rate: from 1 to 5000, not 0'],
    ['play new --nodes 0', '--nodes: from 1 to 9, not 0'],
    ['play new --client-port 0', '--client-port: from 1 to 64000, not 0'],
    ['play new --profile 2', '--profile: 3.4.23, 3.5 or 3.6, not "2"'],
    ['play new --storage x', '--storage: sync or async, not "x"'],
    ['play restart 1 --etcd 2', '--etcd: 3.4.23, 3.5 or 3.6, not "2"'],
    ['play disk 1 --corrupt --file x', '--file: wal, snap or a file such as'],
    ['play disk 1 --corrupt=x', '--corrupt: a byte of the file or random, not "x"'],
    ['play link 1 > 2 --bandwidth x', '--bandwidth: bytes a second such as 64KiB/s'],
    ['play traffic start --mix x', '--mix: such as put:50,get:40,txn:10 out of put, get'],
    ['play traffic start --prefix %', '--prefix: letters, digits and ./:_-, not "%"'],
    ['play kill 1 --term --term', '--term is given twice'],
    ['play step --x', 'play step has no flag --x: it takes none'],
    ['play run --x', 'play run has no flag --x: it takes --within'],
    ['play heal x', 'play heal takes no "x"'],
    ['play step x', 'play step takes no "x"'],
    ['play traffic stop x', 'play traffic stop takes no "x"'],
    ['play link 1 > 2 x --cut', 'play link takes no "x"'],
    ['play message 1 x --drop', 'play message takes no "x"'],
    ['play decide 1 ignore x', 'play decide ignore takes no "x"'],
    ['play start a b', 'play start takes one member, not "b" too'],
    ['play client a b', 'play client takes one client, not "b" too'],
    ['play input p a b', 'play input takes one text, not "b" too'],
    ['play file write /f a b', 'play file takes one text, not "b" too'],
    ['play kill 9', 'no member "9": there are etcd-1, etcd-2, etcd-3'],
    ['play traffic start --through x', 'no member "x": there are etcd-1'],
    ['play until alive x', 'no member x: there are etcd-1'],
    ['play until x', 'unknown condition x: there are leader'],
    ['play until event x', 'no event x: there are '],
    ['play new --break x', 'no rule "x": there are '],
    ['play kill 1 --at x', 'no crash point "x": there are '],
    ['play kill 1,', 'play: a member is missing'],
    ['play certs %', 'a name has letters, digits and ._@-, and "%" is none'],
    ['play certs ca', 'ca is the authority: --ca gives it another name'],
    [`play certs ${'a '.repeat(21)}`, 'play certs makes 20 at once'],
    [
      'play new --profile 3.6 --enable-v2',
      '3.6 has no v2 API any more; 3.5 has it (--profile 3.5)',
    ],
    ['play new --heartbeat 1s', '--heartbeat, and that at least 1ms (etcd refuses less)'],
    ['play load', 'such as one that `play script > run.play` made'],
    ['play until term = 99 --within 1ms', 'play: not within 1 ms of virtual time: term = 99'],
    ['play break leader', 'breakpoints stop the time of the page: here, wait with play until'],
    ['play decide 1 commit', 'play decide commit needs an index of the log'],
    ['play kill all; play timers align', 'nothing to time: no member has an election timer'],
    ["play until 'term'", 'term is a number: compare it, as in term >= 3 (in the condition, at 5)'],
    ["play until 'term > x'", 'term is compared with a whole number'],
    ["play until 'alive'", 'a member is missing: a name,'],
    ["play until 'leader x'", 'join conditions with and, or'],
    [`play until '${'('.repeat(66)}'`, 'play: nested deeper than 64'],
    ["play until '(leader'", 'missing )'],
    [`play until '${'leader or '.repeat(201)}'`, 'play: more than 200 statements'],
    ["play until 'not'", 'a condition is missing'],
    ["play until 'role'", 'role needs = or != and a role'],
    ["play until 'role = x'", 'role is one of '],
    ["play until 'vote'", 'vote needs = or != and a member, or none'],
    ["play until 'key a ='", '= needs a value: key'],
    ["play until 'faults > 0 on'", 'on needs the name of'],
    ["play until 'alarm x'", 'alarm is NOSPACE'],
    ["play until 'lease x'", 'lease needs an id in hex'],
    ["play until 'lease-of a'", 'needs = or != and an id or none, or changes'],
    ["play until 'owner'", 'needs a prefix of keys'],
    ["play until 'owner a'", 'needs = or != and a key or none, or changes'],
    ["play until 'owner a ='", 'owner is a key, or none'],
    ["play until 'metric'", 'needs a name of /metrics'],
    ["play until 'outcome a'", 'outcome needs = or != and one of'],
    ["play until 'violated ='", 'violated is followed by the name of a property, or by nothing'],
    ["play until 'log'", 'the id of a log line, or a part of its message'],
  ])('matches the legacy error of %s', (command, error) => {
    expect(play(`${command}\nexpect ${error}`).failure).toBeUndefined();
  });

  it.each([
    ['play help', 'mend the disks'],
    ['play kill %', 'stands on two sides'],
    ['play status', 'mend the network'],
    ['echo 1 is listed in more than one partition', 'stands on two sides'],
  ])('fails if %s never printed "%s"', (command, text) => {
    expect(play(`${command}\nexpect ${text}`).failure).toMatchObject({ line: 2 });
  });

  it.each([
    ['play help | grep -q "mend the network"', 0],
    ['play help > help.txt; grep -q "mend the network" help.txt', 0],
    ['echo "$(play help)" | grep -q "mend the network"', 0],
    ['play help | grep -q "clear network faults"', 1],
    ['! play help | grep -q "clear network faults"', 0],
    ['at 1: ask x 2>&1 | grep -q "stands before"', 0],
    ['play kill % 2>&1 | grep -q "not a valid name"', 1],
  ])('keeps the exit code of %s', (command, code) => {
    expect(play(`play new\n${command}\nexpect-exit ${code}`).failure).toBeUndefined();
  });
});
