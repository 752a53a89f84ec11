/** The member menu entries that a fault declares. The simulator and the page share this type. */

/** A condition on a member. A `running` member is either `up` or `frozen`. */
export type MemberCondition = 'stopped' | 'running' | 'up' | 'frozen' | 'not-leader' | 'has-peers';

export type FaultSubmenu = 'disk' | 'clock' | 'crash';

/** A menu entry that runs `play FAULT MEMBER [FLAGS]`. */
export interface FaultMenuEntry {
  /** Unique among all faults. It is also the key of the label in `controls.entries`. */
  readonly id: string;
  /** The key of the label, if it differs from `id`. */
  readonly label?: string;
  /** The argument for a label that is a function. */
  readonly value?: number;
  /** Whether to show `id` itself in every language, as for the name of a crash point. */
  readonly verbatim?: true;
  readonly flags?: string;
  /** Defaults to the top level of the member menu. */
  readonly submenu?: FaultSubmenu;
  /** The position of the entry's group, starting at 0. Groups are displayed with separators. */
  readonly group?: number;
  /** The entry is offered only while all of these conditions hold. */
  readonly when?: readonly MemberCondition[];
}
