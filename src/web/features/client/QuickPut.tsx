/** A write in one click, for a presenter who has no time to fill in a form. */

import type { JSX } from 'react';
import { MemberSelect } from '#web/features/client/RequestForm.tsx';
import { freshValue } from '#web/features/client/suggested-value.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { useIsFull } from '#web/features/client/use-shown-requests.ts';

const PUT = { method: 'put', key: 'x', value: '' } as const;

export function QuickPut(): JSX.Element {
  const { client } = useMessages();
  const { store, actions } = usePage().playground;
  const isFull = useIsFull();
  const put = (): void => {
    const state = store.getState();
    actions.request({ ...PUT, value: freshValue(state, PUT.key) }, state.endpoint);
  };
  return (
    <>
      <Button aria-disabled={isFull} title={isFull ? client.tooMany : undefined} onClick={put}>
        {client.methods.put}
      </Button>
      <MemberSelect input={PUT} />
    </>
  );
}
