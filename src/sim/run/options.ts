/**
 * The cluster, network and disk settings that are fixed for a run. A run is (engine version, seed,
 * options, timed commands), so these are plain, validated data with explicit limits.
 */

import * as v from 'valibot';

import type { MemberConfig, PresetCluster } from '#etcd/server/contract/step.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';
import type { InPlayNew, LatencyRange, RunOptionsInput } from '#terminal/sim-command.ts';
import { MICROS_PER_SECOND, millis } from '#base/brand.ts';
import {
  DEFAULT_PROFILE,
  profileOf,
  PROFILES,
  releaseOf,
  type EtcdVersion,
} from '#base/etcd-version.ts';
import {
  collectSettings,
  CORE_DEFAULTS,
  nestSettings,
  SHARED_SETTINGS,
  type CoreSettings,
  type ExtraSettings,
  type FlatSettings,
} from '#etcd/api/settings/values.ts';
import { CORE_SCHEMAS, settingSchema, sharedSettingsSchema } from '#sim/run/launch-schema.ts';
import { NEW_SETTINGS } from '#terminal/play/play-settings.ts';
import { CORE_SETTINGS } from '#etcd/api/settings/table.ts';
import { atLevel, NEWEST_LEVEL, type Compatibility } from '#base/compatibility-level.ts';

/** The server settings among these options apply to every member. */
export interface RunOptions
  extends Compatibility, CoreSettings<InPlayNew>, Partial<ExtraSettings<InPlayNew>> {
  readonly profile: EtcdVersion;
  /** Initial number of members, up to 9. With 0, members come only from later commands. */
  readonly nodes: number;
  /** Unix milliseconds at virtual time 0. */
  readonly epochMillis: number;
  readonly checkQuorum: boolean;
  readonly storage: 'sync' | 'async';
  readonly walSegmentBytes: number;
  /** Unlike other extra settings, this one is stored even if it is not given. */
  readonly enableV2: boolean;
  /**
   * Uses etcd 3.6's JSON gateway on every member, like Debian's build of 3.5. Needed for recorded
   * sessions.
   */
  readonly newerGateway?: true;
  /**
   * The client port that the first member advertises inside the simulation (2379 by default, which
   * it always listens on too). Each further member's port is 100 higher. The host's ports are
   * separate: see `sim/external-clients/member-ports.ts`.
   */
  readonly clientPort?: number;
  /**
   * Delivers messages at their exact time instead of the next whole millisecond, so that a request
   * can take only a few microseconds.
   */
  readonly timeGrid?: false;
  /**
   * Makes etcdctl with several endpoints leave a frozen member or a learner. New runs have it. Runs
   * from earlier releases do not, and must replay without it.
   */
  readonly failover?: true;
  /**
   * Makes etcdctl log in again while a command runs, and use up its retries on a learner if no
   * other endpoint is up. Like `failover`, it is missing from the runs of earlier releases.
   */
  readonly clientRetries?: true;
  /** One-way latency between members. */
  readonly peerLatency: LatencyRange;
  /** One-way latency between a client and a member. */
  readonly clientLatency: LatencyRange;
  /** Latency of a WAL fsync. */
  readonly walLatency: LatencyRange;
  /** Latency of a backend commit. */
  readonly backendLatency: LatencyRange;
  /** Latency of writing a snapshot file. */
  readonly snapshotLatency: LatencyRange;
  /** Rules deliberately broken in every member, to verify that the checkers detect it. */
  readonly broken: readonly BrokenRule[];
  /** `paper` starts the members at term 0 with empty logs, as in the Raft paper. */
  readonly preset?: 'paper';
  /** Members reject requests from an earlier term, as in Figure 2 of the Raft paper. */
  readonly rejectStaleTerms?: true;
  /** Members follow Figure 2's rules for election timers, rejected candidates and late votes. */
  readonly paperElections?: true;
  /** The most entries in one AppendEntries message. */
  readonly maxAppendEntries?: number;
  /** The server settings that the other options cannot express. */
  readonly settings?: FlatSettings;
}

/** 2024-01-01T00:00:00Z. */
const EPOCH_MILLIS = 1_704_067_200_000;
const range = (minMs: number, maxMs: number): LatencyRange => ({
  minMicros: millis(minMs),
  maxMicros: millis(maxMs),
});

