/** Runs `incident` and `diagnose` with the log of a member that wrote nothing. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it, vi } from 'vitest';

import { runDiagnose } from '#node/cli/diagnose/run-diagnose.ts';
import { runIncident } from '#node/cli/incident/run-incident.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

const folder = mkdtempSync(join(tmpdir(), 'empty-logs-'));
afterAll(() => cleanUp(folder));

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function run(command: typeof runIncident, ...args: string[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const error = vi.spyOn(console, 'error').mockReturnValue();
  try {
    const status = await command(args);
    const stdout = [...log.mock.calls, ...write.mock.calls].join('\n');
    return { status, stdout, stderr: error.mock.calls.join('\n') };
  } finally {
    vi.restoreAllMocks();
  }
}

const LOG = file(
  'etcd-1.log',
  '{"level":"info","ts":"2024-05-06T07:08:09.000Z","caller":"etcdserver/raft.go:1","msg":"a1 became leader at term 8"}\n',
);
const NONE = '-- No entries --\n';
const SINCE = 'at Mon 2024-05-06 01:00:00 UTC';

describe.each([
  ['nothing', ''],
  ['whitespace', ' \n\t\r\n'],
  ['a byte order mark', '\ufeff'],
  ['no entries', NONE],
  ['no line end', NONE.trim()],
  ['an old header', `-- Logs begin ${SINCE}, end ${SINCE}. --\n${NONE}`],
  ['a new header and CRLF', `\ufeff-- Journal begins ${SINCE}. --\r\n-- No entries --\r\n`],
  ['UTF-16', Buffer.from(`\ufeff${NONE}`, 'utf16le')],
  ['nothing, gzipped', gzipSync('')],
  ['no entries, gzipped', gzipSync(NONE)],
])('a log with %s', (_name, content) => {
  it('is named by incident, which analyzes the others', async () => {
    const quiet = file('etcd-2.log', content);
    const note = `${quiet} has no log entries, so only the other logs were used.`;
    const alone = await run(runIncident, LOG);
    expect(alone.stdout).toContain('leader');
    expect(await run(runIncident, quiet, LOG)).toEqual({ ...alone, stderr: note });
    expect(await run(runIncident, folder)).toEqual({ ...alone, stderr: note });
    expect((await run(runIncident, quiet, LOG, '--explain')).stdout).toContain(note);
    expect(JSON.parse((await run(runIncident, quiet, LOG, '--json')).stdout)).toMatchObject({
      files: [{ name: quiet, isEmpty: true }, { name: LOG }],
      lanes: [{ hasLog: true }],
    });
  });

  it('is named by diagnose', async () => {
    const quiet = file('etcd-2.log', content);
    expect((await run(runDiagnose, quiet, LOG)).stdout).toContain(`${quiet}: no log entries`);
    expect(JSON.parse((await run(runDiagnose, quiet, LOG, '--json')).stdout)).toMatchObject({
      files: [{ isEmpty: true, notUnderstood: 0 }, { kinds: ['log'] }],
    });
  });

  it.each([runIncident, runDiagnose])('is an error if all logs are empty: %#', async (command) => {
    const all = [file('etcd-2.log', content), file('other', NONE)];
    const { status, stderr } = await run(command, ...all);
    expect(status).toBe(2);
    expect(stderr).toContain(`${all.join(', ')}: every file is empty or has no log entries`);
  });
});
