/**
 * An item of the run that the user has selected and the simulation worker can explain. Plain data.
 * Event IDs are trace IDs, as in feed items, flights and messages.
 */

/** Members, clients and keys are identified by name, and leases by hex ID. */
export type Selection =
  | { readonly type: 'member'; readonly name: string }
  /** A peer message, call, response or watch event, identified by the event that sent it. */
  | { readonly type: 'message'; readonly id: number }
  /** An entry in a specific member's log. */
  | {
      readonly type: 'entry';
      readonly member: string;
      readonly index: number;
      readonly term: number;
    }
  /** A trace event. `at` is its time in virtual µs. */
  | { readonly type: 'event'; readonly id: number; readonly at: number }
  /** A client request, identified by the event that opened its call. */
  | { readonly type: 'request'; readonly id: number }
  /** One direction of a link between members. */
  | { readonly type: 'link'; readonly from: string; readonly to: string }
  | { readonly type: 'client'; readonly name: string }
  | { readonly type: 'key'; readonly key: string }
  /** A watch on a member. `client` is a name, and `call` and `watch` are trace numbers. */
  | {
      readonly type: 'watch';
      readonly member: string;
      readonly client: string;
      readonly call: number;
      readonly watch: number;
    }
  | { readonly type: 'lease'; readonly id: string }
  | { readonly type: 'term'; readonly term: number };

/** Returns a string that uniquely identifies a selection. */
function selectionKey(selection: Selection): string {
  const parts: readonly (string | number)[] = Object.values(selection);
  return parts.join('\n');
}

/** Returns whether two selections are equal or both undefined. */
export function isSameSelection(a: Selection | undefined, b: Selection | undefined): boolean {
  return a === undefined || b === undefined ? a === b : selectionKey(a) === selectionKey(b);
}

/** Returns the selected member's name, or undefined if the selection is not a member. */
export function selectedMember(selection: Selection | undefined): string | undefined {
  return selection?.type === 'member' ? selection.name : undefined;
}
