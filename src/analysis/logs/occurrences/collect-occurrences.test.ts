import { describe, expect, it } from 'vitest';
import { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { recordsOf } from '#analysis/logs/testing/records-of.ts';

function collect(message: LogMessage, lines: readonly string[]) {
  const collector = new OccurrenceCollector([message]);
  for (const record of recordsOf(`${lines.join('\n')}\n`)) collector.add(record);
  return collector.found.get(message) ?? [];
}

const zap = (msg: string, fields: object) =>
  JSON.stringify({ level: 'warn', ts: 1_714_979_289, caller: 'wal/wal.go:1', msg, ...fields });

describe('OccurrenceCollector', () => {
  it.each([
    [/^the longest alternative|another one/, 'just another one'],
    [/^the longest alternative|\d/, 'number 5'],
    [/abcdefg?/, 'abcdef'],
    [/abcdefg{0,2}h/, 'abcdefh'],
    [/(?:an optional group )?remains/, 'remains'],
    [/[a-z|(]+ in a class \(escaped\)/, 'x in a class (escaped)'],
    [/^(?<what>first choice|second(?: nested choice)?)$/, 'second'],
    [/^(?!must not occur)short/, 'short'],
    [/ab+cdefg/, 'abbbcdefg'],
    [/UPPER CASE/i, 'upper case'],
    [/\u0041 letter/, 'A letter'],
  ])('finds %s in "%s"', (pattern, text) => {
    expect(collect({ pattern }, [text])).toHaveLength(1);
  });

  it('quotes the message, its unescaped error and the requested fields', () => {
    const line = zap('failed', { error: 'open "a<b"', path: '/data', token: 'secret' });
    const message = { pattern: /^failed: open "(?<name>.+)"/, fields: { path: 'path' } };
    expect(collect(message, [line.replace('<', String.raw`\u003c`)])).toMatchObject([
      { text: 'failed: open "a<b" path=/data', values: { name: 'a<b', path: '/data' } },
    ]);
  });

  it.each([
    ['the clock difference against peer a1 i', 's too high'],
    ['the clock difference against peer a1 is', 'too high'],
  ])('tries both readings of a line break after "%s"', (start, end) => {
    const lines = [`2024-05-06 07:08:09.101000 W | rafthttp: ${start}`, end];
    expect(collect({ pattern: /a1 is too high$/ }, lines)).toHaveLength(1);
  });

  it('shortens a long message but keeps its end', () => {
    const [found] = collect({ pattern: /took too long/ }, [`${'key '.repeat(900)}took too long`]);
    expect(found?.text).toMatch(/^key .{1,500}took too long$/);
  });

  it('thins out a frequent message, keeping the count, the ends, the worst and rare peers', () => {
    const lines = Array.from({ length: 9000 }, (_, at) =>
      zap('slow', { took: at === 1234 ? '1m2s' : `${at}ms`, to: at === 2345 ? 'b2' : 'a1' }),
    );
    const found = collect({ pattern: /slow/, fields: { took: 'took', peer: 'to' } }, lines);
    expect(found.length).toBeLessThanOrEqual(4000);
    expect(found.reduce((sum, { count }) => sum + count, 0)).toBe(9000);
    expect(found.map(({ line }) => line)).toEqual(expect.arrayContaining([1, 1235, 2346, 9000]));
  });
});
