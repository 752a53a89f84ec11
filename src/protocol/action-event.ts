/** The outcome of one fault or repair. It is derived from the feed, and never stored. */

export type ActionEvent = { readonly type: 'action' } & (
  | {
      readonly kind: 'members';
      readonly change: MemberChange;
      readonly members: readonly string[];
    }
  /** Both directions between all `ends`, which are all members if `isAll`. */
  | {
      readonly kind: 'links';
      readonly ends: readonly string[];
      readonly isAll: boolean;
      readonly setting: string;
    }
  /** Every link from one group to another. */
  | {
      readonly kind: 'link-group';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly isTwoWay: boolean;
      readonly setting: string;
    }
  | { readonly kind: 'timers'; readonly members: readonly string[]; readonly isAligned: boolean }
  /** `delay` is a duration such as `50 ms`, and is empty for the other changes. */
  | { readonly kind: 'message'; readonly change: MessageChange; readonly delay: string }
  | {
      readonly kind: 'repaired';
      readonly cleared: readonly ClearedFault[];
      readonly restarted: readonly string[];
    }
  /** A repair left these members with a wiped or corrupt disk. */
  | { readonly kind: 'unrepaired'; readonly members: readonly string[] }
);

export type ClearedFault =
  | 'network'
  | 'freeze'
  | 'timers'
  | 'disk'
  | 'clock'
  | 'crash-point'
  | 'retries';

export type MemberChange =
  | 'killed'
  | 'lost-power'
  | 'restarted'
  | 'frozen'
  | 'thawed'
  | 'timed-out';

export const MESSAGE_CHANGES = ['drop', 'deliver', 'duplicate', 'delay'] as const;
export type MessageChange = (typeof MESSAGE_CHANGES)[number];
