/** Puts each member's messages about its peers in order, and tells when the member was running. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { earliest } from '#analysis/diagnose/facts/starts.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import { MEMBER_START, SERVER_SETTINGS } from '#analysis/logs/messages/identity.ts';
import type { Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { PEER_MESSAGES, SHUTDOWN } from '#analysis/diagnose/rules/peers/messages.ts';
import { groupBy } from '#base/group-by.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { goDuration } from '#base/text/go-duration.ts';

export interface Entry extends Occurrence {
  readonly message: MessageKind;
  /** Its time on the clock that the incident uses for all members. */
  readonly at: number | undefined;
  /** The name of the member that it is about. */
  readonly peer: string | undefined;
}

/** Returns the milliseconds between two entries, or 0 if either has no time. */
export const elapsed = (from: Entry | undefined, to: Entry | undefined): number =>
  from?.at === undefined || to?.at === undefined ? 0 : to.at - from.at;

export const isStart = ({ message }: Entry): boolean =>
  message === MEMBER_START || message === SERVER_SETTINGS;

/** Formats milliseconds in whole seconds. Less than a second is not worth a mention. */
export const roundedDuration = (millis: number): string | undefined =>
  millis < 1000 ? undefined : goDuration(Math.round(millis / 1000) * MICROS_PER_SECOND);

/** Keeps the order within a file, because timestamps may have whole seconds only. */
const inTimeOrder = (entries: readonly Entry[]): Entry[] =>
  [...groupBy(entries, ({ file }) => file).values()]
    .map((all) => all.toSorted((a, b) => a.line - b.line))
    .map((all) => (elapsed(all[0], all.at(-1)) < -1000 ? all.toReversed() : all))
    .toSorted((a, b) => elapsed(b[0], a[0]))
    .flat();

const LIFE_EVENTS: ReadonlySet<IncidentEvent['what']> = new Set(['start', 'stop', 'kill']);
/** A process logs nothing later than this many milliseconds after its peers notice its death. */
export const LAST_WORDS = 1500;
/** A process logs its settings within this many milliseconds of its first line. */
const START_PREAMBLE = 1000;

/** A kill that no peer noticed may have happened right after the member's last line. */
const atEarliest = (event: IncidentEvent): IncidentEvent =>
  event.what === 'kill' && Number.isFinite(event.from) ? { ...event, at: event.from } : event;

export class Activity {
  readonly facts: Facts;
  /** By writer, in time order. */
  readonly entries: ReadonlyMap<string | undefined, readonly Entry[]>;
  /** In milliseconds. */
  readonly electionTimeout: number;
  private readonly lives: ReadonlyMap<string, readonly IncidentEvent[]>;
  private readonly shifts: ReadonlyMap<string | undefined, number>;

  constructor(facts: Facts) {
    this.facts = facts;
    const { incident, members } = facts;
    const nameOf = (key: string): string => nameOfMember(members, key);
    this.shifts = new Map(incident?.clocks.map(({ member, shift }) => [nameOf(member), shift]));
    const all = [...PEER_MESSAGES, MEMBER_START, SERVER_SETTINGS].flatMap((message) =>
      facts.occurrences(message).map((one) => this.entryOf(one, message)),
    );
    const byWriter = [...groupBy(all, ({ member }) => member)];
    this.entries = new Map(byWriter.map(([member, own]) => [member, inTimeOrder(own)]));
    this.electionTimeout = incident?.electionTimeout ?? 1000;
    const lives = groupBy(
      (incident?.events ?? [])
        .filter((event) => LIFE_EVENTS.has(event.what) && !this.isDisproved(event))
        .filter((event) => !this.isGuessBeforeLog(event))
        .map(atEarliest),
      ({ member }) => nameOf(member),
    );
    // A log that was copied earlier lacks a later start, which the peers' connections show.
    const connections = all.filter(({ message }) => message === PEER_ACTIVE);
    for (const [name, life] of lives) {
      const last = life.at(-1);
      if (last === undefined || last.what === 'start') continue;
      const since = Math.max(last.at, this.entries.get(name)?.at(-1)?.at ?? 0) + LAST_WORDS;
      const back = earliest(connections.filter(({ peer, at = 0 }) => peer === name && at > since));
      if (back?.at !== undefined)
        life.push({ ...last, what: 'start', isCrash: false, at: back.at });
    }
    this.lives = lives;
  }

  entryOf(line: Occurrence, message: MessageKind): Entry {
    const { time, member, values } = line;
    const at = time === undefined ? undefined : time + (this.shifts.get(member) ?? 0);
    const peer = values.peerId && nameOfMember(this.facts.members, values.peerId);
    return { ...line, message, at, peer };
  }

