/**
 * Plain-data view of the simulation for the page. The simulation worker builds a frame after
 * running steps, and the page renders it without computing protocol facts. Times are in virtual µs,
 * IDs are hex strings, and members are identified by name.
 */

import type { Disruption, ProcessStatus } from '#base/process-status.ts';
import type { PanelRequests } from '#protocol/panel-request.ts';
import type { SafetyView } from '#protocol/safety.ts';

export type MemberRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';
export type VoteState = 'granted' | 'refused' | 'pending';

/** A peer's replication progress as tracked by the leader. */
export interface PeerProgress {
  readonly name: string;
  readonly state: 'probe' | 'replicate' | 'snapshot';
  readonly match: number;
  readonly next: number;
  readonly inflight: number;
  readonly paused: boolean;
  readonly active: boolean;
}

export interface MemberView {
  readonly name: string;
  /** Member ID in hex, as etcdctl prints it. */
  readonly id: string;
  /** 1-based position in the ring. */
  readonly number: number;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly life: ProcessStatus;
  /** Reason for the crash, if any. */
  readonly crash: string | undefined;
  readonly incarnation: number;
  readonly role: MemberRole;
  readonly learner: boolean;
  /** Whether it is a leader that a quorum of voters does not follow in its term. */
  readonly leadsWithoutQuorum: boolean;
  readonly term: number;
  readonly vote: string | undefined;
  readonly lead: string | undefined;
  readonly commit: number;
  readonly applied: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly revision: number;
  readonly compactRevision: number;
  /**
   * Election timer's reset and expiry times, in virtual µs. Undefined for a leader or a member that
   * is not up.
   */
  readonly timer:
    | { readonly startedAt: number; readonly firesAt: number; readonly ticks: number }
    | undefined;
  /** A candidate's vote requests by voter. Empty for other roles. */
  readonly votes: readonly { readonly name: string; readonly vote: VoteState }[];
  /** A leader's replication progress. Empty for other roles. */
  readonly progress: readonly PeerProgress[];
  /**
   * Set if a restart cannot recover the member, because it was removed or its disk is wiped or
   * corrupted.
   */
  readonly isLost?: true;
  /** Set while it reads a large data directory, and takes no part in Raft. */
  readonly isStarting?: true;
  /** Whether a disk write is in progress. */
  readonly saving: boolean;
  /** Active faults. Omitted if there are none. */
  readonly inForce?: MemberFaults;
  /**
   * Why the member exited on its own. It counts as dead after `crash-point`, and as crashed after
   * the other failures. `removed` is set for every former member that is down, however it stopped.
   */
  readonly ended?: 'assertion' | 'disk' | 'removed' | 'start' | 'crash-point';
  /** The reason that the member is down or has just started, unless `life` says it all. */
  readonly badge?: Disruption | 'restarted' | 'power-cycled';
  readonly log: LogView;
}

/**
 * Latency range in µs. Uniform unless `spiky`, which is usually near the minimum and occasionally
 * near the maximum.
 */
export interface LatencyView {
  readonly minMicros: number;
  readonly maxMicros: number;
  readonly spiky: boolean;
}

/** A skewed clock: its rate relative to simulation time, and its wall-clock offset in µs. */
export interface ClockView {
  readonly rate: number;
  readonly offsetMicros: number;
}

/** A member's active faults. */
export interface MemberFaults {
  /** WAL fsync and backend commit latencies, if they exceed the run's options. */
  readonly walLatency: LatencyView | undefined;
  readonly backendLatency: LatencyView | undefined;
  readonly full: boolean;
  readonly failFsync: boolean;
  /** Bytes of an unsynced write that will survive the next power loss. */
  readonly tear: number | undefined;
  /** Whether a bit was flipped on its disk. The member detects this at startup. */
  readonly corrupt: boolean;
  /** The armed crash point. */
  readonly armed: { readonly point: string; readonly powerLoss: boolean } | undefined;
  readonly clock: ClockView | undefined;
}

/** The visible part of a member's log. */
export interface LogView {
  /** Last index compacted into a snapshot, or 0 if none. */
  readonly compactedTo: number;
  /**
   * Last index written by bootstrap (configuration changes, the first empty entry, publishes and
   * the cluster version). These entries are drawn as one block.
   */
  readonly bootstrapTo: number;
  /** A bounded number of the newest cells, in ascending index order. */
  readonly cells: readonly LogCell[];
  /**
   * The entries that were replaced or truncated since the last command, or in the current lesson
   * step, in ascending index order. Omitted if there are none.
   */
  readonly overwritten?: readonly EntryView[];
}

