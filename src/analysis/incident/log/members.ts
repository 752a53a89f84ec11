/** Whose lines are whose: many lines do not say which member wrote them, and logs of several may lie in one file. */

import type { LogPart, RawSign, ReadLogs } from '#analysis/incident/log/read-logs.ts';
import type { LogEvent } from '#analysis/incident/log/sign.ts';

/** Where a fact stands: `file` is a number in the order in which they were given, `line` counts from 1. */
export interface LineRef {
  readonly file: number;
  readonly line: number;
}

/** What a member's line tells, between `from` and `to`. */
export interface LogObservation<T extends LogEvent = LogEvent> {
  readonly told: T;
  readonly member: string;
  /** The member that it speaks of, by name. */
  readonly about: string;
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly ref: LineRef;
  /** The line does not say who wrote it, and others' lines lie around it. */
  readonly isGuess: boolean;
}

export interface Speakers {
  /** By name, those with logs and those that are only spoken of. */
  readonly members: readonly string[];
  readonly signs: readonly LogObservation[];
  readonly nameOf: (id: string) => string;
}

/** Names of ids, from whatever line has both, or has an address that the other has too. */
class Names {
  private readonly byId = new Map<string, string>();
  private readonly urls = new Map<string, string>();
  private readonly byUrl = new Map<string, string>();

