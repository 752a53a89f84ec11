import type { KeyCopies } from '#protocol/data/key-copies.ts';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { RunIllustration } from '#protocol/lesson-picture.ts';

/** The members' stored values. They travel with a frame, so that both show the same moment. */
export interface StoredValues {
  /** The Client panel's table, once the page has called `followKeys`. */
  readonly table?: KeyCopies | undefined;
  /** The run's picture and its clients' requests, unless a built-in lesson is open. */
  readonly illustration?: RunIllustration | undefined;
  /** The values of the key that the picture shows. */
  readonly pictured?: MemberStates | undefined;
  /** Whether any running member has authentication enabled. Undefined if none can be asked. */
  readonly hasAuth?: boolean | undefined;
}