export interface LogCell {
  readonly index: number;
  readonly term: number;
  readonly kind: 'normal' | 'empty' | 'conf-change' | 'cluster';
  /** Short content such as `a=1`, `del a`, `txn`, `+etcd-4`. */
  readonly label: string;
  readonly committed: boolean;
  readonly applied: boolean;
  /** Durable on this member's disk. */
  readonly stable: boolean;
}

/** An entry outside a log. Its index and term are 0 until a leader appends it. */
export type EntryView = Pick<LogCell, 'index' | 'term' | 'kind' | 'label'>;

/** The newest configuration that a member has applied. */
export interface MembershipView {
  /** Names of the voting members. One whose name is not known yet is listed by its ID. */
  readonly voters: readonly string[];
  /** Names of the learners, listed in the same way. */
  readonly learners: readonly string[];
  readonly quorum: number;
  /** The voters and learners that have never started, and so are not among a frame's members. */
  readonly unstarted: readonly string[];
  /** Names of the members that were removed, including those that have not learned of it. */
  readonly removed: readonly string[];
  /** The number of voters in each member's own configuration, or 0 if it has none yet. */
  readonly voterCounts: Readonly<Record<string, number>>;
  /** The cluster ID of each member that has one. Omitted if they are all the same. */
  readonly clusterIds?: Readonly<Record<string, string>>;
}

/** A candidate's or leader's count toward a quorum of the voters in its own configuration. */
export interface TallyView {
  readonly member: string;
  readonly subject: 'pre-vote' | 'vote' | 'entry' | 'read';
  /** The entry whose copies are counted. */
  readonly entry?: EntryView;
  /** The entry's term, or else the member's. */
  readonly term: number;
  readonly voters: number;
  readonly quorum: number;
  /** The votes or acknowledgments that the member has counted, including its own. */
  readonly counted: number;
  /** The votes or copies that exist, but that the member has not counted. */
  readonly uncounted: number;
  readonly refused: number;
  /**
   * With `earlier-term`, no number of copies commits the entry (Raft §5.4.2). With `failed`, it is
   * committed, but applying it returned an error. With `unelected`, the member leads a term that it
   * never won.
   */
  readonly outcome?: 'reached' | 'failed' | 'earlier-term' | 'unelected';
}

/** A message in flight between members, or between a client and a member. */
export interface MessageView {
  /** ID of its `message-sent` or call event. Stable while in flight. */
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly kind:
    | 'append'
    | 'append-ack'
    | 'append-nack'
    | 'heartbeat'
    | 'heartbeat-ack'
    | 'vote'
    | 'vote-grant'
    | 'vote-refusal'
    | 'pre-vote'
    | 'pre-vote-grant'
    | 'pre-vote-refusal'
    | 'snapshot'
    | 'timeout-now'
    | 'forward'
    | 'read-index'
    | 'read-index-answer'
    | 'non-raft'
    | 'call'
    | 'reply'
    | 'watch-event';
  /** The label of a message whose type a student defined. */
  readonly name?: string;
  readonly sentAt: number;
  readonly arrivesAt: number;
  /**
   * Set if the message is or will be lost. `at` is the fraction of the distance at which that
   * happens.
   */
  readonly lost:
    | { readonly at: number; readonly reason: 'cut' | 'loss' | 'dead' | 'tls' | 'dropped' }
    | undefined;
  readonly term: number;
  /** Number of entries carried. */
  readonly entries: number;
  /** The first few of those entries, or the write that a client requests. */
  readonly carried?: readonly EntryView[];
  /** All fields as short text under their Raft names, for the inspector. */
  readonly fields: readonly (readonly [string, string])[];
}

/** Count of additional messages of one kind on one link. */
export interface MessageOverflowView {
  readonly from: string;
  readonly to: string;
  readonly kind: MessageView['kind'];
  readonly count: number;
}

export interface ClientView {
  readonly name: string;
  readonly frozen: boolean;
  /** Current activity, such as `put foo bar`. */
  readonly activity: string | undefined;
  /** Set while that activity waits for an election. */
  readonly awaitsLeader?: true;
  readonly endpoint: string | undefined;
  /**
   * Set if the client retries every unanswered request. Omitted if it behaves like etcd's client.
   */
  readonly retry?: 'blind';
  /** Omitted unless the clock is skewed. */
  readonly clock?: ClockView;
}

/** A link with non-default settings. */
export interface LinkView {
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly note: string;
  readonly settings?: LinkSettingsView;
}

/** A link's network conditions. Probabilities range from 0 to 1. */
export interface LinkSettingsView {
  readonly latency: LatencyView | undefined;
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: number;
  /** Bytes per second, or 0 for unlimited. */
  readonly bandwidth: number;
}

/** An action that helps restore quorum. */
export type QuorumRemedy =
  | { readonly type: 'heal' }
  | { readonly type: 'thaw'; readonly member: string };

