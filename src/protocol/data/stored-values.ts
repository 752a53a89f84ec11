import type { KeyCopies } from '#protocol/data/key-copies.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';

/** The members' stored values. They travel with a frame, so that both show the same moment. */
export interface StoredValues {
  /** The Client panel's table, once the page has called `followKeys`. */
  readonly table?: KeyCopies | undefined;
  /** The values of the key that a lesson's picture shows. */
  readonly pictured?: MemberStates | undefined;
  /** Whether any running member has authentication enabled. Undefined if none can be asked. */
  readonly hasAuth?: boolean | undefined;
}
