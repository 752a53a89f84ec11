import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { diagnose } from '#analysis/diagnose/diagnose.ts';
import { causesOf, diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { utf8 } from '#base/bytes.ts';

const line = (second: number, text: string) => `2024-05-06 07:08:0${second}.100000 ${text}\n`;
const VERSION = line(1, 'I | etcdmain: etcd Version: 3.3.11');
const LEADER = line(2, 'I | raft: a1 became leader at term 5');
const SLOW = 'sync duration of 4.5s, expected less than 1s';
const LOG = VERSION + LEADER + line(3, `W | wal: ${SLOW}`);
const kindsOf = (input: Parameters<typeof diagnoseText>[0]) =>
  diagnoseText(input).files.map(({ kinds }) => kinds);

describe('the summary of a file', () => {
  it('names its formats and counts the lines of other programs and of unknown origin', () => {
    const journal = LOG.replaceAll(/^(?=.)/gm, 'May  6 07:08:01 a etcd[7]: ');
    const text = `$ journalctl\n${journal}May  6 07:08:04 a sshd[9]: Accepted\n\nAny ideas?\n`;
    expect(diagnoseText(text).files).toEqual([
      {
        name: 'etcd.log',
        kinds: ['log'],
        formats: ['journalctl', 'capnslog'],
        version: '3.3.11',
        lines: 7,
        notUnderstood: 1,
        otherPrograms: 1,
      },
    ]);
  });

  it('is that of a log if a bare panic is followed by a zero byte', () => {
    expect(kindsOf('panic: tocommit(9) is out of range [lastIndex(0)]\0\n')).toEqual([['log']]);
  });

  it('counts a bare message as understood if a rule knows it', () => {
    expect(diagnoseText(SLOW).files).toMatchObject([{ kinds: ['log'], notUnderstood: 0 }]);
    expect(causesOf(`wal: ${SLOW}`)).toEqual(['disk-slow -']);
  });
});

it('finds the same cause in an excerpt that is wrapped into many lines', () => {
  const text = readFileSync('testdata/diagnose/excerpts/zap-console-slow-reads.log', 'utf8');
  expect(causesOf(text.replaceAll(/.{47}(?=.)/g, '$&\n'))).toEqual(['requests-slow -']);
});

describe('several files', () => {
  it('may include unrelated and empty ones, which keep their place in the timeline', () => {
    const input = { 'notes.txt': 'Dear reader,\n', 'empty.log': '', 'a.log': LOG };
    const { timeline } = diagnoseText(input);
    expect(kindsOf(input)).toEqual([[], [], ['log']]);
    expect(timeline?.quotes['2:2']).toBe(LEADER.trim());
    expect(timeline?.incident.files[2]?.name).toBe('a.log');
  });

  it.each([
    [{ a: 'Dear reader,\n' }, { type: 'no-log', kind: undefined }],
    [{ a: '' }, { type: 'empty' }],
    [
      { b: '', a: '<!DOCTYPE html><html></html>' },
      { type: 'no-log', kind: 'page' },
    ],
    [{ b: LOG, a: gzipSync(LOG).subarray(0, 40) }, { type: 'damaged-gzip' }],
    [{ b: LOG, a: Uint8Array.of(1, 0, 0, 0, 2, 3, 4) }, { type: 'not-text' }],
  ])('are refused if one is unreadable or none is recognized: %#', (input, problem) => {
    expect(resultOf(input)).toEqual({ type: 'error', file: 'a', problem });
  });

  it.each([
    ['gzip', gzipSync(LOG)],
    ['UTF-16', Buffer.from(`\ufeff${LOG.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['zeros from a power loss', utf8(LOG.replace('\n', '\n\0\0\0\0'))],
  ])('are read despite %s', (_name, bytes) => {
    expect(diagnoseText({ 'etcd.log': bytes }).findings).toEqual(diagnoseText(LOG).findings);
  });

  it('are read with progress that never goes back', () => {
    const bytes = utf8(LOG);
    const steps = [
      ...diagnose(
        [
          { name: 'a', bytes },
          { name: 'b', bytes },
        ],
        2025,
      ),
    ];
    const files = steps.map(({ file }) => file);
    expect(files).toEqual(files.toSorted((a, b) => a - b));
    expect(steps.at(-1)).toEqual({ file: 1, characters: bytes.length });
  });
});

describe('a pasted report', () => {
  const CONFIG = readFileSync('testdata/diagnose/configs/name-not-in-cluster.env', 'utf8');
  const ALARMS = 'memberID:161 alarm:NOSPACE\n';

  it.each([
    [
      'Markdown',
      `Settings:\n\`\`\`ini\n${CONFIG}\`\`\`\n\`\`\`\n${ALARMS}\`\`\`\n\`\`\`\n${LOG}\`\`\`\n`,
    ],
    [
      'a terminal session',
      `$ cat etcd.env\n${CONFIG}me@a:~$ etcdctl alarm list\n${ALARMS}$ tail log\n${LOG}`,
    ],
    ['plain text', `${CONFIG}\n${ALARMS}\n${LOG}`],
  ])('is divided into log, configuration and status output: %s', (_name, text) => {
    const { files, findings } = diagnoseText(text);
    expect(files[0]?.kinds).toEqual(['log', 'config', 'status']);
    const quoted = (cause: string) =>
      findings
        .find((one) => one.cause === cause)
        ?.evidence.map((one) => text.split('\n')[one.line - 1])
        .join();
    expect(quoted('bad-config')).toContain('ETCD_');
    expect(quoted('quota-full')).toContain('NOSPACE');
    expect(quoted('disk-slow')).toContain(SLOW);
  });

  it('does not take a comment in a configuration for a log message', () => {
    expect(causesOf(`${CONFIG}# ${SLOW}\n`)).toEqual(causesOf(CONFIG));
  });
});
