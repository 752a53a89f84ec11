/** Finds the writer of each line in a stream. Many lines do not state it. */

import type { LogStream, Clue } from '#analysis/logs/occurrences/log-streams.ts';
import { borrowedAt, type BorrowedId } from '#analysis/logs/members/borrowed-ids.ts';
import { namedIds } from '#analysis/logs/members/name-ids.ts';
import { DEFAULT_MEMBER_ID } from '#analysis/logs/messages/identity.ts';
import type { LineOrigin } from '#analysis/logs/messages/log-message.ts';
import { BECAME_LEADER } from '#analysis/logs/messages/raft.ts';
import {
  HEARTBEAT_ROUND,
  LATE_HEARTBEAT,
  MEMBER_REMOVED,
  SELF_REMOVED,
  SLOW_SYNC,
} from '#analysis/logs/messages/server.ts';
import { elementAt } from '#base/assert.ts';

export interface Writer {
  /** Undefined if the input does not reveal it. */
  readonly member: string | undefined;
  /**
   * A writer is `certain` if the line states it or the stream has no other. It is a `guess` if
   * several members' lines surround the line, and otherwise `likely`.
   */
  readonly confidence: 'certain' | 'likely' | 'guess';
}

/** A line that states its writer. */
interface Signature {
  readonly position: number;
  readonly member: string;
}

interface SignedSegment {
  readonly position: number;
  readonly signatures: readonly Signature[];
  readonly members: ReadonlySet<string>;
}

/** The number of signatures searched on each side of a line. The limit keeps long logs linear. */
const SEARCH_MAX = 200;

