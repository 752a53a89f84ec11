/**
 * Attributes log lines to members. Many lines do not identify their member, and one file may
 * contain several members' logs.
 */

import type { LogPart, RawObservation, ReadLogsResult } from '#analysis/incident/log/read-logs.ts';
import type { LogEvent } from '#analysis/incident/log/log-event.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';

/** An event from a member's log line, with a time between `from` and `to`. */
export interface LogObservation<T extends LogEvent = LogEvent> {
  readonly told: T;
  readonly member: string;
  /** Name of the member that the line refers to. */
  readonly about: string;
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly ref: LineRef;
  /**
   * Whether the member is a guess, because the line does not name it and other members' lines
   * surround it.
   */
  readonly isGuess: boolean;
}

export interface AttributedLogs {
  /** All member names, including those that are only mentioned in others' logs. */
  readonly members: readonly string[];
  readonly signs: readonly LogObservation[];
  readonly nameOf: (id: string) => string;
}

/** Maps member IDs to names, using lines that contain both or that share a URL. */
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
   * A starting process logs its name and then its ID, which changes if the member was replaced. If
   * several start at once, the pairing is ambiguous.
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

  /** If a part has exactly one ID and one name, they belong to the same member. */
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

  /** Sets a fallback name, from the line prefix or file name, for an ID that no line names. */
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

/**
 * A leader logs one line per follower for a late heartbeat round, all within this many
 * milliseconds.
 */
const ROUND = 300;

/** Attributes late-heartbeat warnings to the one member that the round was not sent to. */
function sendersOf(
  part: LogPart,
  names: Names,
  owners: ReadonlySet<string>,
): ReadonlyMap<RawObservation, string> {
  const senders = new Map<RawObservation, string>();
  let round: RawObservation[] = [];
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

/** Yields each line of a part with its member and whether that is a guess. */
function* attribute(
  part: LogPart,
  names: Names,
  fallback: string,
): Generator<readonly [RawObservation, string, boolean]> {
  const ownerOf = ({ id, name }: RawObservation): string | undefined =>
    name ?? (id === undefined ? undefined : names.of(id));
  const owners = new Set(part.signs.flatMap((sign) => ownerOf(sign) ?? []));
  const [only] = owners;
  if (owners.size <= 1) {
    for (const sign of part.signs) yield [sign, only ?? fallback, false];
    return;
  }
  // The part has several members. An unattributed line usually belongs to the most recent one,
  // excluding the member that it refers to.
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
    // Followers notice only a leader's slow disk, so assume the leader. The disk stays slow after
    // it steps down.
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

/** Sorts etcd-2 before etcd-10. */
const byName = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : 1);

/** Attributes every observation to a member. Times are still on each member's own clock. */
export function attributeLogs({
  parts,
  files,
}: Extract<ReadLogsResult, { readonly type: 'ok' }>): AttributedLogs {
  const names = learnNames(parts, files);
  const signs: LogObservation[] = [];
  const seen = new Set<string>();
  for (const part of parts) {
    const fallback = part.source === '' ? baseName(files[part.file]?.name ?? '') : part.source;
    for (const [{ told, from, to, line }, member, isGuess] of attribute(part, names, fallback)) {
      const key = JSON.stringify([member, from, told]);
      // The same log may have been provided twice.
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
