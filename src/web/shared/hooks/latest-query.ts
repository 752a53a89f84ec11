/**
 * Throttles queries to the simulation worker that track the displayed state. Queries run one at a
 * time with a delay after each. The latest one always runs eventually, even if no further frame
 * arrives.
 */

/** Options for one kind of query. */
export interface LatestQueryOptions<Q> {
  /**
   * Runs a query and stores its result. A failure affects only this query, because engine failures
   * have their own banner.
   */
  readonly ask: (question: Q) => Promise<void>;
  /** Returns true if two queries are equivalent. */
  readonly isSame: (a: Q, b: Q) => boolean;
  /** Wall-clock delay between queries, in ms. */
  readonly restMillis: number;
  /** Returns true if the delay before this query should be skipped. */
  readonly isUrgent?: (question: Q, after: Q) => boolean;
}

/** Sets the latest query. Pass undefined to stop querying. */
export type SetQuery<Q> = (question: Q | undefined) => void;

/** Interval at which a delay checks for an urgent query, in ms. */
const STEP_MILLIS = 40;

/**
 * Creates a query runner. Queries set while another is in flight wait for it, and only the latest
 * of them runs.
 */
export function latestQueryRunner<Q>({
  ask,
  isSame,
  restMillis,
  isUrgent = () => false,
}: LatestQueryOptions<Q>): SetQuery<Q> {
  let newest: Q | undefined;
  let busy = false;
  const rest = async (asked: Q): Promise<void> => {
    for (
      let waited = 0;
      waited < restMillis && !(newest !== undefined && isUrgent(newest, asked));
      waited += STEP_MILLIS
    ) {
      await new Promise((resolve) => {
        setTimeout(resolve, STEP_MILLIS);
      });
    }
  };
  const run = async (): Promise<void> => {
    let asked: Q | undefined;
    while (newest !== undefined && (asked === undefined || !isSame(newest, asked))) {
      asked = newest;
      try {
        await ask(asked);
      } catch {
        // Engine failures are reported by their own banner.
      }
      await rest(asked);
    }
    // This runs in the same tick as the last read of `newest`, so no query can slip in between.
    busy = false;
  };
  return (question) => {
    newest = question;
    if (busy || question === undefined) return;
    busy = true;
    void run();
  };
}
