import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { unpack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const STORED = new URL('../../../e2e/released/version-violations-1/wiped.storage', import.meta.url);

const VIOLATION = {
  property: 'linearizability',
  detail: 'returned revision 2, but revision 3 was returned before the request started',
  message: { kind: 'staleRevision', values: { revision: '2', floor: '3' } },
};

it('shows a violation of format 1 in the Safety panel and the feed', async () => {
  const page = await new Page(new FakeStorage(unpack(readFileSync(STORED)))).boot();
  const expected: unknown = expect.objectContaining(VIOLATION);
  expect(page.frame.safety.map(({ violation }) => violation)).toContainEqual(expected);
  expect(page.feed.map(({ fact }) => fact)).toContainEqual(expected);
});
