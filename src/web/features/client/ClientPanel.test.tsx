// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { ClientPanel } from '#web/features/client/ClientPanel.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';
import { isRunning, shownRequests } from '#web/store/requests/shown-requests.ts';
import type { RequestDraft } from '#web/store/state.ts';

const AUTH = 'etcdctl user add root:s3cret; etcdctl user grant-role root root; etcdctl auth enable';

async function open(line: string) {
  const page = await openLivePage(<ClientPanel />);
  await page.type(line);
  const send = async (draft: Partial<RequestDraft>): Promise<void> => {
    flushSync(() => page.actions.editRequest(draft));
    (await page.button('Send')).click();
    await page.until(() => !shownRequests(page.store.getState()).some(isRunning));
  };
  return { ...page, send };
}

it('names the user of a response after the form has changed, and shows no password', async () => {
  const page = await open(`etcdctl put k v; ${AUTH}`);
  await page.send({ method: 'get', key: 'k' });
  await page.fill('Run commands as', 'root:s3cret');
  await page.shows('get k without a user → Error');
  await page.send({});
  await page.fill('Run commands as', "ann:it's mine");
  await page.shows('get k as root → v');
  await page.shows("--user='ann:***' get k");
  expect(page.element.textContent).not.toMatch(/s3cret|mine/);
});

it('names the member of a response once the form has a different one', async () => {
  const page = await open('true');
  flushSync(() => page.actions.setEndpoint('etcd-1'));
  await page.send({ method: 'put', key: 'k', value: 'v' });
  await page.shows('put k v → OK');
  expect(page.element.textContent).not.toContain('Sent earlier');
  flushSync(() => page.actions.setEndpoint('etcd-2'));
  await page.shows('Sent earlier, to etcd-1:put k v → OK');
});

it('shows the options of a request in its response', async () => {
  const page = await open('etcdctl put a1 v; etcdctl put a2 v');
  await page.send({ method: 'get', key: 'a', prefix: true, serializable: true });
  await page.shows('get a --prefix --consistency=s → 2 keys');
  await page.send({ method: 'del' });
  await page.shows('del a --prefix → Deleted 2 keys');
  await page.send({ method: 'get', key: 'a'.repeat(60), serializable: false });
  await page.shows('a… --prefix → 0 keys');
});
