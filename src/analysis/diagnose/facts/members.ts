/** Works out which members the input describes, and which of them wrote each line. */

import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import { parseInitialCluster } from '#analysis/diagnose/facts/find-member.ts';
import {
  COMMAND_LINE,
  DEFAULT_MEMBER_ID,
  flagsOf,
  MEMBER_ADDED,
  MEMBER_START,
  NAME,
  OTHER_IDENTIFYING_MESSAGES,
  SERVER_SETTINGS,
  TEMPORARY_DIRECTORY,
  VARIABLE,
  VERSION,
  withoutTemporaryServer,
} from '#analysis/diagnose/facts/identifying-messages.ts';
import type { LogMessage, Occurrence } from '#analysis/diagnose/facts/log-message.ts';
import {
  closestSignature,
  namedIds,
  startedIds,
  streamKey,
  type LogStream,
  type Signature,
} from '#analysis/diagnose/facts/log-streams.ts';
import type { StatusReport } from '#analysis/diagnose/status/status-report.ts';
import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { labelOfFile } from '#analysis/logs/reader/headings.ts';

/** The messages that reveal members' names, addresses and settings. */
export const IDENTIFYING_MESSAGES: readonly LogMessage[] = [
  COMMAND_LINE,
  SERVER_SETTINGS,
  VERSION,
  VARIABLE,
  NAME,
  MEMBER_START,
  MEMBER_ADDED,
  ...OTHER_IDENTIFYING_MESSAGES,
];

export interface MemberSources {
  readonly fileNames: readonly string[];
  readonly found: ReadonlyMap<LogMessage, readonly Occurrence[]>;
  readonly incident: Incident | undefined;
  readonly configured: readonly ConfiguredMember[];
  readonly status: StatusReport;
}

export interface Membership {
  readonly members: readonly KnownMember[];
  readonly writerOf: (occurrence: Occurrence) => string | undefined;
  readonly isWriterCertain: (occurrence: Occurrence) => boolean;
}

/** An occurrence of an identifying message. */
interface Statement {
  readonly occurrence: Occurrence;
  readonly flags: Readonly<Record<string, string>>;
  /** Whether a process logs it before its name. */
  readonly isBeforeName: boolean;
}

type Draft = { -readonly [K in keyof KnownMember]: KnownMember[K] };

const urlsIn = (text: string | undefined): string[] => text?.match(/[^, ]+/g) ?? [];

function statementsOf({ found }: MemberSources): Statement[] {
  const hasTemporaryServer = (found.get(SERVER_SETTINGS) ?? []).some(({ values }) =>
    TEMPORARY_DIRECTORY.test(values['data-dir'] ?? ''),
  );
  return IDENTIFYING_MESSAGES.flatMap((message) =>
    (found.get(message) ?? []).map((occurrence) => ({
      occurrence,
      flags: hasTemporaryServer ? withoutTemporaryServer(flagsOf(occurrence)) : flagsOf(occurrence),
      isBeforeName: message === VERSION || message === VARIABLE || message === COMMAND_LINE,
    })),
  ).toSorted(
    (a, b) => a.occurrence.file - b.occurrence.file || a.occurrence.line - b.occurrence.line,
  );
}

function streamsOf(
  { found, fileNames }: MemberSources,
  statements: readonly Statement[],
): Map<string, LogStream> {
  const names = new Map(statements.map(({ occurrence, flags }) => [occurrence, flags.name]));
  const logs = new Set([...found.values()].flatMap((all) => all.map(({ file }) => file)));
  const streams = new Map<string, LogStream>();
  for (const [message, occurrences] of found)
    for (const occurrence of occurrences) {
      const { file, source, line, time, writerId, values } = occurrence;
      let stream = streams.get(streamKey(occurrence));
      if (stream === undefined) {
        // The name of a single file need not be a member's.
        const fileLabel = logs.size > 1 ? labelOfFile(fileNames[file] ?? '') : undefined;
        stream = { label: source === '' ? fileLabel : source, isEtcd: false, signatures: [] };
        streams.set(streamKey(occurrence), stream);
      }
      stream.isEtcd ||= message.speakers?.includes('other') !== true;
      const [id, name] = [writerId ?? values.selfId, names.get(occurrence)];
      // 3.5 logs the ID 0 until it has read its own.
      if ((id !== undefined && id !== '0') || name !== undefined)
        stream.signatures.push({ line, time, id, name, isStart: message === MEMBER_START });
    }
  for (const { signatures } of streams.values()) signatures.sort((a, b) => a.line - b.line);
  return streams;
}

