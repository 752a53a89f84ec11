/** Looks up members by the different ways in which log lines refer to them. */

import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';

/** Removes the scheme and path of a URL. */
const addressOf = (url: string): string => url.replace(/^\w+:\/\//, '').replace(/\/[^/]*$/, '');

/** Returns the host of a URL or of `host:port`, without the brackets of an IPv6 address. */
export function hostOf(url: string): string {
  const address = addressOf(url);
  return /^\[([^\]]+)\]/.exec(address)?.[1] ?? address.replace(/^([^:]+):\d+$/, '$1');
}

/** Finds a member by its name, its ID, or the name of its lane in the incident. */
export const findMember = (
  members: readonly KnownMember[],
  key: string | undefined,
): KnownMember | undefined =>
  key === undefined
    ? undefined
    : (members.find(({ name }) => name === key) ??
      members.find(({ aliases }) => aliases?.includes(key)));

/** Returns the name of the member with an ID, or the ID if the input does not name it. */
export const nameOfMember = (members: readonly KnownMember[], id: string): string =>
  findMember(members, id)?.name ?? id;

/** Finds the member at a URL, `host:port` or host. A host that members share identifies none. */
export function findMemberAt(
  members: readonly KnownMember[],
  url: string | undefined,
): KnownMember | undefined {
  if (url === undefined) return undefined;
  const only = (part: (url: string) => string): KnownMember | undefined => {
    const [first, second] = members.filter(({ peerUrls, clientUrls }) =>
      [...peerUrls, ...clientUrls].some((own) => part(own) === part(url)),
    );
    return second === undefined ? first : undefined;
  };
  const isLoopback = /^(?:127\.0\.0\.1|::1|localhost)$/.test(hostOf(url));
  return only(addressOf) ?? (isLoopback ? undefined : only(hostOf));
}

/** Returns false only if the lines' hosts, IDs or configured names differ. */
export function mayShareWriter(
  members: readonly KnownMember[],
  a: Occurrence,
  b: Occurrence,
): boolean {
  if (a.member !== undefined && a.member === b.member) return true;
  const [one, other] = [findMember(members, a.member), findMember(members, b.member)];
  return [
    [a.source, b.source],
    [one?.id, other?.id],
    [one?.flags['name'], other?.flags['name']],
  ].every(([own = '', theirs = '']) => own === '' || theirs === '' || own === theirs);
}
