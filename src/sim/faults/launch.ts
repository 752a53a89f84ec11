/**
 * Starts members during a run, either from etcd flags (`launch`) or from the cluster's record of an
 * added member (`play start`).
 *
 * The machine is chosen as follows:
 * - A known data directory selects the machine that holds it.
 * - Otherwise, a known name adds a directory on that member's machine.
 * - Otherwise, a new machine is created.
 */

import { isRunning } from '#base/process-status.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import { planError, type Plan } from '#sim/state/plan.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import type { SystemCommand } from '#terminal/sim-command.ts';
import type { MemberConfig, RemoteMember } from '#etcd/server/contract/step.ts';
import type { EventId } from '#base/brand.ts';
import { PROFILES, releaseOf, type EtcdVersion } from '#base/etcd-version.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { portTlsError, type PortKind } from '#sim/network/secure.ts';
import { listensAt } from '#sim/state/endpoint.ts';
import { flushPendingExit } from '#sim/faults/disk-control.ts';
import { startMember } from '#sim/faults/process-control.ts';
import { dataDirectory, filesOf, folderOf, MEMBER_FOLDER } from '#sim/files/member-files.ts';
import {
  createSimMember,
  directoryOf,
  isDataDirInitialized,
  databaseIn,
  setDatabase,
  type SimMember,
} from '#sim/state/sim-member.ts';
import { leaderSimMember, resolveTargets } from '#sim/state/names.ts';
import { memberConfig, customClientUrls, defaultMemberAddresses } from '#sim/run/options.ts';
import { addSimMember, findClient, type SimState } from '#sim/state/sim-state.ts';
import { handleStorageVersion } from '#sim/files/storage-version.ts';
import { resolvePath } from '#terminal/file-request.ts';
import {
  collectSettings,
  flattenSettings,
  nestSettings,
  SETTINGS,
  type FlatSettings,
  type GivenSettings,
} from '#etcd/api/settings/values.ts';
import { isOlder } from '#etcd/api/releases/minor-versions.ts';

/** Maximum number of machines in a simulation. */
export const MACHINES_MAX = 9;
/** Maximum number of data directories per machine. */
export const DIRECTORIES_MAX = 16;

const DEFAULT_PEER_URL = 'http://localhost:2380';
const DEFAULT_CLIENT_URL = 'http://localhost:2379';
/** Reserved names that select members by role. */
const ROLES = new Set(['all', 'leader', 'followers']);

/** Plans starting a member from etcd flags. */
export function planLaunch(core: SimState, flags: LaunchFlags): Plan {
  const config = configOf(core, flags);
  const refusal = refuseSettings(config) ?? refuseName(core, flags.name);
  if (refusal !== undefined) return planError(refusal);
  const directory = dataDirectory(config.dataDir);
  const slot =
    core.slots.find((s) => s.directories.includes(directory)) ??
    core.slots.find((s) => s.name === flags.name);
  if (slot === undefined) {
    if (core.slots.length >= MACHINES_MAX)
      return planError(`there are ${MACHINES_MAX} members already`);
    return refusePorts(core, config, undefined) ?? planNewSimMember(core, config);
  }
  if (isRunning(slot))
    return planError(`${slot.name} is running on ${slot.config.dataDir}: kill it first`);
  if (!slot.directories.includes(directory) && slot.directories.length >= DIRECTORIES_MAX)
    return planError(`${slot.name} has ${DIRECTORIES_MAX} data directories already`);
  return (
    refusePorts(core, config, slot) ?? {
      type: 'ok',
      value: (cause) => startIn(core, slot, config, cause),
    }
  );
}

function planNewSimMember(core: SimState, config: MemberConfig): Plan {
  return {
    type: 'ok',
    value: (cause) => {
      const slot = createSimMember(core.slots.length + 1, config, core.seed, core.options);
      addSimMember(core, slot);
      // The disk location may still hold files from an earlier run.
      slot.ops.push({ type: 'kill', disk: { type: 'wipe' } });
      startIn(core, slot, config, cause);
    },
  };
}

interface RestartChanges {
  readonly etcd?: EtcdVersion;
  readonly stableFlags?: boolean;
}

/**
 * Returns the reason a member cannot be restarted, if any. A running member is only restarted to
 * switch etcd versions or flags.
 */
