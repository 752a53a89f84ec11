import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { diagnoseText, type TestInput } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import { routine, zap } from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { listFolder } from '#node/files/list-folder.ts';

function recording(name: string): Record<string, string> {
  const folder = `testdata/diagnose/recurring/${name}`;
  return Object.fromEntries(
    listFolder(folder).map((file) => [
      file.replace('.gz', ''),
      gunzipSync(readFileSync(`${folder}/${file}`)).toString(),
    ]),
  );
}

/** Returns the explanations of the findings with a cause. */
const textOf = (input: TestInput, cause: string): string =>
  diagnoseText(input)
    .findings.filter((one) => one.cause === cause)
    .flatMap((one) => describeFinding(one, englishAdvice).what)
    .map((sentence) => sentence.map(({ text }) => text).join(''))
    .join(' ');

describe('a problem that comes back', () => {
  it.each([
    ['pause-short', 'member-stalled', 'began at 14:17:32 UTC and ended at 14:17:36 UTC.'],
    [
      'quorum-healed',
      'no-quorum',
      'began at 14:17:50 UTC. The log shows that it ended at 14:18:01',
    ],
    ['quorum-ongoing', 'no-quorum', 'began at 14:17:50 UTC.'],
    ['crash', 'crashed', 'began in line'],
  ])('is counted in %s', (name, cause, last) => {
    expect(textOf(recording(name), cause)).toContain(
      `This happened 3 times. The last episode ${last}`,
    );
  });

  it('gives the figures of the outage whose end it states', () => {
    expect(textOf(recording('quorum-healed'), 'no-quorum')).toMatch(/From 14:17:5\d UTC/);
  });

  it('names the port of the last failed start', () => {
    const failed = (at: number, port: number) =>
      zap(at, 'discovery failed', {
        level: 'fatal',
        error: `listen tcp 127.0.0.1:${port}: bind: address already in use`,
      });
    const lines = [
      failed(1, 2380),
      zap(5, 'restarting local member', { 'local-member-id': 'a1a1a1a1a1a1a1a1' }),
      zap(6, 'ready to serve client requests'),
      failed(20, 2379),
    ];
    expect(diagnoseText(lines.join('\n')).findings[0]?.values).toMatchObject({
      port: '2379',
      episodes: 2,
    });
  });

  it('is not counted once for each member that has no leader', () => {
    const text = textOf(adviceInput('peer-addresses-changed'), 'no-quorum');
    expect(text).toMatch(/reads fail\.$/);
  });

  it('ends with the last of more outages than are examined', () => {
    const replayed = mapFiles(recording('quorum-healed'), (text) =>
      Array.from({ length: 16 }, (_, at) =>
        text.replaceAll('2027-01-04T14', `2027-01-04T${String(at).padStart(2, '0')}`),
      ).join(''),
    );
    expect(textOf(replayed, 'no-quorum')).toMatch(
      /at least \d+ times\. The last episode began at 15:17:50 UTC\. .* ended at 15:18:01 UTC/,
    );
  });

  const syncs = (...times: number[]) =>
    times.map((at) => zap(at, 'slow fdatasync', { took: '2s' }));

  it.each([
    ['one episode', syncs(10, 20, 30), /10 ms\.$/],
    ['an open episode', syncs(10, 20, 300, 310), /2 separate .* began at 10:04:58 UTC\.$/],
    [
      'an episode that the log outlasts',
      [...syncs(10, 20, 300, 310), zap(900, 'compact tree index')],
      /began at 10:04:58 UTC and ended at 10:05:10 UTC\.$/,
    ],
  ])('describes slow writes in %s', (_, lines, expected) => {
    expect(textOf({ 'oak.log': [...routine(), ...lines].join('\n') }, 'disk-slow')).toMatch(
      expected,
    );
  });
});
