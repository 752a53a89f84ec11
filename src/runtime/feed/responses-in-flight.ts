/** Holds back a success until the user's client has the response, which may never arrive. */

import type { FeedItem } from '#protocol/feed.ts';

/** Checkpoints store these fields. */
export interface HeldResponse {
  readonly call: number;
  readonly item: Omit<FeedItem, 'seq' | 'at'>;
}

/** More than the user's client can wait for. The feed can miss the end of a call. */
const HELD_MAX = 100;

/** Mutable. Owned by the feed. */
export class ResponsesInFlight {
  held: readonly HeldResponse[] = [];

  hold(response: HeldResponse): void {
    // A retried call keeps its number.
    this.take(response.call);
    this.held = [...this.held, response].slice(-HELD_MAX);
  }

  /** Returns the response to a call that has ended, and forgets it. */
  take(call: number): HeldResponse['item'] | undefined {
    const response = this.held.find((each) => each.call === call);
    if (response !== undefined) this.held = this.held.filter((each) => each !== response);
    return response?.item;
  }
}
