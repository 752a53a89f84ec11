import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

import { filesUnder, runEtcdConformance } from '#cli/conformance/etcd/run.ts';
import { nonEmpty } from '#kernel/testing/non-empty.ts';

/**
 * Sessions of etcd 3.4.23 and, in `3.5`, of 3.5.16 that were recorded for what their etcdctl was seen to do where ours
 * did otherwise, or could.
 */
const FOLDER = fileURLToPath(new URL('./recorded', import.meta.url));

describe('what etcdctl and curl print is what the real ones printed', () => {
  it.each(nonEmpty(filesUnder(FOLDER, '.txt'), 'sessions').map((path) => [path.slice(FOLDER.length + 1), path]))('%s', (_name, path) => {
    const lines: string[] = [];
    expect(
      runEtcdConformance([path], (line) => lines.push(line)),
      lines.join('\n'),
    ).toEqual({ passed: 1, failed: 0 });
  });
});