/** Returns the names and peer URLs that the settings in logs and configuration files list. */
const listedPeers = (settings: readonly Readonly<Record<string, string>>[]) =>
  settings.flatMap((flags) => parseInitialCluster(flags['initial-cluster']));

/** Maps IDs to names. Earlier sources are more reliable. */
function nameIds(
  { configured, status }: MemberSources,
  statements: readonly Statement[],
  streams: readonly LogStream[],
): Map<string, string> {
  const names = new Map<string, string>();
  const learn = (id: string | undefined, name: string | undefined): void => {
    if (id !== undefined && name !== undefined && name !== '' && !names.has(id))
      names.set(id, name);
  };
  for (const stream of streams) for (const [id, name] of namedIds(stream)) learn(id, name);
  for (const { id, name } of status.members) learn(id, name);
  const listed = listedPeers([...configured, ...statements].map(({ flags }) => flags));
  const nameByUrl = new Map(listed.map(({ name, url }) => [url, name]));
  for (const { occurrence } of statements)
    for (const url of urlsIn(occurrence.values.peerUrls))
      learn(occurrence.values.peerId, nameByUrl.get(url));
  for (const stream of streams) for (const [id, name] of startedIds(stream)) learn(id, name);
  for (const { label, signatures } of streams) {
    const ids = new Set(signatures.flatMap(({ id }) => id ?? []));
    if (ids.size === 1 && ![...names.values()].includes(label ?? '')) learn([...ids][0], label);
  }
  return names;
}

/** Collects what is known about each member. */
class Roster {
  private readonly byName = new Map<string, Draft>();

  /** Adds details to a member. They replace earlier ones, so add the latest last. */
  add(name: string, details: Partial<Omit<KnownMember, 'name'>> = {}): void {
    const blank = { name, peerUrls: [], clientUrls: [], flags: {}, hasLog: false };
    const member: Draft = this.byName.get(name) ?? blank;
    this.byName.set(name, member);
    const { flags = {}, aliases = [] } = details;
    const peerUrls = details.peerUrls ?? urlsIn(flags['initial-advertise-peer-urls']);
    const clientUrls = details.clientUrls ?? urlsIn(flags['advertise-client-urls']);
    if (peerUrls.length > 0) member.peerUrls = peerUrls;
    if (clientUrls.length > 0) member.clientUrls = clientUrls;
    member.id = details.id ?? member.id;
    member.clusterId = details.clusterId ?? member.clusterId;
    member.version = details.version ?? member.version;
    member.hasLog ||= details.hasLog ?? false;
    if (details.flags !== undefined) member.flags = { ...member.flags, ...flags };
    for (const alias of [...aliases, details.id ?? name])
      if (alias !== name && member.aliases?.includes(alias) !== true)
        member.aliases = [...(member.aliases ?? []), alias];
  }

  /** Returns the name of the member that has a name, an alias or one of some URLs. */
  find(key: string | undefined, urls: readonly string[] = []): string | undefined {
    if (key !== undefined && this.byName.has(key)) return key;
    return [...this.byName.values()].find(
      ({ aliases, peerUrls, clientUrls }) =>
        (key !== undefined && aliases?.includes(key) === true) ||
        [...peerUrls, ...clientUrls].some((url) => urls.includes(url)),
    )?.name;
  }

  /** Sorts etcd-2 before etcd-10. */
  get members(): KnownMember[] {
    return [...this.byName.values()].toSorted(
      ({ name: a }, { name: b }) => a.length - b.length || (a < b ? -1 : 1),
    );
  }
}

