/**
 * Cluster membership: the voters and learners. Configurations are immutable (see conf-changer.ts),
 * and their ID lists are sorted.
 */

import type { NodeId } from '#base/brand.ts';
import type { ConfState } from '#etcd/raft/state.ts';

/**
 * The active configuration. conf-changer.ts maintains these invariants:
 * - Learners are in neither voter half.
 * - `learnersNext` is a subset of `outgoing`.
 * - Unless joint, `outgoing` and `learnersNext` are empty and `autoLeave` is false.
 */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** The outgoing half of a joint configuration; otherwise empty. */
  readonly outgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly learnersNext: readonly NodeId[];
  /** Whether to leave the joint configuration automatically once it is applied. */
  readonly autoLeave: boolean;
}

export const EMPTY_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

export const compareIds = (a: NodeId, b: NodeId): number => (a < b ? -1 : a > b ? 1 : 0);

/** Returns the IDs sorted and deduplicated. */
export const sortedIds = (ids: Iterable<NodeId>): NodeId[] => [...new Set(ids)].sort(compareIds);

/** Returns whether the configuration is joint and so needs two majorities. */
export const isJoint = (config: Configuration): boolean => config.outgoing.length > 0;

/** Returns whether `id` is a voter in either half. */
export const isVoter = (config: Configuration, id: NodeId): boolean =>
  config.voters.includes(id) || config.outgoing.includes(id);

/** Returns whether `id` is a learner. Nodes in `learnersNext` do not count yet. */
export const isLearner = (config: Configuration, id: NodeId): boolean =>
  config.learners.includes(id);

/** Returns the voters of both halves, sorted. */
export const voterIds = (config: Configuration): readonly NodeId[] =>
  config.outgoing.length === 0 ? config.voters : sortedIds([...config.voters, ...config.outgoing]);

/** Returns all nodes that a leader replicates to, sorted. */
export const trackedIds = (config: Configuration): readonly NodeId[] =>
  sortedIds([...config.voters, ...config.outgoing, ...config.learners]);

/** Returns whether `id` is in {@link trackedIds}. */
export const isTracked = (config: Configuration, id: NodeId): boolean =>
  isVoter(config, id) || isLearner(config, id);

/** Converts a configuration to the form stored in snapshots. */
export const toConfState = (config: Configuration): ConfState => ({
  voters: config.voters,
  votersOutgoing: config.outgoing,
  learners: config.learners,
  learnersNext: config.learnersNext,
  autoLeave: config.autoLeave,
});

const sameIds = (a: readonly NodeId[], b: readonly NodeId[]): boolean => {
  const x = a.toSorted(compareIds);
  const y = b.toSorted(compareIds);
  return x.length === y.length && x.every((id, i) => id === y[i]);
};

/** Returns whether two ConfStates are equal, ignoring order. */
export const isSameConfState = (a: ConfState, b: ConfState): boolean =>
  sameIds(a.voters, b.voters) &&
  sameIds(a.votersOutgoing, b.votersOutgoing) &&
  sameIds(a.learners, b.learners) &&
  sameIds(a.learnersNext, b.learnersNext) &&
  a.autoLeave === b.autoLeave;
