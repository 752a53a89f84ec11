/**
 * Starting members at run time: from etcd's flags (`launch`), or from what the cluster knows of a member that was added
 * (`play start`). A machine belongs to a data directory: a process that names a known directory runs where that lies,
 * one with a known name gets another directory on that member's machine, and a new name a machine of its own.
 */

import { problem, type Plan } from '#sim/state/plan.ts';
import type { LaunchFlags, LaunchSettings } from '#terminal/launch.ts';
import type { SimCommand } from '#terminal/sim-command.ts';
import type { MemberConfig, RemoteMember } from '#etcd/server/contract/step.ts';
import type { EventId } from '#base/brand.ts';
import { isFrom, releaseOf, type EtcdVersion } from '#base/etcd-version.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { refusePort, type PortKind } from '#sim/network/secure.ts';
import { listensAt } from '#sim/state/endpoint.ts';
import { settleFate } from '#sim/faults/disks.ts';
import { startMember } from '#sim/faults/processes.ts';
import { dataDirectory, filesOf, folderOf, MEMBER_FOLDER } from '#sim/files/member-files.ts';
import {
  createSimMember,
  directoryOf,
  isBegun,
  setDatabase,
  type SimMember,
} from '#sim/state/sim-member.ts';
import { leaderSimMember, resolveTargets } from '#sim/state/names.ts';
import { memberConfig, otherPort, placeOf } from '#sim/run/options.ts';
import { addSimMember, findClient, isRunning, type SimState } from '#sim/state/sim-state.ts';
import { storageAnswer } from '#sim/files/storage-version.ts';
import { resolvePath } from '#terminal/file-request.ts';

/** Machines in a world. */
export const SLOTS_MAX = 9;
/** Data directories on one machine. */
export const DIRECTORIES_MAX = 16;

const DEFAULT_PEER_URL = 'http://localhost:2380';
const DEFAULT_CLIENT_URL = 'http://localhost:2379';
/** Names that mean more than one member, or none. */
const ROLES = new Set(['all', 'leader', 'followers']);

/** Plans a start by etcd's flags. */
export function planLaunch(core: SimState, flags: LaunchFlags): Plan {
  const config = configOf(core, flags);
  const refusal = refuseSettings(config) ?? refuseName(core, flags.name);
  if (refusal !== undefined) return problem(refusal);
  const directory = dataDirectory(config.dataDir);
  const slot =
    core.slots.find((s) => s.directories.includes(directory)) ??
    core.slots.find((s) => s.name === flags.name);
  if (slot === undefined) {
    if (core.slots.length >= SLOTS_MAX) return problem(`there are ${SLOTS_MAX} members already`);
    return refusePorts(core, config, undefined) ?? planNewSimMember(core, config);
  }
  if (isRunning(slot))
    return problem(`${slot.name} is running on ${slot.config.dataDir}: kill it first`);
  if (!slot.directories.includes(directory) && slot.directories.length >= DIRECTORIES_MAX)
    return problem(`${slot.name} has ${DIRECTORIES_MAX} data directories already`);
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
      // Files of an older run may lie where its disk will be.
      slot.ops.push({ type: 'kill', disk: { type: 'wipe' } });
      startIn(core, slot, config, cause);
    },
  };
}

/** Why a member cannot be started again. One that runs is ended only for another release of its program. */
export function refuseRestart(slot: SimMember, etcd: EtcdVersion | undefined): string | undefined {
  if (etcd === undefined)
    return isRunning(slot) ? `${slot.name} is running: kill it first` : undefined;
  const { profile } = slot.config;
  if (etcd === profile && isRunning(slot))
    return `${slot.name} runs etcd ${releaseOf(etcd).version} already`;
  return profile === '3.4.23' && etcd === '3.6'
    ? `${slot.name}: from 3.4 the way to 3.6 goes by 3.5 (--etcd 3.5 first)`
    : undefined;
}

/** Starts a member again as it was started last, or with another release of its program. */
export function startAgain(
  core: SimState,
  slot: SimMember,
  cause: EventId,
  etcd: EtcdVersion = slot.config.profile,
): void {
  startIn(
    core,
    slot,
    etcd === slot.config.profile ? slot.config : { ...slot.config, profile: etcd },
    cause,
  );
}

/**
 * Starts a process in a slot, on the folder of its data directory. One that lies among the machine's files moves to the
 * member's disk.
 */
