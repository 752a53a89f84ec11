/**
 * Aligns the clocks of different machines. A message is always received after it is sent, so a vote
 * request and its response bound the clock offset from both sides, usually to a few milliseconds.
 * Clocks are shifted as little as the messages require.
 *
 * Lines about new connections prove nothing, because they do not say which connection they mean.
 * Nor does etcd's warning about drift, because the clock is often corrected soon after it.
 */

import type { LogObservation } from '#analysis/incident/log/observations.ts';

export interface ClockShift {
  readonly member: string;
  /** Milliseconds added to the member's timestamps. */
  readonly shift: number;
  /** Uncertainty of the shift, or undefined unless messages bound it from both sides. */
  readonly doubt: number | undefined;
  /** Whether no message links this clock to another. */
  readonly isUnknown?: boolean;
}

/** Lower and upper bounds on how far one clock is ahead of another. */
interface Bounds {
  readonly least: number;
  readonly most: number;
}

/** Lines about sending one message are at most this many milliseconds apart. */
const SAME_MESSAGE = 1000;

class Comparison {
  private readonly leads = new Map<string, number>();

  get(a: string, b: string): Bounds {
    return { least: this.leadOf(a, b), most: -this.leadOf(b, a) };
  }

  /** Records that the clock of `a` is at least this many milliseconds ahead of that of `b`. */
  ahead(a: string, b: string, least: number): void {
    this.leads.set(`${a}\n${b}`, Math.max(least, this.leadOf(a, b)));
  }

  private leadOf(a: string, b: string): number {
    return this.leads.get(`${a}\n${b}`) ?? -Infinity;
  }
}

/** Returns a key for a sent or received message that is the same at both ends. */
function messageOf({
  logged,
  member,
  about,
}: LogObservation): { readonly key: string; readonly isSent: boolean } | undefined {
  switch (logged.type) {
    case 'vote-asked':
      return { key: `ask ${member} ${about} ${logged.term}`, isSent: true };
    case 'vote-given':
      return logged.isPre
        ? undefined
        : { key: `ask ${about} ${member} ${logged.term}`, isSent: false };
    case 'vote-heard':
      return logged.isPre
        ? undefined
        : { key: `give ${about} ${member} ${logged.term}`, isSent: false };
    case 'role':
      return logged.role === 'leader'
        ? { key: `lead ${member} ${logged.term}`, isSent: true }
        : undefined;
    case 'leader':
      return about === member ? undefined : { key: `lead ${about} ${logged.term}`, isSent: false };
    default:
      return undefined;
  }
}

/**
 * Indexes sent messages by key. Terms repeat after a restore from a snapshot, so a message sent
 * twice is ambiguous and maps to undefined.
 */
function sentOnce(
  observations: readonly LogObservation[],
): ReadonlyMap<string, LogObservation | undefined> {
  const sent = new Map<string, LogObservation | undefined>();
  const note = (key: string, observation: LogObservation): void => {
    if (!sent.has(key)) sent.set(key, observation);
    else if (Math.abs(observation.at - (sent.get(key)?.at ?? observation.at)) > SAME_MESSAGE)
      sent.set(key, undefined);
  };
  for (const observation of observations) {
    const message = messageOf(observation);
    if (message?.isSent === true) note(message.key, observation);
    // Granting a vote also sends a message.
    if (observation.logged.type === 'vote-given' && !observation.logged.isPre)
      note(
        `give ${observation.member} ${observation.about} ${observation.logged.term}`,
        observation,
      );
  }
  return sent;
}

/**
 * Returns the highest term that occurs twice, as after a restore. A member then goes back to a
 * lower term, or has voted in another election than the one that the candidate's log shows.
 */