export function identifyMembers(sources: MemberSources): Membership {
  const { configured, status, incident } = sources;
  const statements = statementsOf(sources);
  const streams = streamsOf(sources, statements);
  const names = nameIds(sources, statements, [...streams.values()]);
  const nameOf = (id: string): string => names.get(id) ?? id;
  // Unrelated members can share the default ID, so a log's own name for it comes first.
  const ownNames = new Map<Signature, string>();
  for (const stream of streams.values()) {
    const [, name] = [...namedIds(stream)].find(([id]) => id === DEFAULT_MEMBER_ID) ?? [];
    for (const one of stream.signatures)
      if (name !== undefined && one.id === DEFAULT_MEMBER_ID) ownNames.set(one, name);
  }
  const signer = (one: Signature): string | undefined =>
    one.name ?? ownNames.get(one) ?? (one.id === undefined ? undefined : nameOf(one.id));

  function findWriter(occurrence: Occurrence, isBeforeName: boolean): string | undefined {
    const stream = streams.get(streamKey(occurrence));
    if (stream === undefined) return undefined;
    // A member does not report trouble with itself as a peer.
    const { peerId, peerUrls } = occurrence.values;
    const peer = peerId === undefined || peerUrls !== undefined ? undefined : nameOf(peerId);
    const closest =
      closestSignature(stream, occurrence, (one) => signer(one) !== peer, isBeforeName) ??
      closestSignature(stream, occurrence, () => true, isBeforeName);
    return closest === undefined ? stream.label : signer(closest);
  }

  const roster = new Roster();
  for (const { name, flags } of configured) roster.add(name, { flags });
  for (const { occurrence, flags, isBeforeName } of statements) {
    const { clusterId, version, peerId, peerUrls } = occurrence.values;
    const writer = findWriter(occurrence, isBeforeName);
    if (writer !== undefined) roster.add(writer, { flags, clusterId, version });
    if (peerId !== undefined)
      roster.add(nameOf(peerId), { id: peerId, peerUrls: urlsIn(peerUrls) });
  }
  for (const { label, signatures } of streams.values()) {
    const writers = new Set(signatures.map(signer));
    const aliases = label !== undefined && writers.size === 1 ? [label] : [];
    for (const one of signatures) {
      const writer = signer(one);
      if (writer !== undefined) roster.add(writer, { id: one.id, aliases, hasLog: true });
    }
  }
  for (const { label, isEtcd, signatures } of streams.values())
    if (isEtcd && label !== undefined && signatures.length === 0)
      roster.add(roster.find(label) ?? label, { hasLog: true });
  for (const { id, name, version, peerUrls, clientUrls } of status.members) {
    const known = roster.find(id) ?? roster.find(name, [...peerUrls, ...clientUrls]);
    const key = known ?? (id === undefined ? (name ?? clientUrls[0]) : nameOf(id));
    if (key !== undefined) roster.add(key, { id, version, peerUrls, clientUrls });
  }
  const lanes = incident?.lanes ?? [];
  for (const { member } of lanes)
    if (/^[0-9a-f]{12,16}$/.test(member) && roster.find(member) === undefined)
      roster.add(nameOf(member), { id: member });
  // Without the IDs' URLs, a listed peer may be a member that is already known by its ID.
  const isAmbiguous = roster.members.some(
    ({ id, name, peerUrls }) => id === name && peerUrls.length === 0,
  );
  for (const { name, url } of listedPeers(roster.members.map(({ flags }) => flags))) {
    const isNew = roster.find(name, [url]) === undefined && !isAmbiguous;
    const known = roster.members.find((member) => member.name === name);
    if (isNew || known?.peerUrls.length === 0) roster.add(name, { peerUrls: [url] });
  }

  const writerCounts = new Map(
    [...streams].map(([key, { signatures }]) => [key, new Set(signatures.map(signer)).size]),
  );
  return {
    members: roster.members,
    isWriterCertain: (occurrence) =>
      (occurrence.writerId ?? '0') !== '0' || writerCounts.get(streamKey(occurrence)) === 1,
    writerOf: (occurrence) => {
      const writer = findWriter(occurrence, false);
      return writer === undefined ? undefined : (roster.find(writer) ?? writer);
    },
  };
}
