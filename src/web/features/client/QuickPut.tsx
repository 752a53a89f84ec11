/** A write in one click, for a presenter who has no time to fill in a form. */

import type { JSX } from 'react';
import { MemberSelect } from '#web/features/client/RequestForm.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { ACTIVE_REQUESTS_MAX, type PlaygroundState } from '#web/store/state.ts';

const PUT = { method: 'put', key: 'x', value: '' } as const;
/** Numbers would look like terms and indexes. */
const FRUITS = ['fig', 'pear', 'kiwi', 'mango', 'melon', 'plum', 'lime', 'apple', 'peach', 'grape'];

/** Returns an unused value. It checks the logs too, because a reload forgets the requests. */
function freshValue({ frame, requests }: PlaygroundState): string {
  const writes = new Set([
    ...requests.map(({ input }) => (input.method === 'put' ? `${input.key}=${input.value}` : '')),
    ...(frame?.members ?? []).flatMap(({ log }) => log.cells.map(({ label }) => label)),
  ]);
  for (let round = 1; ; round++) {
    const values = FRUITS.map((fruit) => (round === 1 ? fruit : `${fruit}${round}`));
    const fresh = values.find((value) => !writes.has(`${PUT.key}=${value}`));
    if (fresh !== undefined) return fresh;
  }
}

export function QuickPut(): JSX.Element {
  const { client } = useMessages();
  const { store, actions } = usePage().playground;
  const isFull = useAppState(
    ({ requests }) => requests.filter(({ output }) => output.busy).length >= ACTIVE_REQUESTS_MAX,
  );
  const put = (): void => {
    const state = store.getState();
    actions.request({ ...PUT, value: freshValue(state) }, state.endpoint);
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