  learn(parts: readonly LogPart[]): void {
    for (const { signs } of parts)
      for (const { told, id, name } of signs) {
        if (id !== undefined && name !== undefined) this.byId.set(id, name);
        if (told.type === 'member-url') this.urls.set(told.peer, told.url);
        if (told.type === 'boot' || told.type === 'cluster' || told.type === 'start')
          for (const [, one = '', url = ''] of told.cluster.matchAll(
            /(?<![\w.-])([\w.-]+)=(https?:\/\/[^\s",\]]+)/g,
          ))
            this.byUrl.set(url, one);
      }
    for (const part of parts) this.learnAlone(part);
    for (const part of parts) this.learnStarts(part);
  }

  /**
   * A process says its name and then its id, which is another one after the member was replaced. Of several that start
   * at once nobody can tell which is whose.
   */
  private learnStarts({ signs }: LogPart): void {
    const starting = new Set<string>();
    for (const { told, id, name } of signs) {
      if (told.type === 'ready' && name !== undefined) starting.delete(name);
      if (told.type !== 'start') continue;
      if (name !== undefined) starting.add(name);
      const [only, other] = starting;
      if (id === undefined || only === undefined || other !== undefined) continue;
      if (this.find(id) === undefined) this.byId.set(id, only);
      starting.clear();
    }
  }

  /** A part with one id and one name has both of the same member. */
  private learnAlone({ signs }: LogPart): void {
    const ids = new Set(signs.flatMap(({ id }) => id ?? []));
    const names = new Set(signs.flatMap(({ name }) => name ?? []));
    const [id, name] = [[...ids][0], [...names][0]];
    if (
      ids.size === 1 &&
      names.size === 1 &&
      id !== undefined &&
      name !== undefined &&
      !this.byId.has(id)
    )
      this.byId.set(id, name);
  }

  /** What stands in front of a member's lines, or the name of its file, where no line names it. */
  call(id: string, name: string): void {
    if (this.find(id) === undefined && ![...this.byId.values()].includes(name))
      this.byId.set(id, name);
  }

  find(id: string): string | undefined {
    return this.byId.get(id) ?? this.byUrl.get(this.urls.get(id) ?? '');
  }

  readonly of = (id: string): string => this.find(id) ?? id;
}

const baseName = (file: string): string =>
  (file.split(/[/\\]/).at(-1) ?? file).replace(/\.(?:gz|log|txt|json)\b/g, '');

function learnNames(parts: readonly LogPart[], files: readonly { readonly name: string }[]): Names {
  const names = new Names();
  names.learn(parts);
  for (const part of parts) {
    const ids = new Set(part.signs.flatMap(({ id }) => id ?? []));
    const [id] = ids;
    if (ids.size !== 1 || id === undefined) continue;
    if (part.source !== '') names.call(id, part.source);
    else if (files.length > 1) names.call(id, baseName(files[part.file]?.name ?? ''));
  }
  return names;
}

const peerOf = (told: LogEvent): string => ('peer' in told ? told.peer : '');

/** Milliseconds within which a leader complains of one late round of heartbeats, a line for each follower. */
const ROUND = 300;

/** Who complains of late heartbeats: the one member that a round was not sent to. */
function sendersOf(
  part: LogPart,
  names: Names,
  owners: ReadonlySet<string>,
): ReadonlyMap<RawSign, string> {
  const senders = new Map<RawSign, string>();
  let round: RawSign[] = [];
  const end = (): void => {
    const asked = new Set(round.map(({ told }) => names.of(peerOf(told))));
    const [sender, other] = [...owners].filter((owner) => !asked.has(owner));
    if (sender !== undefined && other === undefined)
      for (const sign of round) senders.set(sign, sender);
    round = [];
  };
  for (const sign of part.signs) {
    if (sign.told.type !== 'heartbeat-late') continue;
    if (sign.from - (round[0]?.from ?? sign.from) > ROUND) end();
    round.push(sign);
  }
  end();
  return senders;
}

/** Who wrote the lines of a part, one after another. */
function* attribute(
  part: LogPart,
  names: Names,
  fallback: string,
): Generator<readonly [RawSign, string, boolean]> {
  const ownerOf = ({ id, name }: RawSign): string | undefined =>
    name ?? (id === undefined ? undefined : names.of(id));
  const owners = new Set(part.signs.flatMap((sign) => ownerOf(sign) ?? []));
  const [only] = owners;
  if (owners.size <= 1) {
    for (const sign of part.signs) yield [sign, only ?? fallback, false];
    return;
  }
  // Several in one: a line that does not say whose it is follows its member's others, most of the time. It is not of
  // the one that it speaks of.
  const isNamed = part.signs.some(({ told, name }) => told.type === 'ending' && name !== undefined);
  let recent: readonly string[] = [];
  let removed: string | undefined;
  let leader: string | undefined;
  let held: string | undefined;
  const senders = sendersOf(part, names, owners);
  for (const sign of part.signs) {
    const { told } = sign;
    if (told.type === 'member-removed') removed = names.of(told.peer);
    const owner = told.type === 'ending' && told.how === 'removed' ? removed : ownerOf(sign);
    if (told.type === 'leader') leader = names.of(told.peer);
    else if (told.type === 'role' && told.role === 'leader') leader = owner;
    if (owner !== undefined) {
      if (recent[0] !== owner) recent = [owner, ...recent.filter((one) => one !== owner)];
      yield [sign, owner, false];
      continue;
    }
    if (
      told.type === 'line' ||
      told.type === 'boot' ||
      (told.type === 'ending' && told.how === 'signal' && isNamed)
    )
      continue;
    const about = names.of(peerOf(told));
    // Of a leader's slow disk its followers hear, of another one nobody does. It stays slow when it leads no more.
    if (told.type === 'heartbeat-late' || told.type === 'slow-sync') {
      held = senders.get(sign) ?? held ?? leader;
      if (held !== undefined) {
        yield [sign, held, true];
        continue;
      }
    }
    const guess = recent.find((one) => one !== about);
    if (guess !== undefined) yield [sign, guess, true];
  }
}

/** etcd-2 before etcd-10. */
const byName = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1);

/** Gives every sign its member. The times are those of each member's clock. */
export function findSpeakers({
  parts,
  files,
}: Extract<ReadLogs, { readonly type: 'ok' }>): Speakers {
  const names = learnNames(parts, files);
  const signs: LogObservation[] = [];
  const seen = new Set<string>();
  for (const part of parts) {
    const fallback = part.source === '' ? baseName(files[part.file]?.name ?? '') : part.source;
    for (const [{ told, from, to, line }, member, isGuess] of attribute(part, names, fallback)) {
      const key = JSON.stringify([member, from, told]);
      // The same log may have been given twice.
      if (told.type !== 'line' && seen.has(key)) continue;
      seen.add(key);
      const peer = peerOf(told);
      const about = peer === '' ? '' : names.of(peer);
      signs.push({
        told,
        member,
        about,
        at: to - from > 1 ? (from + to) / 2 : from,
        from,
        to,
        ref: { file: part.file, line },
        isGuess,
      });
    }
  }
  const members = new Set(
    signs.flatMap(({ member, about }) => (about === '' ? [member] : [member, about])),
  );
  for (const { told } of signs)
    if (told.type === 'configuration')
      for (const id of [...told.voters, ...told.learners]) members.add(names.of(id));
  return { members: [...members].sort(byName), signs, nameOf: names.of };
}
