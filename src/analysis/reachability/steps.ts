/**
 * A run as the steps that a reader follows. Members are indexes into the sketch, and terms and
 * entries are numbered as in the sketch.
 */

/** A range of entries that a leader appends. It is empty if `to` is below `from`. */
interface Appended {
  readonly from: number;
  readonly to: number;
}

export type RunStep =
  /** Includes the entries that the leader appends before it replicates any. */
  | ({
      readonly type: 'elect';
      readonly member: number;
      readonly term: number;
      readonly voters: readonly number[];
    } & Appended)
  | ({ readonly type: 'append'; readonly member: number } & Appended)
  | {
      readonly type: 'replicate';
      readonly member: number;
      readonly followers: readonly number[];
      readonly to: number;
    }
  /** An election whose vote requests are lost. */
  | { readonly type: 'campaign'; readonly member: number; readonly term: number }
  | { readonly type: 'stop'; readonly members: readonly number[] };

/** A scenario that ends in a sketched state. */
export interface SketchScenario {
  readonly lines: readonly string[];
  /** Each step is complete once the first `lineCount` lines have run. */
  readonly steps: readonly { readonly step: RunStep; readonly lineCount: number }[];
  /** The entries and terms that a new cluster uses up before the sketched ones. */
  readonly bootstrap: { readonly entries: number; readonly terms: number };
}

/** A simulated member's state. Term 0 is the time before the sketch's first term. */
export interface ReplayedMember {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'down';
  readonly term: number;
  /** The terms of its entries. */
  readonly log: readonly number[];
  /** Its own commit index, which can lag behind the leader's. */
  readonly committed: number;
}

export interface ReplayedStep {
  readonly step: RunStep;
  /** The virtual time at which the step is complete, in µs. */
  readonly at: number;
  readonly before: readonly ReplayedMember[];
  readonly after: readonly ReplayedMember[];
}

/** The outcome of running a {@link SketchScenario} in the simulator. */
export type Replay =
  | { readonly type: 'ok'; readonly steps: readonly ReplayedStep[] }
  | { readonly type: 'error'; readonly message: string };
