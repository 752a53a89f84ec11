/** Explains why a client does not reach a member, or gets no response from it. */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { isRunning } from '#base/process-status.ts';
import { endpointOf } from '#base/text/member-urls.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { redirected, type ClientLine } from '#sim/shell/notes/client-line.ts';
import { membersKnownTo } from '#sim/shell/notes/cluster-facts.ts';
import { restoreNote } from '#sim/shell/server/advice/restored-data.ts';
import { hostOf, memberAt, urlAt } from '#sim/state/endpoint.ts';
import { canRecoverFromDisk, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

const TLS_VARIABLES = ['ETCDCTL_CACERT', 'ETCDCTL_INSECURE_SKIP_TLS_VERIFY'];

const addressOf = (endpoint: string): string => endpointOf(endpoint).replace(/^.*@/, '');

export const memberOf = ({ slots }: SimState, endpoint: string): SimMember | undefined =>
  slots[memberAt(slots, addressOf(endpoint)) - 1];

/** Returns the members at a command's endpoints. */
export const membersAt = (core: SimState, { endpoints }: ClientLine): readonly SimMember[] =>
  endpoints.flatMap((endpoint) => memberOf(core, endpoint) ?? []);

const runningUrls = ({ slots }: SimState): readonly string[] =>
  slots.filter(({ life }) => life === 'up').flatMap(({ config }) => config.clientUrls.slice(0, 1));

function restart(members: readonly SimMember[]): readonly string[] {
  const names = members.filter(canRecoverFromDisk).map(({ name }) => name);
  return names.length === 0 ? [] : [`play restart ${quoteWords(names)}`];
}

/**
 * Explains an address that an empty variable left incomplete.
 * @param text The command line before expansion.
 */
export function emptyVariableNote(
  core: SimState,
  { endpoints }: ClientLine,
  text: string,
  isSet: (name: string) => boolean,
): TerminalNote | undefined {
  const urls = runningUrls(core);
  const [first] = urls;
  const isComplete = endpoints.length > 0 && endpoints.every((one) => /[^/]:\d/.test(one));
  if (first === undefined || isComplete) return undefined;
  const hasHosts = endpoints.length > 0 && endpoints.every((one) => hostOf(one) !== '');
  const uses = text.matchAll(
    /(--endpoints[= ]+|:\/\/|curl (?:-[sSLk]+ )*)"?\$\{?([A-Za-z_]\w*)\}?(:)?/g,
  );
  for (const [, before, name = '', port] of uses) {
    // A subshell or a function may have set the variable only for this command.
    const isAssigned = new RegExp(`\\b${name}=|\\b(?:for|read(?: -r)?) ${name}\\b`).test(text);
    if (isSet(name) || (isAssigned && hasHosts)) continue;
    const whole = before === '://' ? endpointOf(first) : first;
    const isList =
      before?.startsWith('--') === true && name.endsWith('S') && !text.includes('snapshot');
    const value = port === undefined ? (isList ? urls.join(',') : whole) : hostOf(first);
    return {
      id: 'empty-address-variable',
      values: { name, addresses: urls.join(', ') },
      lines: [`export ${name}=${quoteWords([value])}`],
    };
  }
  return undefined;
}

/** Explains endpoints that belong to no member. */
export function unknownAddressNote(core: SimState, line: ClientLine): TerminalNote | undefined {
  const unknown = line.endpoints.filter((one) => memberOf(core, one) === undefined);
  const urls = runningUrls(core);
  if (unknown.length === 0 || urls.length === 0) return undefined;
  return {
    id: 'unknown-address',
    values: { address: unknown.map((one) => one || '""').join(', '), addresses: urls.join(', ') },
    lines: redirected(line, urls),
  };
}

/** Explains why a connection fails. */
export function unreachableNote(core: SimState, line: ClientLine): TerminalNote | undefined {
  const [endpoint] = line.endpoints;
  if (endpoint === undefined) return undefined;
  if (!core.slots.some(isRunning)) {
    // A restart would bring back the data from before the restore.
    const restored = restoreNote(core);
    if (restored !== undefined) return restored;
    const lines = restart(core.slots);
    return lines.length > 0
      ? { id: 'all-members-stopped', lines }
      : { id: 'no-cluster', lines: ['play new'] };
  }
  const unknown = unknownAddressNote(core, line);
  const member = memberOf(core, endpoint);
  if (unknown !== undefined || member === undefined) return unknown;
  const urls = runningUrls(core);
  const values = { name: member.name, address: endpoint, addresses: urls.join(', ') };
  if (urls.length > 0 && line.endpoints.every((one) => memberOf(core, one)?.life !== 'up'))
    return { id: 'member-unavailable', values, lines: redirected(line, urls) };
  const usesTls = urlAt(member.config, addressOf(endpoint))?.url.startsWith('https:') === true;
  const offersTls =
    TLS_VARIABLES.some((name) => line.env[name] !== undefined) ||
    line.flags.some(({ name }) => /^--(?:ca|cert|key$|insecure|verify)|^-[a-zA-Z]*k/.test(name));
  if (usesTls)
    return endpoint.startsWith('http:') || !offersTls
      ? { id: 'member-needs-tls', values }
      : undefined;
  // etcdctl ignores missing certificate files, and curl prints its own hint.
  if (!endpoint.startsWith('https:') || offersTls || line.argv[0] === 'curl') return undefined;
  const plain = line.endpoints.map((one) => one.replace('https:', 'http:'));
  return { id: 'member-has-no-tls', values, lines: redirected(line, plain) };
}

/** Explains a wait in a cluster without a leader. */
export function leaderlessNote(core: SimState, line: ClientLine): TerminalNote | undefined {
  const member = membersAt(core, line).find(({ life }) => life === 'up');
  if (member === undefined) return undefined;
  // A frozen leader is still the leader until this member gives up on it.
  const leads = ({ life, status }: SimMember): boolean =>
    status?.role === 'leader' &&
    (life === 'up' || (life === 'frozen' && status.id === member.status?.lead));
  return membersKnownTo(core, member).some(leads)
    ? undefined
    : { id: 'waits-for-leader', lines: ['play status'] };
}

/** Explains a URL on the internet, which has a domain name and no port. */
export function internetNote(core: SimState, url: string): TerminalNote | undefined {
  const host = /^(?:https?:\/\/)?([\w.-]+\.[a-z]+)(?:\/|$)/.exec(url)?.[1];
  const isOnHost = ({ config }: SimMember): boolean =>
    [...config.clientUrls, ...config.peerUrls].some((one) => hostOf(one) === host);
  if (host === undefined || core.slots.some(isOnHost)) return undefined;
  return {
    id: host.startsWith('discovery.') ? 'no-public-discovery' : 'no-internet',
    values: { host },
  };
}
