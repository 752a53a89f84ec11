import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

import { filesUnder, runEtcdConformance } from '#node/conformance/etcd/run.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

/**
 * Sessions of etcd 3.4.23 and, in `3.5`, of 3.5.16 that were recorded for what their etcdctl was seen to do where ours
 * did otherwise, or could.
 */
const FOLDER = fileURLToPath(new URL('../../../../testdata/transcripts', import.meta.url));

describe('what etcdctl and curl print is what the real ones printed', () => {
  it.each(
    nonEmpty(filesUnder(FOLDER, '.txt'), 'sessions').map((path) => [
      path.slice(FOLDER.length + 1),
      path,
    ]),
  )('%s', (_name, path) => {
    const lines: string[] = [];
    expect(
      runEtcdConformance([path], (line) => lines.push(line)),
      lines.join('\n'),
    ).toEqual({ passed: 1, failed: 0 });
  });
});
