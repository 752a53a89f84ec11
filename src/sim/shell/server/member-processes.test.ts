import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

it('a script can find and signal member processes', () => {
  const lab = new ShellFixture({ nodes: 3 });
  expect(lab.line("ps -ef | awk '/[e]tcd/ {print $2}'").stdout).toBe(
    lab.line('pgrep -x etcd').stdout,
  );
  expect(lab.line('kill -0 $(pidof etcd) && pgrep -c etcd').stdout).toBe('3\n');
  lab.line("kill -STOP $(pgrep -f 'name etcd-1'); kill -9 $(pgrep -f 'name etcd-2')");
  expect(lab.sim.core.slots.map(({ life }) => life)).toEqual(['frozen', 'dead', 'up']);
  lab.line("kill -CONT $(pgrep -f 'name etcd-1'); kill $(pidof etcd); sleep 10");
  expect(lab.line('pgrep etcd')).toMatchObject({ stdout: '', code: 1 });
  expect(lab.line("pgrep '('").code).toBe(2);
});

it('kill -0 leaves a job running', () => {
  expect(new ShellFixture().line('sleep 1 & kill -0 $!; wait $!; echo $?').stdout).toBe('0\n');
});