  /** Returns the stop or kill after which no log shows the member starting again. */
  finalExit(member: string): IncidentEvent | undefined {
    const last = this.lives.get(member)?.at(-1);
    return last?.what === 'start' ? undefined : last;
  }

  /** Counts the times that a member came back. If it has a log, only those that it logged count. */
  returnsOf(name: string): number {
    const life = this.lives.get(name) ?? [];
    const exits = life.map(({ what }) => what !== 'start');
    return life.filter(
      ({ member, toldBy }, at) =>
        exits[at - 1] === true && !exits[at] && (toldBy.includes(member) || !this.hasLog(name)),
    ).length;
  }

  /** Returns whether a member kept logging after its broken connections suggested a kill. */
  private isDisproved({ what, member, at }: IncidentEvent): boolean {
    if (what !== 'kill') return false;
    const own = this.entries.get(nameOfMember(this.facts.members, member)) ?? [];
    const next = own.find(
      (entry) => (entry.at ?? 0) > at + LAST_WORDS || (isStart(entry) && (entry.at ?? 0) >= at),
    );
    const hasRestarted = this.facts.incident?.events.some(
      (event) =>
        event.what === 'start' &&
        event.member === member &&
        event.at >= at &&
        event.at <= (next?.at ?? 0),
    );
    return next !== undefined && hasRestarted !== true;
  }

  /**
   * Returns whether only the peers suggest an exit or start, before a log that begins in the middle
   * of a run. A firewall that resets connections looks the same to them.
   */
  private isGuessBeforeLog({ member, at, isSuggested }: IncidentEvent): boolean {
    const name = nameOfMember(this.facts.members, member);
    return isSuggested && at < this.lateStartOf(name);
  }

  /** Returns the time of a log's first line if the process was already running, or -Infinity. */
  lateStartOf(member: string | undefined): number {
    const own = this.logsOf(member).filter(({ writers }) => writers.length === 1);
    if (own.length === 0) return -Infinity;
    const first = Math.min(...own.map(({ firstTime }) => firstTime));
    const start = this.entries.get(member)?.find(isStart)?.time ?? Infinity;
    return start < first + START_PREAMBLE ? -Infinity : first + (this.shifts.get(member) ?? 0);
  }

  hasLog(member: string | undefined): boolean {
    return findMember(this.facts.members, member)?.hasLog ?? false;
  }

  private logsOf(member: string | undefined): Facts['logs'] {
    const { logs, members } = this.facts;
    return logs.filter(({ writers }) =>
      writers.some((one) => nameOfMember(members, one) === member),
    );
  }

  /** Unlike `hasLog`, also considers the logs that do not reveal their writer's ID. */
  mayHaveLog(member: string): boolean {
    const { logs, members } = this.facts;
    const isUnidentified = (name: string): boolean =>
      findMember(members, name)?.id === undefined && !this.entries.has(name);
    return (
      this.hasLog(member) ||
      this.logsOf(member).length > 0 ||
      (findMember(members, member)?.id === member &&
        logs.some(({ writers }) => writers.some(isUnidentified)))
    );
  }

  /** Returns the time of the last line, of any kind, in the logs that only this member wrote. */
  endOfLog(member: string | undefined): number {
    const own = this.logsOf(member).filter(({ writers }) => writers.length === 1);
    return Math.max(...own.map(({ lastTime }) => lastTime)) + (this.shifts.get(member) ?? 0);
  }

  /** Without info lines, a log shows no start, signal, new connection or new leader. */
  hasOnlyWarnings(member: string | undefined): boolean {
    const own = this.logsOf(member);
    if (own.length === 0 || own.some(({ hasInfo }) => hasInfo)) return false;
    // A log collector may drop or rewrite the level.
    return !this.entries
      .get(member)
      ?.some((one) => isStart(one) || one.message === PEER_ACTIVE || one.message === SHUTDOWN);
  }

  /** Returns whether a member's own log shows that it was not running at some time in a period. */
  wasDown(member: string, from: number | undefined, to = from): boolean {
    if (from === undefined || to === undefined || !this.hasLog(member)) return false;
    const life = this.lives.get(member) ?? [];
    const last = life.findLast(({ at }) => at <= from);
    const startsLater = life[0]?.what === 'start' && !life[0].isSuggested;
    const wasOff = last === undefined ? startsLater : last.what !== 'start';
    return wasOff || life.some(({ at }) => at > from && at <= to);
  }

  /** Returns whether any member was killed or crashed in a period. */
  hasCrash(from: number, to: number): boolean {
    return [...this.lives.values()]
      .flat()
      .some(
        ({ what, isCrash, at }) => (what === 'kill' || isCrash === true) && at >= from && at <= to,
      );
  }
}

export const activityOf = perFacts((facts) => new Activity(facts));