function startIn(core: SimState, slot: SimMember, config: MemberConfig, cause: EventId): void {
  const directory = dataDirectory(config.dataDir);
  if (!slot.directories.includes(directory)) slot.directories.push(directory);
  const folder = folderOf(slot, directory);
  const files = filesOf(core.files, directory);
  core.files.do({ type: 'mkdir', path: resolvePath('..', directory), parents: true });
  if (config.forceNewCluster || !slot.begun.includes(directory)) setDatabase(slot, {}, directory);
  if (files !== undefined) {
    const stored = isFrom(config.profile, '3.6')
      ? storageAnswer(core, { path: directory })
      : undefined;
    if (stored?.type === 'storage') setDatabase(slot, { migratedTo: stored.version }, directory);
    core.files.do({ type: 'remove', path: `${directory}/${MEMBER_FOLDER}`, recursive: true });
    core.files.do({ type: 'remove', path: directory, recursive: false });
    settleFate(slot);
    slot.ops.push({ type: 'files', folder, files });
    if (!slot.begun.includes(directory)) slot.begun.push(directory); // also if the process refuses to start on it
  }
  if (files !== undefined || config.forceNewCluster) slot.restores = (slot.restores ?? 0) + 1;
  slot.config = { ...config, folder, forceNewCluster: false };
  startMember(core, slot, cause, { ...config, folder });
}

/** A member's configuration from etcd's flags. */
function configOf(core: SimState, flags: LaunchFlags): MemberConfig {
  const peerUrls = flags.peerUrls ?? [DEFAULT_PEER_URL];
  const clientUrls = flags.clientUrls ?? [DEFAULT_CLIENT_URL];
  const { name } = flags;
  return withSettings(
    {
      ...memberConfig(
        core.seed,
        { ...core.options, profile: newestRelease(core) },
        {
          name,
          peerUrls,
          clientUrls,
          initialCluster: flags.initialCluster ?? [{ name, peerUrls }],
          initialClusterToken: flags.initialClusterToken ?? 'etcd-cluster',
          initialClusterState: flags.initialClusterState ?? 'new',
        },
      ),
      dataDir: flags.dataDir ?? `${name}.etcd`,
      listenPeerUrls: flags.listenPeerUrls ?? peerUrls,
      listenClientUrls: flags.listenClientUrls ?? clientUrls,
      forceNewCluster: flags.forceNewCluster ?? false,
    },
    flags,
  );
}

/** Why the process of a command line could not open one of its ports with the certificates that it names. */
export function portProblem(
  core: SimState,
  flags: LaunchFlags,
): { readonly kind: PortKind; readonly message: string } | undefined {
  const config = configOf(core, flags);
  for (const kind of ['peer', 'client'] as const) {
    const message = refusePort(core.files, config, kind);
    if (message !== undefined) return { kind, message };
  }
  return undefined;
}

const SETTINGS = [
  'heartbeatMicros',
  'electionMicros',
  'preVote',
  'snapshotCount',
  'snapshotCatchUpEntries',
  'maxRequestBytes',
  'maxTxnOps',
  'quotaBackendBytes',
  'strictReconfigCheck',
  'learnersMax',
] as const satisfies readonly (keyof LaunchSettings & keyof MemberConfig)[];

/** A configuration with some flags changed. */
function withSettings(config: MemberConfig, changes: LaunchSettings): MemberConfig {
  const given = Object.fromEntries(
    SETTINGS.flatMap((name) => (changes[name] === undefined ? [] : [[name, changes[name]]])),
  );
  const settings =
    changes.settings === undefined ? config.settings : { ...config.settings, ...changes.settings };
  return { ...config, ...given, ...(settings === undefined ? {} : { settings }) };
}

/** etcd's own checks of its flags. */
function refuseSettings({ heartbeatMicros, electionMicros }: MemberConfig): string | undefined {
  const milliseconds = (micros: number): string => `${micros / 1000}ms`;
  if (electionMicros < 5 * heartbeatMicros)
    return `--election-timeout[${milliseconds(electionMicros)}] should be at least as 5 times as --heartbeat-interval[${milliseconds(heartbeatMicros)}]`;
  return undefined;
}

function refuseName(core: SimState, name: string): string | undefined {
  if (ROLES.has(name) || /^\d{1,4}$/.test(name))
    return `${JSON.stringify(name)} cannot be a member's name here: it means members by role or number`;
  return findClient(core, name) === undefined ? undefined : `${name} is a client, not a member`;
}

/** A port that another process listens on. */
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
      return problem(
        `listen tcp ${url.replace(/^\w+:\/\//, '').replace('localhost', '127.0.0.1')}: bind: address already in use (${other.name} listens there)`,
      );
  }
  return undefined;
}

type StartCommand = Extract<SimCommand, { readonly type: 'start-member' }>;