/** Counts the items up to and including a position. They must be sorted. */
function countUpTo(items: readonly { readonly position: number }[], position: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (elementAt(items, middle).position <= position) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns whether members take turns, rather than one log following another. */
const isInterleaved = ({ signatures, members }: SignedSegment): boolean =>
  signatures.filter(({ member }, at) => member !== signatures[at - 1]?.member).length >
  members.size;

/** Groups the lines that a leader logs about one late heartbeat, one for each follower. */
function heartbeatRounds(clues: readonly Clue[]): Clue[][] {
  const rounds: Clue[][] = [];
  for (const clue of clues) {
    if (clue.message !== LATE_HEARTBEAT || clue.time === undefined) continue;
    const round = rounds.at(-1);
    if (clue.time - (round?.[0]?.time ?? -Infinity) > HEARTBEAT_ROUND) rounds.push([clue]);
    else round?.push(clue);
  }
  return rounds;
}

export class StreamWriters {
  readonly stream: LogStream;
  readonly label: string | undefined;
  private readonly names: ReadonlyMap<string, string>;
  private readonly borrowedIds: readonly BorrowedId[];
  /** The members that any line states as its writer. */
  readonly members: ReadonlySet<string>;
  private readonly segments: readonly SignedSegment[];
  private readonly signatures: readonly Signature[];
  /** By line, the writers that follow from the meaning of a message. */
  private readonly inferred = new Map<number, Writer>();
  private readonly defaultIdName: string | undefined;

  /** @param label the source or file name, if it can stand in for a member's name */
  constructor(
    stream: LogStream,
    label: string | undefined,
    names: ReadonlyMap<string, string>,
    borrowedIds: readonly BorrowedId[],
  ) {
    this.stream = stream;
    this.label = label;
    this.names = names;
    this.borrowedIds = borrowedIds;
    this.defaultIdName = [...namedIds(stream.clues)].find(([id]) => id === DEFAULT_MEMBER_ID)?.[1];
    this.segments = stream.segments().map(({ position, clues }) => {
      const signatures = clues.flatMap(({ origin }) => {
        const member = this.statedWriter(origin);
        return member === undefined ? [] : { member, position: stream.positionOf(origin.line) };
      });
      const segment = {
        position,
        signatures,
        members: new Set(signatures.map(({ member }) => member)),
      };
      if (isInterleaved(segment)) this.inferWriters(clues, segment.members);
      return segment;
    });
    this.signatures = this.segments.flatMap(({ signatures }) => signatures);
    this.members = new Set(this.signatures.map(({ member }) => member));
  }

  /** Unrelated members can share the default ID, so this log's own name for it comes first. */
  nameOf(id: string): string {
    return (id === DEFAULT_MEMBER_ID ? this.defaultIdName : undefined) ?? this.names.get(id) ?? id;
  }

  statedWriter(origin: LineOrigin): string | undefined {
    const { writerId, writerName = borrowedAt(this.borrowedIds, origin)?.name } = origin;
    return writerName ?? (writerId === undefined ? undefined : this.nameOf(writerId));
  }

  private peerOf({ peerId }: LineOrigin): string | undefined {
    return peerId === undefined ? undefined : this.nameOf(peerId);
  }

  /** Returns undefined if no line in the stream states its writer. */
  writerOf(origin: LineOrigin): Writer | undefined {
    if (this.members.size === 0) return undefined;
    const stated = this.members.size === 1 ? this.signatures[0]?.member : this.statedWriter(origin);
    if (stated !== undefined) return { member: stated, confidence: 'certain' };
    return this.inferred.get(origin.line) ?? this.nearestWriter(origin);
  }

  /** A line usually has the same writer as the signature before it. */
  private nearestWriter(origin: LineOrigin): Writer {
    const position = this.stream.positionOf(origin.line);
    const nearest = (signatures: readonly Signature[], except?: string): string | undefined => {
      const at = countUpTo(signatures, position);
      const isCandidate = ({ member }: Signature): boolean => member !== except;
      const before = signatures.slice(Math.max(0, at - SEARCH_MAX), at).findLast(isCandidate);
      if (before !== undefined && origin.isBeforeName !== true) return before.member;
      return (signatures.slice(at, at + SEARCH_MAX).find(isCandidate) ?? before)?.member;
    };
    const peer = this.peerOf(origin);
    const segment = elementAt(this.segments, countUpTo(this.segments, position) - 1);
    // This is a separate log, so its neighbors say nothing about its writer.
    if (segment.members.size === 0) return { member: undefined, confidence: 'likely' };
    const member = nearest(segment.signatures, peer);
    return {
      member: member ?? nearest(this.signatures, peer) ?? nearest(this.signatures),
      confidence: member !== undefined && segment.members.size === 1 ? 'likely' : 'guess',
    };
  }

  /** Attributes the lines about delays and removals, for which their neighbors are a poor guide. */
  private inferWriters(clues: readonly Clue[], members: ReadonlySet<string>): void {
    // The sender of a heartbeat is the one member that it was not sent to.
    const senders = new Map<Clue, string>();
    for (const round of heartbeatRounds(clues)) {
      const followers = new Set(round.map(({ origin }) => this.peerOf(origin)));
      const [sender, other] = [...members].filter((member) => !followers.has(member));
      if (sender !== undefined && other === undefined)
        for (const clue of round) senders.set(clue, sender);
    }
    const infer = (
      origin: LineOrigin,
      member: string | undefined,
      confidence: Writer['confidence'],
    ): void => {
      if (member !== undefined && member !== this.peerOf(origin))
        this.inferred.set(origin.line, { member, confidence });
    };
    let leader: string | undefined;
    let removed: string | undefined;
    let delayed: string | undefined;
    for (const clue of clues) {
      const { message, origin, leaderId } = clue;
      if (leaderId !== undefined) leader = this.nameOf(leaderId);
      else if (message === BECAME_LEADER) leader = this.statedWriter(origin);
      else if (message === MEMBER_REMOVED) removed = this.peerOf(origin);
      else if (message === SELF_REMOVED) infer(origin, removed, 'likely');
      else if (message === LATE_HEARTBEAT || message === SLOW_SYNC) {
        // Followers notice only a leader's slow disk, so assume the leader. The disk stays slow
        // after it steps down.
        delayed = senders.get(clue) ?? delayed ?? leader;
        infer(origin, delayed, 'guess');
      }
    }
  }
}
