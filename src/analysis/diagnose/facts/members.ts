/** Lists the members that the logs, configuration files and status output describe. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import { compareNames, type Attribution } from '#analysis/logs/members/attribution.ts';
import { borrowedAt } from '#analysis/logs/members/borrowed-ids.ts';
import { listedPeers } from '#analysis/logs/members/statements.ts';
import { urlsIn } from '#analysis/logs/messages/identity.ts';

type Draft = { -readonly [K in keyof KnownMember]: KnownMember[K] };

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

  get members(): KnownMember[] {
    return [...this.byName.values()].toSorted((a, b) => compareNames(a.name, b.name));
  }
}

export function identifyMembers(
  { statements, streams, borrowedIds, nameOf, writerOf }: Attribution,
  { configured, status, incident }: Pick<Facts, 'configured' | 'status' | 'incident'>,
): KnownMember[] {
  const roster = new Roster();
  for (const { name, flags } of configured) roster.add(name, { flags });
  for (const { occurrence, flags } of statements) {
    const { clusterId, version, peerId, peerUrls } = occurrence.values;
    const writer = writerOf(occurrence.origin).member;
    if (writer !== undefined) roster.add(writer, { flags, clusterId, version });
    if (peerId !== undefined)
      roster.add(nameOf(peerId), { id: peerId, peerUrls: urlsIn(peerUrls) });
  }
  for (const writers of streams) {
    const { label, members, stream } = writers;
    const aliases = label !== undefined && members.size === 1 ? [label] : [];
    for (const { origin } of stream.clues) {
      const writer = writers.statedWriter(origin);
      const id = borrowedAt(borrowedIds, origin)?.ownId ?? origin.writerId;
      if (writer !== undefined) roster.add(writer, { id, aliases, hasLog: true });
    }
  }
  for (const { label, members, stream } of streams)
    if (stream.isEtcd && label !== undefined && members.size === 0)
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
  for (const { name, url } of listedPeers(roster.members)) {
    const isNew = roster.find(name, [url]) === undefined && !isAmbiguous;
    const known = roster.members.find((member) => member.name === name);
    if (isNew || known?.peerUrls.length === 0) roster.add(name, { peerUrls: [url] });
  }
  return roster.members;
}
