/** Versions of a member's checkpoint. See docs/internals/storage.md before changing a field. */

/** The oldest readable version and the current one. */
export const FORMAT_VERSIONS = { oldest: 10, newest: 19 };

/** The first version that contains each addition. */
export const SINCE = {
  /** Per-method call metrics. */
  callMetrics: 11,
  /** Mixed-version clusters. */
  memberVersions: 12,
  /** Request duration metrics. */
  requestDurations: 13,
  /** Call deadlines, trailers and the recovered commit index. */
  deadlines: 14,
  /** Peer port calls, rare-event metrics and disconnected peers. */
  rareEvents: 15,
  /** Call and compaction durations, and unanswered messages. */
  callDurations: 16,
  /** Forwarding attempts, recent connections and calls blocked by the backend. */
  attempts: 17,
  /** Background work on a large store. */
  jobs: 18,
  /** Requests by the client's API version. */
  clientVersions: 19,
};