/** Facts for the headline. The page supplies the wording. */
export type Headline =
  /** `isEmpty` means that no member has been started. */
  | { readonly type: 'booting'; readonly isEmpty?: true }
  | {
      readonly type: 'no-leader';
      readonly electing: readonly string[];
      /** The current term, if its vote is split so that no member can win it. */
      readonly splitTerm?: number;
      readonly quorumPossible: boolean;
      /**
       * Smallest set of members whose restart would restore quorum. Empty if restarts are not
       * enough or not needed.
       */
      readonly rescue: readonly string[];
      /**
       * An action that is required if restarts are not enough. Omitted if healing or thawing cannot
       * help.
       */
      readonly remedy?: QuorumRemedy;
    }
  | {
      readonly type: 'leader';
      readonly leader: string;
      readonly term: number;
      readonly commit: number;
      /** Leaders of an earlier term that have lost their quorum. */
      readonly stale: readonly string[];
      /** Leaders of clusters with a different ID. Omitted if there are none. */
      readonly separate?: readonly string[];
    };

/** The settings in which a run differs from its preset. */
export interface PresetChanges {
  /** The release that the run started with, whose defaults the preset uses. */
  readonly profile: string;
  /** Each setting's flag without dashes, and its value as `play new` takes it. */
  readonly settings: readonly { readonly flag: string; readonly value: string }[];
}

export interface RunView {
  readonly engine: string;
  readonly profile: string;
  /** Set if the run started as in the Raft paper, at term 0 with empty logs. */
  readonly preset?: 'paper';
  /** Omitted if the run has the preset's settings. */
  readonly changes?: PresetChanges;
  readonly seed: number;
  /** The initial number of members. For a run that began empty, the number started so far. */
  readonly nodes: number;
  /** Increments with each new run in this tab. */
  readonly generation: number;
  /** Tick interval and base election timeout, in µs. */
  readonly heartbeatMicros: number;
  readonly electionMicros: number;
  /**
   * Where the run is stored. `browser` persists across visits, and `memory` lasts while the page is
   * open.
   */
  readonly storage: 'browser' | 'memory';
  /** Set if a planted bug lets a minority commit or acknowledge writes. */
  readonly ignoresQuorum?: true;
  /** The rules that `--break` turns off. Omitted if there are none. */
  readonly broken?: readonly string[];
}

export type PlaybackSpeed =
  | { readonly type: 'adaptive' }
  | { readonly type: 'fixed'; readonly rate: number }
  | { readonly type: 'fastest' };

export interface Frame {
  readonly run: RunView;
  /** Virtual time of the frame, in µs. */
  readonly now: number;
  /**
   * Current virtual µs per wall-clock µs. The page uses it to interpolate, but never past `until`.
   */
  readonly rate: number;
  /** Time of the next event. The page must not render beyond it. */
  readonly until: number;
  readonly playing: boolean;
  readonly pace: PlaybackSpeed;
  readonly members: readonly MemberView[];
  /** Omitted until a member knows its configuration. */
  readonly membership?: MembershipView;
  /** At most one for each candidate or leader. Omitted if there are none. */
  readonly tallies?: readonly TallyView[];
  readonly clients: readonly ClientView[];
  /** Omitted unless the Client panel has something to show. */
  readonly requests?: PanelRequests;
  readonly messages: readonly MessageView[];
  /**
   * In-flight messages omitted from `messages` because there are too many, counted by link and
   * kind.
   */
  readonly crowd: readonly MessageOverflowView[];
  readonly links: readonly LinkView[];
  /** Names on each side of the current partition, or empty if there is none. */
  readonly partition: readonly (readonly string[])[];
  readonly headline: Headline;
  /** False once any safety property has been violated. */
  readonly safe: boolean;
  /** Status of each monitored property, in the order of `SAFETY_GROUPS`. */
  readonly safety: readonly SafetyView[];
  /** Set if the `objects` query may find a lock, a lease, a watch or a nearly full quota. */
  readonly hasObjects?: true;
  /** Set while traffic replaces the newest entries and events faster than anyone can read them. */
  readonly hasHeavyTraffic?: true;
  /**
   * Latest simulated time on this branch, in virtual µs. Equals `now` unless the past is being
   * viewed or replayed.
   */
  readonly head: number;
  /** Whether a past time is being viewed. The run itself stays at its head. */
  readonly isRewound: boolean;
  /** Earliest viewable time on this branch, in virtual µs. It is 0 until history is discarded. */
  readonly since: number;
}

/** Wall time between frames when the user prefers reduced motion. */
export const REDUCED_MOTION_MILLIS = 250;

/** Wall time that the members take to move to a new layout. */
export const GLIDE_MILLIS = 500;
