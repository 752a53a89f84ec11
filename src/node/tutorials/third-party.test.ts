/** Pastes the code blocks of other people's tutorials, which are not part of the repository. */

import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import type { Example } from '#node/tutorials/examples.ts';
import { runSection } from '#node/tutorials/run-examples.ts';

const FOLDER = new URL('../../../../shared/tutorials/', import.meta.url);

interface Tutorial {
  readonly file: string;
  /** Text that pasting a code block must print, by the block's index in the file. */
  readonly says: Readonly<Record<number, string>>;
  /** The block that starts a server in place of the running one. */
  readonly starts?: number;
  readonly v2?: true;
}

const INSTALLED = 'are already installed';
const NO_LEASE = 'requested lease not found';

const TUTORIALS: readonly Tutorial[] = [
  {
    file: '000_598da2d901b82c05.txt',
    starts: 0,
    says: { 0: 'is healthy', 1: 'there are no containers here' },
  },
  {
    file: '001_c0f58b8e81ed8ff8.txt',
    says: {
      0: 'OK\n',
      1: NO_LEASE,
      3: 'foo\nbar\n',
      4: '\\x66\\x6f\\x6f\n',
      5: 'bar\n',
      6: 'foo\nbar\n',
      7: 'OK\n'.repeat(6),
      8: '/etcd\n\n',
      9: '1\n',
      10: '0\n',
      11: 'granted with TTL(20s)',
    },
  },
  {
    file: '002_2fb3d6ea0c420ddc.txt',
    starts: 2,
    says: {
      0: INSTALLED,
      1: INSTALLED,
      2: 'nohup.out',
      4: 'etcd\n1\n',
      5: 'OK\nOK\n',
      6: '1}\n',
      7: '2}\n',
      9: 'OK\n1\n',
    },
  },
  {
    file: '003_d13aa26a448b07ed.txt',
    says: {
      1: 'OK\nfoo\nbar\n',
      2: 'OK\n',
      3: 'foo\nbar\n',
      4: 'bar\n',
      7: 'granted with TTL(10s)',
      8: NO_LEASE,
      9: 'use `/v3` instead',
    },
  },
  {
    file: '004_c2941be67339696e.txt',
    v2: true,
    says: {
      3: INSTALLED,
      17: 'runs only shell scripts',
      34: ', started, ',
      35: '"etcdserver":"3.5',
      36: 'Failed to connect',
      42: '"etcdserver": "3.5',
      43: '"action": "set"',
      44: '"action": "get"',
      45: '"prevNode"',
      53: '"action": "create"',
      54: '"nodes"',
      66: '"members"',
    },
  },
];

describe('third-party tutorials print the expected text', () => {
  it.for(TUTORIALS)('$file', async ({ file, says, starts, ...cluster }, context) => {
    const path = new URL(file, FOLDER);
    skipIfMissing(context, {
      isMissing: !existsSync(path),
      skipReason: 'the third-party tutorials are not in ../shared/tutorials',
    });
    const blocks = [...readFileSync(path, 'utf8').matchAll(/```.*\n([^]*?)```/g)];
    const examples = Object.entries(says).map(([index, text]): Example => ({
      id: `block ${index}`,
      paste: elementAt(elementAt(blocks, Number(index)), 1),
      outcome: 'works',
      says: [text],
      ...(Number(index) === starts ? { conflicts: true, wait: 3000 } : {}),
    }));
    const results = await runSection({ title: file, nodes: 1, examples, ...cluster });
    expect(results.filter(({ missing }) => missing.length > 0)).toEqual([]);
  });
});