/** Returns a profile's defaults. These fields and their order are part of every trace. */
export function defaultRunOptions(profile: EtcdVersion = DEFAULT_PROFILE): RunOptions {
  return {
    profile,
    nodes: 3,
    epochMillis: EPOCH_MILLIS,
    preVote: releaseOf(profile).preVote,
    checkQuorum: true,
    heartbeatMicros: CORE_DEFAULTS.heartbeatMicros,
    electionMicros: CORE_DEFAULTS.electionMicros,
    storage: 'sync',
    snapshotCount: releaseOf(profile).snapshotCount,
    snapshotCatchUpEntries: CORE_DEFAULTS.snapshotCatchUpEntries,
    maxRequestBytes: CORE_DEFAULTS.maxRequestBytes,
    maxTxnOps: CORE_DEFAULTS.maxTxnOps,
    quotaBackendBytes: CORE_DEFAULTS.quotaBackendBytes,
    walSegmentBytes: 64 * 1000 * 1000,
    enableV2: false,
    peerLatency: range(2, 8),
    clientLatency: range(1, 2),
    walLatency: range(1, 3),
    backendLatency: range(2, 6),
    snapshotLatency: range(5, 15),
    broken: [],
  };
}

/** Returns the defaults of a profile, as changed by a preset. */
export function presetRunOptions(
  preset: RunOptions['preset'],
  profile?: EtcdVersion,
): Omit<RunOptions, 'preset'> {
  const base = defaultRunOptions(profile);
  return preset === undefined ? base : { ...base, nodes: 5, preVote: false, checkQuorum: false };
}

export const whole = (min: number, max: number) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
/** Leaves room for the ports of nine members. */
const CLIENT_PORT_MAX = 64_000;
const LATENCY_MICROS_MAX = 60 * MICROS_PER_SECOND;

/** An ordered latency range in whole µs, up to one minute. */
export const latencySchema = v.pipe(
  v.object({
    minMicros: whole(0, LATENCY_MICROS_MAX),
    maxMicros: whole(0, LATENCY_MICROS_MAX),
    spiky: v.exactOptional(v.literal(true)),
  }),
  v.check((r) => r.minMicros <= r.maxMicros, 'a latency range must have min <= max'),
);

/** The settings that a run stores only if `play new` was given their flags. */
const OPTIONAL_SETTINGS = NEW_SETTINGS.filter(({ field }) => !(field in defaultRunOptions()));

/** Accepts either name of a release, and returns the stored one. */
export const profileSchema = v.pipe(
  v.unknown(),
  v.transform((name) => profileOf(name) ?? name),
  v.picklist(PROFILES),
);

/** Validates untrusted options. Missing fields must already be filled with defaults. */
export const runOptionsSchema = v.pipe(
  v.strictObject({
    profile: profileSchema,
    nodes: whole(0, 9),
    epochMillis: whole(0, 4_102_444_800_000),
    preVote: v.unwrap(CORE_SCHEMAS.preVote),
    checkQuorum: v.boolean(),
    heartbeatMicros: v.unwrap(CORE_SCHEMAS.heartbeatMicros),
    // `play new` allows longer timeouts than etcd does.
    electionMicros: whole(5000, 300 * MICROS_PER_SECOND),
    storage: v.picklist(['sync', 'async']),
    snapshotCount: v.unwrap(CORE_SCHEMAS.snapshotCount),
    snapshotCatchUpEntries: v.unwrap(CORE_SCHEMAS.snapshotCatchUpEntries),
    maxRequestBytes: v.unwrap(CORE_SCHEMAS.maxRequestBytes),
    maxTxnOps: v.unwrap(CORE_SCHEMAS.maxTxnOps),
    quotaBackendBytes: whole(0, CORE_SETTINGS.quotaBackendBytes.range[1]),
    walSegmentBytes: whole(1024, 2 ** 30),
    enableV2: v.boolean(),
    peerLatency: latencySchema,
    clientLatency: latencySchema,
    walLatency: latencySchema,
    backendLatency: latencySchema,
    snapshotLatency: latencySchema,
    broken: v.pipe(v.array(v.picklist(BROKEN_RULES)), v.maxLength(BROKEN_RULES.length)),
    // These come last, where a run adds them, because field order is part of the trace.
    newerGateway: v.exactOptional(v.literal(true)),
    clientPort: v.exactOptional(whole(1, CLIENT_PORT_MAX)),
    timeGrid: v.exactOptional(v.literal(false)),
    failover: v.exactOptional(v.literal(true)),
    clientRetries: v.exactOptional(v.literal(true)),
    compatibilityLevel: v.exactOptional(whole(1, NEWEST_LEVEL)),
    preset: v.exactOptional(v.literal('paper')),
    rejectStaleTerms: v.exactOptional(v.literal(true)),
    paperElections: v.exactOptional(v.literal(true)),
    maxAppendEntries: v.exactOptional(whole(1, Number.MAX_SAFE_INTEGER)),
    ...Object.fromEntries(
      OPTIONAL_SETTINGS.map((s) => [s.field, v.exactOptional(settingSchema(s))]),
    ),
    settings: v.exactOptional(sharedSettingsSchema),
  }),
  v.check(
    (o) => o.electionMicros >= 5 * o.heartbeatMicros,
    'the election timeout must be at least five heartbeats (etcd refuses less)',
  ),
);