export function checkRestart(
  slot: SimMember,
  { etcd, stableFlags = false }: RestartChanges,
): string | undefined {
  const { profile } = slot.config;
  if (stableFlags && !processRules(etcd ?? profile).hasFeatureGates)
    return `${slot.name}: --stable-flags needs etcd 3.6 or later, not ${releaseOf(etcd ?? profile).api}`;
  if (stableFlags && (etcd ?? profile) === profile) return undefined;
  if (etcd === undefined)
    return isRunning(slot) ? `${slot.name} is running: kill it first` : undefined;
  if (etcd === profile && isRunning(slot))
    return `${slot.name} runs etcd ${releaseOf(etcd).version} already`;
  return PROFILES.indexOf(etcd) > PROFILES.indexOf(profile) ? checkUpgrade(slot, etcd) : undefined;
}

/** Returns an error if an upgrade skips a release, or if the previous upgrade is incomplete. */
function checkUpgrade(slot: SimMember, etcd: EtcdVersion): string | undefined {
  const { profile } = slot.config;
  const [from, to] = [releaseOf(profile).api, releaseOf(etcd).api];
  const needed = versionRules({ profile: etcd }).oldestUpgradableCluster;
  const stored = isDataDirInitialized(slot) ? databaseIn(slot).database?.version : undefined;
  const isComparable = needed !== undefined && stored !== undefined;
  // The data decides, so that a member can return after it failed to start on an older release.
  if (isComparable && !isOlder(stored, needed)) return undefined;
  const next = PROFILES.indexOf(profile) + 1;
  if (PROFILES.indexOf(etcd) > next)
    return `${slot.name}: cannot upgrade from ${from} directly to ${to} (use --etcd ${PROFILES[next]} first)`;
  return isComparable
    ? `${slot.name}: cannot upgrade to ${to} while its cluster version is ${stored} (run every member on ${from} and wait for ${needed})`
    : undefined;
}

/** Returns `config` with each experimental flag replaced by the equivalent flag or feature gate. */
function withStableFlags(config: MemberConfig): MemberConfig {
  const { experimentalFlag, ...settings } = config.settings ?? {};
  return experimentalFlag === undefined ? config : { ...config, settings };
}

/** Restarts a member with its last configuration, optionally on a different etcd version. */
export function restartSimMember(
  core: SimState,
  slot: SimMember,
  cause: EventId,
  { etcd = slot.config.profile, stableFlags = false }: RestartChanges,
): void {
  const config = stableFlags ? withStableFlags(slot.config) : slot.config;
  startIn(core, slot, { ...config, profile: etcd }, cause);
}

/**
 * Starts a member's process on its data directory. A directory in the shell's file system is first
 * moved to the member's disk.
 */
function startIn(core: SimState, slot: SimMember, config: MemberConfig, cause: EventId): void {
  const directory = dataDirectory(config.dataDir);
  if (!slot.directories.includes(directory)) slot.directories.push(directory);
  const folder = folderOf(slot, directory);
  const files = filesOf(core.files, directory);
  core.files.do({ type: 'mkdir', path: resolvePath('..', directory), parents: true });
  if (!slot.begun.includes(directory)) setDatabase(slot, {}, directory);
  else if (config.forceNewCluster) {
    const { backend } = databaseIn(slot, directory);
    setDatabase(slot, backend === undefined ? {} : { backend }, directory);
  }
  if (files !== undefined) {
    const stored = versionRules(config).hasStorageVersion
      ? handleStorageVersion(core, { path: directory })
      : undefined;
    if (stored?.type === 'storage') setDatabase(slot, { migratedTo: stored.version }, directory);
    core.files.do({ type: 'remove', path: `${directory}/${MEMBER_FOLDER}`, recursive: true });
    core.files.do({ type: 'remove', path: directory, recursive: false });
    flushPendingExit(slot);
    slot.ops.push({ type: 'files', folder, files });
    // This applies even if the process then refuses to start.
    if (!slot.begun.includes(directory)) slot.begun.push(directory);
  }
  if (files !== undefined || config.forceNewCluster) {
    slot.restores = (slot.restores ?? 0) + 1;
    slot.disruption = config.forceNewCluster ? 'forced' : 'restored';
  }
  slot.config = { ...config, folder, forceNewCluster: false };
  startMember(core, slot, cause, { ...config, folder });
}

