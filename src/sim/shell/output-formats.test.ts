/** Compares every pair of subcommand and output format with a recording of real etcdctl. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { ShellFixture, type ShellOutput } from '#sim/testing/shell-fixture.ts';

const FORMATS = ['simple', 'json', 'fields', 'table', 'protobuf'];
const ROWS = nonEmpty(
  readFileSync(new URL('./testdata/output-formats.txt', import.meta.url), 'utf8').match(
    /^[^#\n].*/gm,
  ) ?? [],
  'rows in output-formats.txt',
);

/** What the playground does where real etcdctl has a bug, by format. */
const INSTEAD_OF_BUG: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'alarm list': { fields: 'fields' },
  'alarm disarm': { fields: 'fields' },
  'lease revoke': { protobuf: 'binary' },
  'member promote': { json: 'json', fields: 'refused', table: 'refused', protobuf: 'binary' },
};

const TIMED_OUT = 124;

function kindOf({ stdout, stderr, code }: ShellOutput, format: string): string {
  if (code === 4 && stderr.endsWith(`Error: ${format} not supported as output format\n`))
    return 'refused';
  if (code !== 0 && code !== TIMED_OUT) return `exit code ${code}: ${stderr}`;
  if (stdout === '') return 'nothing';
  // The tag of a response header's first field.
  if (stdout.includes('\b')) return 'binary';
  if (/^[[{]/.test(stdout)) return 'json';
  if (/^"\w+" :/.test(stdout)) return 'fields';
  return stdout.startsWith('+-') ? 'table' : 'text';
}

describe.each(['3.4.23', '3.5'] as const)('etcdctl %s', (profile) => {
  it.each(FORMATS)('prints the recorded kind of output with -w %s', (format) => {
    const lab = new ShellFixture({ ...defaultRunOptions(profile), nodes: 1 });
    lab.pass(1000);
    const wrong: string[] = [];
    for (const row of ROWS) {
      if (row.startsWith('$ ')) lab.line(row.slice(2));
      else if (!row.includes('# only') || row.endsWith(profile)) {
        const line = row.slice(row.indexOf('| ') + 2);
        const subcommand = line.split(' ').slice(1, 3).join(' ');
        const recorded = elementAt(row.split(/ +/), FORMATS.indexOf(format));
        const expected = INSTEAD_OF_BUG[subcommand]?.[format] ?? recorded;
        const kind = kindOf(lab.line(line.replace('etcdctl', `etcdctl -w ${format}`)), format);
        if (kind !== expected) wrong.push(`${line}: expected ${expected}, got ${kind}`);
      }
    }
    expect(wrong).toEqual([]);
  });
});

it('etcdctl 3.7 refuses to print the auth status as fields', () => {
  const lab = new ShellFixture({ ...defaultRunOptions('3.7'), nodes: 1 });
  expect(kindOf(lab.line('etcdctl auth status -w fields'), 'fields')).toBe('refused');
});
