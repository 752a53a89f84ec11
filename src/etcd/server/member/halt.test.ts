import { describe, expect, it } from 'vitest';

import { AssertionError } from '#base/assert.ts';
import { eventId, simTime } from '#base/brand.ts';
import { DecodeError } from '#base/codec.ts';
import { CrashPointReached } from '#etcd/server/contract/crash-points.ts';
import { haltOf } from '#etcd/server/member/halt.ts';
import { LOG_LINES } from '#etcd/server/contract/log-lines.ts';
import { Outbox } from '#etcd/server/state/outbox.ts';
import { StartError } from '#etcd/server/start/checks.ts';
import { decodeTrace } from '#etcd/trace/event.ts';
import { DiskError } from '#etcd/wal/disk.ts';

const CAUSE = eventId(0, 7);

function halted(error: unknown) {
  const out = new Outbox(1, 1, simTime(5));
  out.cause = CAUSE;
  const halt = haltOf(error, out);
  const lines = decodeTrace(out.take().trace).flatMap((e) => (e.type === 'log' ? [e] : []));
  return { halt, lines };
}

describe('haltOf', () => {
  it('logs a failed assertion last and links it to its cause', () => {
    const { halt, lines } = halted(new AssertionError('entry 3 is applied after 5'));
    expect(lines).toMatchObject([
      { message: 'entry 3 is applied after 5', cause: CAUSE, level: 4 },
    ]);
    expect(halt).toEqual({
      type: 'assertion',
      message: 'entry 3 is applied after 5',
      event: lines[0]?.id,
    });
  });

  it.each([
    ['wal/0.wal', 'save-failed'],
    ['snap/1.snap', 'save-snapshot-failed'],
    ['', 'commit-failed'],
  ] as const)("logs etcd's fatal message for a disk error on %j", (file, line) => {
    const { halt, lines } = halted(new DiskError('full', 'write: no space left on device', file));
    expect(lines).toMatchObject([
      { line: LOG_LINES[line].id, message: LOG_LINES[line].message, level: 4 },
    ]);
    expect(halt).toMatchObject({ type: 'disk', event: lines[0]?.id });
  });

  it.each([new StartError('walpb: crc mismatch'), new DecodeError('short')])(
    'logs a startup failure: %s',
    (error) => {
      const { halt, lines } = halted(error);
      expect(lines.map((l) => l.message)).toEqual(['failed to start etcd', 'discovery failed']);
      expect(halt.type).toBe('start');
    },
  );

  it('logs nothing at a crash point and rethrows unexpected errors', () => {
    const { halt, lines } = halted(new CrashPointReached('raftBeforeSave'));
    expect(lines).toEqual([]);
    expect(halt).toMatchObject({
      type: 'crash-point',
      message: expect.stringContaining('raftBeforeSave'),
    });
    expect(() => halted(new TypeError('x'))).toThrow('x');
  });
});