function highestRepeatedTerm(
  observations: readonly LogObservation[],
  sent: ReadonlyMap<string, unknown>,
): number {
  const terms = new Map<string, number>();
  const campaigns = new Set<string>();
  let repeated = 0;
  for (const { member, logged } of observations) {
    if (logged.type !== 'role') continue;
    const before = terms.get(member) ?? 0;
    if (logged.term < before) repeated = Math.max(repeated, before);
    terms.set(member, logged.term);
    if (logged.role === 'candidate') campaigns.add(`${member} ${logged.term}`);
  }
  for (const observation of observations) {
    const { about, logged } = observation;
    if (logged.type !== 'vote-given' || !campaigns.has(`${about} ${logged.term}`)) continue;
    const request = messageOf(observation);
    if (request !== undefined && !sent.has(request.key)) repeated = Math.max(repeated, logged.term);
  }
  return repeated;
}

function compare(observations: readonly LogObservation[]): Comparison {
  const comparison = new Comparison();
  const sent = sentOnce(observations);
  const repeated = highestRepeatedTerm(observations, sent);
  const starts = new Map(observations.toReversed().map(({ member, at }) => [member, at]));
  for (const observation of observations) {
    const { logged, member, to } = observation;
    const message = messageOf(observation);
    const first = message === undefined || message.isSent ? undefined : sent.get(message.key);
    if (first === undefined) continue;
    // It may belong to an election before the sender's log starts. A member can learn of a leader
    // at any later time.
    const mayBeEarlier = logged.type === 'leader' || to < (starts.get(first.member) ?? to);
    if (!(mayBeEarlier && 'term' in logged && logged.term <= repeated))
      comparison.ahead(first.member, member, first.from - to);
  }
  return comparison;
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0;

/** Computes the clock shift for each member that has a log. */
export function compareClocks(observations: readonly LogObservation[]): readonly ClockShift[] {
  const members = [...new Set(observations.map(({ member }) => member))];
  const comparison = compare(observations);
  const [first, ...rest] = members;
  if (first === undefined) return [];
  const known = new Map<string, ClockShift>([
    [first, { member: first, shift: 0, doubt: members.length === 1 ? undefined : 0 }],
  ]);
  const waiting = new Set(rest);
  while (waiting.size > 0) {
    const next = [...waiting]
      .flatMap((member) =>
        [...known.values()].map((from) => ({
          member,
          from,
          bounds: comparison.get(from.member, member),
        })),
      )
      .toSorted((a, b) => width(a.bounds) - width(b.bounds))[0];
    if (next === undefined) break;
    const { member, from, bounds } = next;
    waiting.delete(member);
    known.set(member, moved(member, from, bounds));
  }
  const middle = median([...known.values()].map(({ shift }) => shift));
  // A clock that no message moves is assumed to agree with most of the others.
  return [...known.values()].map((one) => ({
    ...one,
    shift: one.doubt === undefined && one.shift === 0 ? 0 : one.shift - middle,
  }));
}

/** Finite, so that one bound ranks above none. */
const width = ({ least, most }: Bounds): number =>
  Math.min(most, Number.MAX_SAFE_INTEGER) - Math.max(least, Number.MIN_SAFE_INTEGER);

function moved(member: string, from: ClockShift, { least, most }: Bounds): ClockShift {
  // The bounds contradict each other if a clock was adjusted partway through.
  const shift = least > most ? (least + most) / 2 : Math.min(Math.max(-from.shift, least), most);
  const doubt = Math.abs(most - least);
  return {
    member,
    shift: from.shift + shift,
    doubt: Number.isFinite(doubt) ? (from.doubt ?? 0) + doubt : undefined,
    isUnknown: least === -Infinity && most === Infinity,
  };
}

/** Returns all observations aligned to one clock, in time order. */
export function alignClocks(
  observations: readonly LogObservation[],
  shifts: readonly ClockShift[],
): readonly LogObservation[] {
  const of = new Map(shifts.map(({ member, shift }) => [member, shift]));
  return observations
    .map((observation) => {
      const shift = of.get(observation.member) ?? 0;
      return shift === 0
        ? observation
        : {
            ...observation,
            at: observation.at + shift,
            from: observation.from + shift,
            to: observation.to + shift,
          };
    })
    .toSorted((a, b) => a.at - b.at);
}
