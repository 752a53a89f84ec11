/**
 * Aligns the clocks of different machines. A message is always received after it is sent, so a vote
 * request and its response bound the clock offset from both sides, usually to a few milliseconds.
 * Clocks are shifted as little as the messages require.
 */

import type { LogObservation } from '#analysis/incident/log/observations.ts';

export interface ClockShift {
  readonly member: string;
  /** Milliseconds added to the member's timestamps. */
  readonly shift: number;
  /** Uncertainty of the shift, or undefined if no message links this clock to another. */
  readonly doubt: number | undefined;
}

/** Lower and upper bounds on the offset between two clocks. */
interface Bounds {
  least: number;
  most: number;
}

/** Both ends log a new connection within this many milliseconds. */
const TOGETHER = 1000;

class Comparison {
  private readonly bounds = new Map<string, Bounds>();

  get(a: string, b: string): Bounds | undefined {
    const found = this.bounds.get(`${a}\n${b}`);
    if (found !== undefined) return found;
    const other = this.bounds.get(`${b}\n${a}`);
    return other === undefined ? undefined : { least: -other.most, most: -other.least };
  }

  /** Records that `a` happened before `b`, regardless of their timestamps. */
  order(a: LogObservation, b: LogObservation): void {
    const [least, key] = [a.from - b.to, `${a.member}\n${b.member}`];
    const back = this.bounds.get(`${b.member}\n${a.member}`);
    if (back !== undefined) back.most = Math.min(back.most, -least);
    else {
      const known = this.bounds.get(key);
      if (known === undefined) this.bounds.set(key, { least, most: Infinity });
      else known.least = Math.max(known.least, least);
    }
  }

  /**
   * Records that both happened at about the same time. Used only where messages leave the offset
   * unbounded.
   */
  together(a: LogObservation, b: LogObservation): void {
    const [least, most] = [a.from - b.to - TOGETHER, a.to - b.from + TOGETHER];
    const known = this.get(a.member, b.member);
    this.bounds.delete(`${b.member}\n${a.member}`);
    this.bounds.set(`${a.member}\n${b.member}`, {
      least: known === undefined || known.least === -Infinity ? least : known.least,
      most: known === undefined || known.most === Infinity ? most : known.most,
    });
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
    else if (Math.abs(observation.at - (sent.get(key)?.at ?? observation.at)) > TOGETHER)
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

function compare(observations: readonly LogObservation[]): Comparison {
  const comparison = new Comparison();
  const sent = sentOnce(observations);
  for (const observation of observations) {
    const message = messageOf(observation);
    const first = message === undefined || message.isSent ? undefined : sent.get(message.key);
    if (first !== undefined && first.member !== observation.member)
      comparison.order(first, observation);
  }
  const joined = new Map<string, LogObservation>();
  // A wrong guess would pair the ends of different connections.
  for (const observation of observations)
    if (observation.logged.type === 'stream-up' && !observation.isGuess)
      joined.set(`${observation.member}\n${observation.about}`, observation);
  for (const observation of joined.values()) {
    const other = joined.get(`${observation.about}\n${observation.member}`);
    if (other !== undefined) comparison.together(observation, other);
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
    known.set(
      member,
      bounds === undefined ? { member, shift: 0, doubt: undefined } : moved(member, from, bounds),
    );
  }
  const middle = median([...known.values()].map(({ shift }) => shift));
  return [...known.values()].map((one) => ({
    ...one,
    shift: one.doubt === undefined ? one.shift : one.shift - middle,
  }));
}

const width = (bounds: Bounds | undefined): number =>
  bounds === undefined ? Number.MAX_VALUE : bounds.most - bounds.least;

function moved(member: string, from: ClockShift, { least, most }: Bounds): ClockShift {
  // The bounds contradict each other if a clock was adjusted partway through.
  const shift = least > most ? (least + most) / 2 : Math.min(Math.max(-from.shift, least), most);
  const doubt = Math.abs(most - least);
  return {
    member,
    shift: from.shift + shift,
    doubt: Number.isFinite(doubt) ? (from.doubt ?? 0) + doubt : undefined,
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
