/**
 * Page-side code that replies to other tabs' roll calls (roll-call.ts) while the worker is busy.
 * A second worker could outlive the page, and would then keep the run from the reloaded tab.
 */

export const QUERY = 'whose?';

/** The IDs of a tab's runs. It is an array, because tabs of earlier releases expect one. */
export type Reply = readonly string[] & { readonly tab?: string };

/** The worker's message to its page whenever it takes or releases a run. */
export interface HeldRuns {
  readonly channel: string;
  readonly tab: string;
  readonly ids: readonly string[];
}

/** Returns a listener for the worker's messages. */
export function answerRollCalls(): (event: MessageEvent<HeldRuns>) => void {
  let others: BroadcastChannel | undefined;
  return ({ data: { channel, tab, ids } }) => {
    if (others?.name !== channel) {
      others?.close();
      others = new BroadcastChannel(channel);
    }
    const reply: Reply = Object.assign([...ids], { tab });
    others.onmessage = ({ data }) => {
      if (data === QUERY) others?.postMessage(reply);
    };
  };
}
