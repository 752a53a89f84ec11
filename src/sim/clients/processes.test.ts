import { describe, expect, it } from 'vitest';

import type { SimCommand } from '#sim/commands/sim-command.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import {
  decodeCheckpoint,
  encodeCheckpoint,
  restoreCheckpoint,
  takeCheckpoint,
} from '#sim/simulator/checkpoint.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { runNextStep, advanceTo } from '#sim/hosts/player.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { TOY_KIND } from '#sim/testing/toy-member.ts';
import { filerProgram, parentProgram } from '#sim/testing/toy-parent.ts';
import { TOY_PROGRAMS } from '#sim/testing/toy-program.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

const PROGRAMS = { ...TOY_PROGRAMS, parent: parentProgram, filer: filerProgram };
const A = '127.0.0.1:2379';

function run() {
  const host = new InProcessHost(TOY_KIND);
  const said: string[] = [];
  const refused: string[] = [];
  const setup = {
    spec: newRunSpec(7, { ...defaultRunOptions(), nodes: 3 }),
    programs: PROGRAMS,
    listener: {
      output: (process: string, _stderr: boolean, data: Uint8Array) =>
        said.push(`${process}: ${fromUtf8(data).trim()}`),
      exited: (process: string, code: number) => said.push(`${process} exits ${code}`),
      refused: (_at: number, message: string) => refused.push(message),
    },
  };
  const sim = Simulator.begin(setup);
  const submit = (command: SimCommand) => {
    expect(sim.submit(command)).toMatchObject({ type: 'ok' });
    runNextStep(sim, host);
  };
  return {
    sim,
    host,
    setup,
    said,
    refused,
    submit,
    start: (process: string, ...argv: string[]) => {
      submit({
        type: 'start',
        process,
        client: 'you',
        argv,
        env: {},
        stdin: undefined,
        columns: 0,
      });
    },
    until: (millis: number) => advanceTo(sim, host, simTime(millis * 1000)),
  };
}

const file = (
  action: 'write' | 'append' | 'remove' | 'mkdir' | 'rename',
  path: string,
  text = '',
): SimCommand => ({
  type: 'file',
  action,
  path,
  text,
  base64: false,
});

describe('child processes', () => {
  it('print as the parent when inheriting, read its input and report their exit to it', () => {
    const { start, until, said } = run();
    start('main/1', 'parent', 'inherit', 'ask', A);
    until(100);
    expect(said).toEqual([
      'main/1: in from the parent',
      'main/1: answer etcd-1 1',
      'main/1.1 exits 0',
      'main/1: child ended with 0',
      'main/1 exits 0',
    ]);
  });

  it('deliver piped output to the parent as events', () => {
    const { start, until, said } = run();
    start('p', 'parent', 'piped', 'ask', A);
    until(100);
    expect(said).toContain('p: child said answer etcd-1 1');
  });

  it('report a missing program to the parent', () => {
    const { start, until, said } = run();
    start('p', 'parent', 'inherit', 'nonsense');
    until(100);
    expect(said).toEqual(['p: executable file not found in $PATH', 'p exits 1']);
  });

  it('receive Ctrl-C before the parent and are killed with it', () => {
    const first = run();
    first.submit({ type: 'freeze', nodes: ['etcd-1'] });
    first.start('p', 'parent', 'inherit', 'ask', A);
    first.until(50);
    first.submit({ type: 'signal', process: 'p', signal: 'INT' });
    expect(first.said).toEqual([
      'p: in from the parent',
      'p: interrupted',
      'p.1 exits 130',
      'p: child ended with 130',
      'p exits 130',
    ]);
    const second = run();
    second.submit({ type: 'freeze', nodes: ['etcd-1'] });
    second.start('p', 'parent', 'inherit', 'ask', A);
    second.until(50);
    second.submit({ type: 'signal', process: 'p', signal: 'KILL' });
    expect(second.said.slice(1)).toEqual(['p.1 exits 137', 'p exits 137']);
  });

  it('cannot nest beyond the limit', () => {
    const { start, until, said } = run();
    start('p', ...Array.from({ length: 12 }, () => ['parent', 'inherit']).flat(), 'ask', A);
    until(100);
    expect(said[0]).toBe('p: resource temporarily unavailable');
    expect(said.at(-1)).toBe('p exits 1');
  });
});

describe('files in a run', () => {
  it('are shared between commands and programs', () => {
    const { sim, start, submit, until, said } = run();
    submit(file('write', '/home/you/a', 'one'));
    submit(file('append', '/home/you/a', ' two'));
    start('p', 'filer', 'read', 'a');
    start('q', 'filer', 'write', './b', 'bee');
    until(20);
    expect(said).toContain('p: one two');
    expect(sim.core.files.do({ type: 'read', path: '/home/you/b' })).toMatchObject({
      type: 'data',
    });
  });

  it("return system errors for a missing file and for writes to a member's data directory", () => {
    const { start, said } = run();
    start('p', 'filer', 'read', 'none');
    start('q', 'filer', 'write', 'etcd-1.etcd/member/x', 'x');
    expect(said).toContain('p: no such file or directory');
    expect(said).toContain('q: read-only file system');
  });

  it('are unchanged by an invalid file command, which is reported', () => {
    const { submit, refused } = run();
    submit(file('write', '/no/such/folder/a', 'x'));
    submit(file('mkdir', '/tmp/x/y'));
    submit(file('write', '/tmp/x/y/a', 'x'));
    submit(file('remove', '/tmp/x'));
    submit(file('rename', '/tmp/x', '/tmp/z'));
    expect(refused).toEqual([
      '/no/such/folder/a: no such file or directory',
      '/tmp/x: no such file or directory',
    ]);
  });

  it('are restored along with child processes from a checkpoint at any step', () => {
    const whole = run();
    whole.submit(file('write', '/home/you/a', 'one'));
    whole.start('p', 'parent', 'inherit', 'ask', A);
    const { sim, host, setup } = whole;
    const taken: Uint8Array[] = [];
    for (let n = 0; n < 12; n++) {
      taken.push(encodeCheckpoint(takeCheckpoint(sim, host)));
      runNextStep(sim, host);
    }
    advanceTo(sim, host, simTime(400_000));
    for (const bytes of taken) {
      const copyHost = new InProcessHost(TOY_KIND);
      const copy = restoreCheckpoint(
        { ...setup, spec: sim.spec(), listener: {} },
        decodeCheckpoint(bytes),
        copyHost,
      );
      advanceTo(copy, copyHost, simTime(400_000));
      expect(copy.traceHash()).toEqual(sim.traceHash());
      expect(copy.save()).toEqual(sim.save());
    }
  });
});
