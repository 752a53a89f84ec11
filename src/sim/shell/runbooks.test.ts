/**
 * Scripts that do what runbooks do: backups, health checks, locks, imports. `testdata/runbooks.txt` has each of them
 * with what bash printed with a real etcd 3.5.16 and its etcdctl, and the exit code after `---`.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const scripts = readFileSync(new URL('./testdata/runbooks.txt', import.meta.url), 'utf8')
  .split(/^=== /m)
  .slice(1)
  .map((text) => {
    const [, name = '', script = '', code = '', stdout = ''] =
      /^(.*)\n([^]*?)^--- (\d+)\n([^]*)$/m.exec(text) ?? [];
    return { name, script, code: Number(code), stdout };
  });

describe('a script prints what it prints beside a real etcd', () => {
  it.each(scripts)('$name', ({ script, code, stdout }) => {
    const lab = new ShellFixture({ newerGateway: true });
    lab.line(`cat > script.sh <<'END OF SCRIPT'\n${script}END OF SCRIPT`);
    expect(lab.line('bash script.sh')).toMatchObject({ stdout, code });
  });
});