/**
 * Fills in defaults for options that `play new` omitted. The values were validated when the line
 * was parsed.
 */
export function optionsFromInput(input: RunOptionsInput): {
  readonly seed: number;
  readonly options: RunOptions;
} {
  const { preset, maxAppendEntries } = input;
  const base = presetRunOptions(preset, profileOf(input.profile));
  // Only the setting can disable the quota, because the option is never negative.
  const asOptions = collectSettings(NEW_SETTINGS, ({ field }) =>
    Number(input.settings?.[field]) < 0 ? undefined : input.settings?.[field],
  );
  const settings = collectSettings(SHARED_SETTINGS, ({ field }) =>
    field in asOptions ? undefined : input.settings?.[field],
  );
  const given: FlatSettings = { ...input, ...asOptions };
  const heartbeatMicros = given.heartbeatMicros ?? base.heartbeatMicros;
  return {
    seed: input.seed ?? 1,
    options: {
      ...base,
      nodes: input.nodes ?? base.nodes,
      checkQuorum: input.checkQuorum ?? base.checkQuorum,
      electionMicros: given.electionMicros ?? Math.max(base.electionMicros, 5 * heartbeatMicros),
      peerLatency: input.latency ?? base.peerLatency,
      walLatency: input.diskLatency ?? base.walLatency,
      clientLatency: input.clientLatency ?? base.clientLatency,
      backendLatency: input.backendLatency ?? base.backendLatency,
      snapshotLatency: input.snapshotLatency ?? base.snapshotLatency,
      epochMillis: input.epochMillis ?? base.epochMillis,
      walSegmentBytes: input.walSegmentBytes ?? base.walSegmentBytes,
      storage: input.storage ?? base.storage,
      broken: input.broken ?? base.broken,
      ...(input.clientPort === undefined ? {} : { clientPort: input.clientPort }),
      ...(input.timeGrid === false ? { timeGrid: false } : {}),
      ...(input.failover === false ? {} : { failover: true }),
      ...(input.clientRetries === false ? {} : { clientRetries: true }),
      ...atLevel(input.compatibilityLevel ?? NEWEST_LEVEL),
      ...(preset === undefined ? {} : { preset }),
      ...(input.rejectStaleTerms === true ? { rejectStaleTerms: true } : {}),
      ...(input.paperElections === true ? { paperElections: true } : {}),
      ...(maxAppendEntries === undefined ? {} : { maxAppendEntries }),
      ...collectSettings(NEW_SETTINGS, ({ field }) => given[field]),
      ...(Object.keys(settings).length === 0 ? {} : { settings }),
    },
  };
}