/** Builds a member configuration from etcd flags. */
function configOf(core: SimState, flags: LaunchFlags): MemberConfig {
  const peerUrls = flags.peerUrls ?? [DEFAULT_PEER_URL];
  const clientUrls = flags.clientUrls ?? [DEFAULT_CLIENT_URL];
  const { name } = flags;
  return withSettings(
    {
      // The member has its own command line, whatever the run's other members were started with.
      ...withStableFlags(
        memberConfig(
          core.seed,
          core.options,
          {
            name,
            peerUrls,
            clientUrls,
            initialCluster: flags.initialCluster ?? [{ name, peerUrls }],
            initialClusterToken: flags.initialClusterToken ?? 'etcd-cluster',
            initialClusterState: flags.initialClusterState ?? 'new',
          },
          newestRelease(core),
        ),
      ),
      dataDir: flags.dataDir ?? `${name}.etcd`,
      listenPeerUrls: flags.listenPeerUrls ?? peerUrls,
      listenClientUrls: flags.listenClientUrls ?? clientUrls,
      forceNewCluster: flags.forceNewCluster ?? false,
    },
    flags,
  );
}

/** Returns the error, if any, that the given certificates would cause when opening a port. */
export function findPortError(
  core: SimState,
  flags: LaunchFlags,
): { readonly kind: PortKind; readonly message: string } | undefined {
  const config = configOf(core, flags);
  for (const kind of ['peer', 'client'] as const) {
    const message = portTlsError(core.files, config, kind);
    if (message !== undefined) return { kind, message };
  }
  return undefined;
}

/** Returns `config` with the given flags changed. */
function withSettings(config: MemberConfig, changes: GivenSettings): MemberConfig {
  const values: FlatSettings = changes;
  const given = collectSettings(SETTINGS, (s) => (s.isCore ? values[s.field] : undefined));
  const settings =
    changes.settings === undefined ? config.settings : { ...config.settings, ...changes.settings };
  return { ...config, ...given, ...(settings === undefined ? {} : { settings }) };
}

/** Applies etcd's own flag validation. */
export function refuseSettings({
  heartbeatMicros,
  electionMicros,
}: Pick<MemberConfig, 'heartbeatMicros' | 'electionMicros'>): string | undefined {
  const milliseconds = (micros: number): string => `${micros / 1000}ms`;
  if (electionMicros < 5 * heartbeatMicros)
    return `--election-timeout[${milliseconds(electionMicros)}] should be at least as 5 times as --heartbeat-interval[${milliseconds(heartbeatMicros)}]`;
  return undefined;
}

function refuseName(core: SimState, name: string): string | undefined {
  if (ROLES.has(name) || /^\d{1,4}$/.test(name))
    return `${JSON.stringify(name)} cannot be a member's name here: it is reserved for selecting members by role or number`;
  return findClient(core, name) === undefined ? undefined : `${name} is a client, not a member`;
}

/** Returns an error if another process already listens on one of the ports. */
function refusePorts(
  core: SimState,
  config: MemberConfig,
  own: SimMember | undefined,
): Plan | undefined {
  for (const url of [...config.listenPeerUrls, ...config.listenClientUrls]) {
    const other = core.slots.find(
      (s) => s !== own && isRunning(s) && listensAt(s.config, url.replace(/^https:/, 'http:')),
    );
    if (other !== undefined)
      return planError(
        `listen tcp ${url.replace(/^\w+:\/\//, '').replace('localhost', '127.0.0.1')}: bind: address already in use (${other.name} listens there)`,
      );
  }
  return undefined;
}

type StartCommand = Extract<SystemCommand, { readonly type: 'start-member' }>;

/** Plans `play start`. */
export function planStart(core: SimState, { node, changes }: StartCommand): Plan {
  const { forceNewCluster = false } = changes;
  const slot = simMemberNamed(core, node);
  if (typeof slot === 'string') return planError(slot);
  if (slot !== undefined && isRunning(slot))
    return planError(`${slot.name} is running: kill it first`);
  const config =
    slot !== undefined && hasData(core, slot)
      ? slot.config
      : (joiningConfig(core, slot?.name ?? node, slot) ?? slot?.config);
  if (config === undefined)
    return planError(
      `no added member is waiting to start as ${node}: add one with etcdctl member add ${node} --peer-urls=URL`,
    );
  const changed = { ...withSettings(config, changes), forceNewCluster };
  const refusal = refuseSettings(changed) ?? refuseName(core, changed.name);
  if (refusal !== undefined) return planError(refusal);
  if (slot === undefined && core.slots.length >= MACHINES_MAX)
    return planError(`there are ${MACHINES_MAX} members already`);
  const busy = refusePorts(core, changed, slot);
  if (busy !== undefined) return busy;
  return slot === undefined
    ? planNewSimMember(core, changed)
    : { type: 'ok', value: (cause) => startIn(core, slot, changed, cause) };
}