/** Plans `play start`. */
export function planStart(core: SimState, { node, changes }: StartCommand): Plan {
  const { forceNewCluster = false } = changes;
  const slot = simMemberNamed(core, node);
  if (typeof slot === 'string') return problem(slot);
  if (slot !== undefined && isRunning(slot))
    return problem(`${slot.name} is running: kill it first`);
  const config =
    slot !== undefined && hasData(core, slot)
      ? slot.config
      : (joiningConfig(core, slot?.name ?? node, slot) ?? slot?.config);
  if (config === undefined)
    return problem(
      `no added member waits to be started as ${node}: add one with etcdctl member add ${node} --peer-urls=URL`,
    );
  const changed = { ...withSettings(config, changes), forceNewCluster };
  const refusal = refuseSettings(changed) ?? refuseName(core, changed.name);
  if (refusal !== undefined) return problem(refusal);
  if (slot === undefined && core.slots.length >= SLOTS_MAX)
    return problem(`there are ${SLOTS_MAX} members already`);
  const busy = refusePorts(core, changed, slot);
  if (busy !== undefined) return busy;
  return slot === undefined
    ? planNewSimMember(core, changed)
    : { type: 'ok', value: (cause) => startIn(core, slot, changed, cause) };
}

/** Its data directory holds a member, or one lies where it looks for it. */
const hasData = (core: SimState, slot: SimMember): boolean =>
  isBegun(slot) || filesOf(core.files, directoryOf(slot)) !== undefined;

/** The one member that is meant; undefined if nobody has that name, a text if it cannot be meant. */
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

/** Who speaks for the cluster: the leader, or whoever runs. */
const speaker = (core: SimState): SimMember | undefined => {
  const leader = leaderSimMember(core);
  return leader?.cluster === undefined
    ? core.slots.find((s) => s.life === 'up' && s.cluster !== undefined)
    : leader;
};

const TLS_SETTINGS = [
  'certFile',
  'keyFile',
  'trustedCaFile',
  'clientCertAuth',
  'autoTls',
  'peerCertFile',
  'peerKeyFile',
  'peerTrustedCaFile',
  'peerClientCertAuth',
  'peerAutoTls',
] as const satisfies readonly (keyof NonNullable<MemberConfig['settings']>)[];

/** Who joins shows the certificates that the others show. */
function withCertificates(
  config: MemberConfig,
  { settings = {} }: Pick<MemberConfig, 'settings'>,
): MemberConfig {
  const given = TLS_SETTINGS.flatMap((name) =>
    settings[name] === undefined ? [] : [[name, settings[name]] as const],
  );
  return given.length === 0
    ? config
    : { ...config, settings: { ...config.settings, ...Object.fromEntries(given) } };
}

/** Flags for a member that was added and never started: `--initial-cluster` of all present members, state existing. */
function joiningConfig(
  core: SimState,
  name: string,
  slot: SimMember | undefined,
): MemberConfig | undefined {
  const other = speaker(core);
  const cluster = other?.cluster;
  const waiting = cluster?.members.filter((m) => m.name === '' && m.peerUrls.length > 0) ?? [];
  const number = Number(/^etcd-(\d)$/.exec(name)?.[1] ?? 0);
  const usual =
    slot?.config.peerUrls ?? (number === 0 ? [] : placeOf(number, Math.max(2, number)).peerUrls);
  const member =
    waiting.find((m) => m.peerUrls.some((url) => usual.includes(url))) ??
    (slot === undefined ? waiting[0] : undefined);
  if (other === undefined || cluster === undefined || member === undefined) return undefined;
  const { peerUrls } = member;
  const scheme = other.config.clientUrls[0]?.startsWith('https://') === true ? 'https' : 'http';
  const config = memberConfig(
    core.seed,
    { ...core.options, profile: newestRelease(core) },
    {
      name,
      peerUrls,
      clientUrls: slot?.config.clientUrls ?? [
        clientUrlBeside(peerUrls[0] ?? DEFAULT_PEER_URL, scheme),
      ],
      initialCluster: cluster.members.map((m) => ({
        name: m === member ? name : nameOf(m),
        peerUrls: m.peerUrls,
      })),
      initialClusterToken: core.slots[0]?.config.initialClusterToken ?? 'etcd-cluster',
      initialClusterState: 'existing',
    },
  );
  const ports = otherPort(
    config,
    (slot?.actor ?? core.slots.length + 1) - 1,
    core.options.clientPort,
  );
  return withCertificates({ ...config, ...ports }, other.config);
}

/** Another one that was never started has no name yet; any will do. */
const nameOf = ({ id, name }: RemoteMember): string => (name === '' ? id : name);

/** Clients are served one port below the peers, as usual. */
const clientUrlBeside = (peerUrl: string, scheme: string): string =>
  peerUrl
    .replace(/^\w+/, scheme)
    .replace(/:(\d+)\/?$/, (_, port: string) => `:${Number(port) - 1}`);