interface MemberAddresses {
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

const PORT_STEP = 100;

/** Returns the name and URLs of member `number` in a cluster of `nodes` members. */
export function defaultMemberAddresses(number: number, nodes: number): MemberAddresses {
  if (nodes === 1)
    return {
      name: 'default',
      peerUrls: ['http://localhost:2380'],
      clientUrls: ['http://localhost:2379'],
    };
  const shift = PORT_STEP * (number - 1);
  return {
    name: `etcd-${number}`,
    peerUrls: [`http://127.0.0.1:${2380 + shift}`],
    clientUrls: [`http://127.0.0.1:${2379 + shift}`],
  };
}

/** The settings that differ between members. */
type MemberBootstrapConfig = MemberAddresses & {
  readonly listenClientUrls?: readonly string[];
} & Pick<MemberConfig, 'initialCluster' | 'initialClusterToken' | 'initialClusterState'>;

/** Returns the server settings from a run's options, or nothing if all are etcd's defaults. */
function settingsOf(options: RunOptions): Partial<CoreSettings> & Pick<MemberConfig, 'settings'> {
  const shared = nestSettings(options.settings ?? {});
  const given: FlatSettings = options;
  const settings = {
    ...collectSettings(NEW_SETTINGS, (s) =>
      s.isCore || given[s.field] === s.default ? undefined : given[s.field],
    ),
    ...shared.settings,
    ...(options.newerGateway === true ? { newerGateway: true } : {}),
  };
  return Object.keys(settings).length === 0 ? shared : { ...shared, settings };
}

/** Returns the addresses of the run's initial members, in member order. */
const initialPlaces = ({ nodes, clientPort }: RunOptions): readonly MemberAddresses[] =>
  Array.from({ length: nodes }, (_, i) => {
    const place = defaultMemberAddresses(i + 1, nodes);
    return { ...place, ...customClientUrls(place, i, clientPort) };
  });

const initialToken = ({ nodes }: RunOptions): string =>
  nodes === 1 ? 'etcd-cluster' : 'etcd-cluster-my';

const presetClusterOf = (options: RunOptions): PresetCluster => ({
  members: initialPlaces(options).map(({ name, peerUrls, clientUrls }) => ({
    name,
    peerUrls,
    clientUrls,
  })),
  token: initialToken(options),
  profile: options.profile,
});

/** Builds a member's configuration from the run's options, with the default data directory. */
export function memberConfig(
  seed: number,
  options: RunOptions,
  place: MemberBootstrapConfig,
  profile: EtcdVersion = options.profile,
): MemberConfig {
  const { preset, maxAppendEntries } = options;
  return {
    profile,
    ...place,
    listenPeerUrls: place.peerUrls,
    listenClientUrls: place.listenClientUrls ?? place.clientUrls,
    forceNewCluster: false,
    dataDir: `${place.name}.etcd`,
    folder: '',
    strictReconfigCheck: CORE_DEFAULTS.strictReconfigCheck,
    learnersMax: CORE_DEFAULTS.learnersMax,
    heartbeatMicros: options.heartbeatMicros,
    electionMicros: options.electionMicros,
    preVote: options.preVote,
    checkQuorum: options.checkQuorum,
    storage: options.storage,
    snapshotCount: options.snapshotCount,
    snapshotCatchUpEntries: options.snapshotCatchUpEntries,
    maxRequestBytes: options.maxRequestBytes,
    maxTxnOps: options.maxTxnOps,
    quotaBackendBytes: options.quotaBackendBytes,
    walSegmentBytes: options.walSegmentBytes,
    epochMillis: options.epochMillis,
    seed,
    broken: options.broken,
    ...settingsOf(options),
    ...atLevel(options.compatibilityLevel),
    ...(preset === undefined ? {} : { presetCluster: presetClusterOf(options) }),
    ...(options.rejectStaleTerms === true ? { rejectStaleTerms: true } : {}),
    ...(options.paperElections === true ? { paperElections: true } : {}),
    ...(maxAppendEntries === undefined ? {} : { maxAppendEntries }),
  };
}

/** Returns the client URLs of a member that advertises a custom port. */
export function customClientUrls(
  { clientUrls }: Pick<MemberAddresses, 'clientUrls'>,
  index: number,
  first: number | undefined,
): Pick<MemberConfig, 'clientUrls' | 'listenClientUrls'> | undefined {
  if (first === undefined) return undefined;
  const advertised = clientUrls.map((url) =>
    url.replace(/(?<!\d)\d+$/, `${first + PORT_STEP * index}`),
  );
  return { clientUrls: advertised, listenClientUrls: [...new Set([...advertised, ...clientUrls])] };
}

/**
 * Returns each member's initial configuration, in member order. A single member uses etcd's
 * defaults (name `default`, token `etcd-cluster`).
 */
export function memberConfigs(seed: number, options: RunOptions): readonly MemberConfig[] {
  const places = initialPlaces(options);
  const initialCluster = places.map(({ name, peerUrls }) => ({ name, peerUrls }));
  const initialClusterToken = initialToken(options);
  return places.map((place) =>
    memberConfig(seed, options, {
      ...place,
      initialCluster,
      initialClusterToken,
      initialClusterState: 'new',
    }),
  );
}
