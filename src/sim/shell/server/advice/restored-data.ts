/**
 * Finds restored data that no member has started on. It reads the files instead of remembering the
 * restore, so it also works after `mv`, in another terminal and after a reload.
 */

import type { NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { isRunning } from '#base/process-status.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { decodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import { decodeMember, type ClusterMember } from '#etcd/server/state/membership.ts';
import { readRecord, type WalMetadata } from '#etcd/wal/record.ts';
import { MEMBER_FOLDER } from '#sim/files/member-files.ts';
import { defaultMemberAddresses } from '#sim/run/options.ts';
import {
  backgroundLine,
  currentMembers,
  isBindable,
  namesOf,
} from '#sim/shell/server/advice/members.ts';
import { urlAt } from '#sim/state/endpoint.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { directoryOf, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { resolvePath } from '#terminal/file-request.ts';
import { launchArgv } from '#terminal/launch-line.ts';

interface RestoredLog extends WalMetadata {
  readonly members: readonly ClusterMember[];
}

interface Restored extends RestoredLog {
  /** The parent of `wal`. It is named `member`, unless the user has renamed it. */
  readonly folder: string;
  readonly changedAt: number;
}

/** Recognizes the log that a restore writes: one entry for each member, and then a snapshot. */
function readRestoredLog(segment: Bytes): RestoredLog | undefined {
  const members: ClusterMember[] = [];
  let metadata: WalMetadata | undefined;
  let hasSnapshot = false;
  for (
    let read = readRecord(segment, 0, 0);
    read.type === 'record';
    read = readRecord(segment, read.next, read.crc)
  ) {
    const { record } = read;
    if (record.type === 'metadata') metadata = record.metadata;
    if (record.type === 'snapshot') hasSnapshot = record.mark.index > 0;
    if (record.type !== 'entry') continue;
    const { type, data } = record.entry;
    if (type !== 'EntryConfChange') return undefined;
    members.push(decodeMember(decodeConfChange(type, data).context));
  }
  return hasSnapshot && metadata !== undefined ? { ...metadata, members } : undefined;
}

/** Returns the unused restored directories, oldest first. */
export function findRestored({ files, slots }: SimState): readonly Restored[] {
  const isSuperseded = (id: NodeId, at: number): boolean =>
    slots.some(
      ({ restores = 0, status, info }) =>
        restores > 0 && status?.id === id && (info?.now ?? 0) > at,
    );
  return files
    .paths()
    .filter((path) => /\/wal\/0+-0+\.wal$/.test(path))
    .flatMap((path) => {
      const [file, list] = [files.do({ type: 'read', path }), files.do({ type: 'list', path })];
      if (file.type !== 'data' || list.type !== 'names') return [];
      const log = readRestoredLog(file.data);
      const changedAt = list.entries[0]?.changedAt ?? 0;
      if (log === undefined || isSuperseded(log.nodeId, changedAt)) return [];
      return [{ ...log, folder: resolvePath('../..', path), changedAt }];
    })
    .toSorted((a, b) => a.changedAt - b.changedAt);
}

const isRenamed = ({ folder }: Restored): boolean => !folder.endsWith(`/${MEMBER_FOLDER}`);
const dataDirOf = (one: Restored): string =>
  isRenamed(one) ? `${one.folder}.data` : resolvePath('..', one.folder);
const peerUrlsOf = ({ members, nodeId }: Restored): readonly string[] =>
  members.find(({ id }) => id === nodeId)?.peerUrls ?? [];
const hasPeerUrl = ({ config }: SimMember, one: Restored): boolean =>
  peerUrlsOf(one).some((url) => urlAt(config, url) !== undefined);

/** Gives each directory to an existing member if possible, so the user's endpoints keep working. */
function assignMembers(core: SimState, all: readonly Restored[]): ReadonlyMap<Restored, SimMember> {
  const assigned = new Map<Restored, SimMember>();
  const current = currentMembers(core);
  const preferences: readonly ((slot: SimMember, one: Restored) => boolean)[] = [
    (slot, one) => slot.directories.includes(dataDirOf(one)),
    (slot, one) => one.members.length > 1 && hasPeerUrl(slot, one),
    (slot) => current.includes(slot),
    () => true,
  ];
  for (const fits of preferences)
    for (const one of all) {
      const slot = core.slots.find(
        (each) => ![...assigned.values()].includes(each) && fits(each, one),
      );
      if (slot !== undefined && !assigned.has(one)) assigned.set(one, slot);
    }
  return assigned;
}

function startLine(
  core: SimState,
  one: Restored,
  slot: SimMember | undefined,
  number: number,
): string {
  const dataDir = dataDirOf(one);
  const isAlone = one.members.length === 1;
  if (slot !== undefined && directoryOf(slot) === dataDir && (isAlone || hasPeerUrl(slot, one)))
    return `play restart ${slot.name}`;
  const own = slot?.config ?? defaultMemberAddresses(number, Math.max(2, number));
  const { name, clientUrls } = own;
  const peerUrls = isAlone ? own.peerUrls : peerUrlsOf(one);
  const {
    settings,
    listenClientUrls = clientUrls,
    listenPeerUrls = own.peerUrls,
  } = slot?.config ?? {};
  const argv = launchArgv(
    {
      name,
      dataDir,
      peerUrls,
      clientUrls,
      listenClientUrls,
      listenPeerUrls: peerUrls.every(isBindable) ? peerUrls : listenPeerUrls,
      ...(settings && { settings }),
    },
    newestRelease(core),
  );
  const isSecure = (url: string): boolean => url.startsWith('https:');
  const lacksCertificates = peerUrls.some(isSecure) && !own.peerUrls.some(isSecure);
  return backgroundLine(lacksCertificates ? [...argv, '--peer-auto-tls'] : argv, name);
}

/** Returns the next step toward a cluster on the latest restored data, if there is any. */
export function restoreNote(core: SimState): TerminalNote | undefined {
  const found = findRestored(core);
  const latest = found.at(-1);
  if (latest === undefined) return undefined;
  const { members, clusterId } = latest;
  const count = members.length;
  const all = [
    ...new Map(
      found.filter((one) => one.clusterId === clusterId).map((one) => [one.nodeId, one]),
    ).values(),
  ];
  const others = members.filter(({ id }) => !all.some(({ nodeId }) => nodeId === id));
  // The user may have started some of the restored members already.
  const started = core.slots.filter(
    (slot) =>
      isRunning(slot) &&
      slot.disruption === 'restored' &&
      others.some(({ id }) => id === slot.status?.id) &&
      (slot.info?.now ?? 0) > latest.changedAt,
  );
  const missing = others.filter(({ id }) => !started.some(({ status }) => status?.id === id));
  if (missing.length > 0)
    return {
      id: 'restore-others',
      values: { count, peers: missing.flatMap(({ peerUrls }) => peerUrls).join(', ') },
    };
  const assigned = assignMembers(core, all);
  const old = core.slots.filter((slot) => isRunning(slot) && !started.includes(slot));
  let number = core.slots.length;
  return {
    id: 'start-restored',
    values: { count, path: isRenamed(latest) ? latest.folder : dataDirOf(latest) },
    lines: [
      ...(old.length === 0 ? [] : [`play kill ${started.length === 0 ? 'all' : namesOf(old)}`]),
      ...all
        .filter(isRenamed)
        .flatMap((one) => [
          quoteWords(['mkdir', '-p', dataDirOf(one)]),
          quoteWords(['mv', one.folder, `${dataDirOf(one)}/${MEMBER_FOLDER}`]),
        ]),
      ...all.map((one) =>
        startLine(core, one, assigned.get(one), assigned.has(one) ? 0 : ++number),
      ),
      'play until leader',
    ],
  };
}
