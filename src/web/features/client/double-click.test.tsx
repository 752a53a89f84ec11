// @vitest-environment happy-dom
import type { JSX } from 'react';
import { flushSync } from 'react-dom';
import { expect, it } from 'vitest';
import { QuickPut } from '#web/features/client/QuickPut.tsx';
import { RequestForm } from '#web/features/client/RequestForm.tsx';
import { openLivePage } from '#web/features/testing/live-page.tsx';
import { useSingleAction } from '#web/shared/hooks/use-single-action.ts';
import { shownRequests } from '#web/store/requests/shown-requests.ts';

function Guarded({ children }: { readonly children: JSX.Element }): JSX.Element {
  useSingleAction();
  return children;
}

it.each([
  ['Send', <RequestForm key="form" />],
  ['Put', <QuickPut key="quick" />],
])('sends one request for a double click on %s, and two for two clicks', async (name, content) => {
  const page = await openLivePage(<Guarded>{content}</Guarded>);
  const button = await page.button(name);
  const click = (detail: number): boolean =>
    flushSync(() =>
      button.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, detail })),
    );
  for (const detail of [1, 2]) click(detail);
  expect(shownRequests(page.store.getState())).toHaveLength(1);
  for (const detail of [1, 1]) click(detail);
  expect(shownRequests(page.store.getState())).toHaveLength(3);
});