/**
 * Returns whether the member's data directory is initialized, on its disk or in the shell's file
 * system.
 */
const hasData = (core: SimState, slot: SimMember): boolean =>
  isDataDirInitialized(slot) || filesOf(core.files, directoryOf(slot)) !== undefined;

/**
 * Resolves `node` to a single member. Returns undefined for an unknown name, or an error message
 * for an invalid selector.
 */
function simMemberNamed(core: SimState, node: string): SimMember | string | undefined {
  const known = core.slots.find((s) => s.name === node);
  if (known !== undefined) return known;
  if (!ROLES.has(node) && !/^\d{1,4}$/.test(node)) return undefined;
  const resolved = resolveTargets(core, [node]);
  if (resolved.type === 'error') return resolved.message;
  const [first, ...more] = resolved.targets;
  return first?.target.type === 'member' && more.length === 0
    ? first.target.slot
    : `play start takes one member, not ${node}`;
}

/** Returns the member whose view of the cluster to use: the leader, or else any running member. */
const referenceMember = (core: SimState): SimMember | undefined => {
  const leader = leaderSimMember(core);
  return leader?.cluster === undefined
    ? core.slots.find((s) => s.life === 'up' && s.cluster !== undefined)
    : leader;
};

/** Returns the settings, such as certificates, that a joining member copies from `config`. */
function inheritedSettings(config: MemberConfig): GivenSettings {
  const values = flattenSettings(config);
  return nestSettings(
    collectSettings(SETTINGS, (s) => (s.isInherited === true ? values[s.field] : undefined)),
  );
}

/**
 * Builds the configuration for an added member that has never started. `--initial-cluster` lists
 * all current members, and the state is `existing`.
 */
function joiningConfig(
  core: SimState,
  name: string,
  slot: SimMember | undefined,
): MemberConfig | undefined {
  const other = referenceMember(core);
  const cluster = other?.cluster;
  const waiting = cluster?.members.filter((m) => m.name === '' && m.peerUrls.length > 0) ?? [];
  const number = Number(/^etcd-(\d)$/.exec(name)?.[1] ?? 0);
  const usual =
    slot?.config.peerUrls ??
    (number === 0 ? [] : defaultMemberAddresses(number, Math.max(2, number)).peerUrls);
  const member =
    waiting.find((m) => m.peerUrls.some((url) => usual.includes(url))) ??
    (slot === undefined ? waiting[0] : undefined);
  if (other === undefined || cluster === undefined || member === undefined) return undefined;
  const { peerUrls } = member;
  const scheme = other.config.clientUrls[0]?.startsWith('https://') === true ? 'https' : 'http';
  const config = memberConfig(
    core.seed,
    core.options,
    {
      name,
      peerUrls,
      clientUrls: slot?.config.clientUrls ?? [
        clientUrlForPeer(peerUrls[0] ?? DEFAULT_PEER_URL, scheme),
      ],
      initialCluster: cluster.members.map((m) => ({
        name: m === member ? name : nameOf(m),
        peerUrls: m.peerUrls,
      })),
      initialClusterToken: core.slots[0]?.config.initialClusterToken ?? 'etcd-cluster',
      initialClusterState: 'existing',
    },
    newestRelease(core),
  );
  const ports = customClientUrls(
    config,
    (slot?.actor ?? core.slots.length + 1) - 1,
    core.options.clientPort,
  );
  const valid = processRules(config.profile).hasExperimentalFlags
    ? config
    : withStableFlags(config);
  return withSettings({ ...valid, ...ports }, inheritedSettings(other.config));
}

/** Other unstarted members have no name yet, so any placeholder works. */
const nameOf = ({ id, name }: RemoteMember): string => (name === '' ? id : name);

/** By convention, the client port is one below the peer port. */
const clientUrlForPeer = (peerUrl: string, scheme: string): string =>
  peerUrl
    .replace(/^\w+/, scheme)
    .replace(/:(\d+)\/?$/, (_, port: string) => `:${Number(port) - 1}`);
