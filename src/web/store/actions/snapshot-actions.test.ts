import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { isSnapshot } from '#web/store/actions/snapshot-actions.ts';

const packed = readFileSync('src/runtime/share/testdata/etcd-3.5.db.gz');

it.each([
  ['a snapshot', gunzipSync(packed), true],
  ['a compressed one', packed, true],
  ['one that is cut off', packed.subarray(0, 1000), true],
  ['text', Buffer.from('play new\n'), false],
  ['what only begins as if it were compressed', Buffer.from([0x1f, 0x8b, 1, 2, 3]), false],
  ['nothing', Buffer.alloc(0), false],
])('isSnapshot classifies %s by its first bytes', async (_, bytes, expected) => {
  expect(await isSnapshot(new File([new Uint8Array(bytes)], 'file'))).toBe(expected);
});
