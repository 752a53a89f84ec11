/**
 * Builds the timeline, with terms as bands and events as marks. Its size is bounded by dropping the
 * oldest ones.
 */

import type { FeedEvent, FeedItem, TimelineItem } from '#protocol/feed.ts';

const MARKS_MAX = 400;
const TERMS_MAX = 200;

type Mark = Extract<TimelineItem, { readonly type: 'mark' }>;
type Band = Extract<TimelineItem, { readonly type: 'term' }>;

/** Serializable state that is saved with checkpoints. */
export interface TimelineState {
  readonly marks: readonly Mark[];
  readonly bands: readonly Band[];
}

/** Events that end a member's leadership. */
const LEADERSHIP_END_EVENTS: ReadonlySet<FeedEvent['type']> = new Set([
  'stepped-down',
  'killed',
  'crashed',
  'stopped',
  'crash-point',
  'wiped',
  'started',
]);

const currentLeadersOf = ({ leader, others = [], leaderTo }: Band): readonly string[] =>
  leader === undefined || leaderTo !== undefined ? [] : [leader, ...others];

function markOf(fact: FeedEvent, member: string): Omit<Mark, 'type' | 'at'> | undefined {
  switch (fact.type) {
    case 'election-timeout':
      return { kind: 'election', label: member };
    case 'became-leader':
      return { kind: 'leader', label: member };
    case 'killed':
    case 'crash-point':
    case 'wiped':
    case 'crashed':
      return { kind: 'crash', label: member };
    case 'stopped':
      return { kind: 'crash', label: member, isRemoved: true };
    case 'started':
      return fact.incarnation > 1 ? { kind: 'restart', label: member } : undefined;
    case 'frozen':
      return { kind: 'freeze', label: member };
    case 'thawed':
      return { kind: 'thaw', label: member };
    case 'partitioned':
      return { kind: 'cut', label: fact.sides.map((side) => side.join(',')).join(' / ') };
    case 'healed':
      return { kind: 'heal', label: '' };
    case 'violated':
      return { kind: 'violation', label: fact.property };
    case 'command':
      return fact.line.startsWith('play ') ? undefined : { kind: 'command', label: fact.line };
    default:
      return undefined;
  }
}

/** Mutable. Owned by the simulation worker. */
export class TimelineBuilder {
  readonly #marks: Mark[];
  #bands: Band[];
  #changed = true;

  constructor(state: TimelineState = { marks: [], bands: [] }) {
    this.#marks = [...state.marks];
    this.#bands = [...state.bands];
  }

  /** Adds a feed item. Items must be added in order. */
  add(item: FeedItem): void {
    const mark = markOf(item.fact, item.member ?? '');
    if (mark !== undefined) {
      this.#marks.push({ type: 'mark', at: item.at, ...mark });
      if (this.#marks.length > MARKS_MAX) this.#marks.splice(0, this.#marks.length - MARKS_MAX);
      this.#changed = true;
    }
    const { term, member, at, fact } = item;
    if (term !== undefined && term > (this.#bands.at(-1)?.term ?? 0))
      this.#startBand(term, at, this.#leadersOf(term));
    if (member === undefined) return;
    if (fact.type === 'became-leader' && term !== undefined) this.#lead(member, term, at);
    else if (LEADERSHIP_END_EVENTS.has(fact.type)) this.#endLeading(member, at);
  }

  #leadersOf(term: number): readonly string[] {
    return this.#bands.flatMap((band) => (band.term === term ? currentLeadersOf(band) : []));
  }

  /**
   * Starts a band, which takes over from the term's earlier ones. A term has several if its leaders
   * change, as when a restore or a new cluster repeats it.
   */
  #startBand(term: number, at: number, [leader, ...others]: readonly string[]): void {
    this.#endBands(term, at);
    const leaderFrom = leader === undefined ? undefined : at;
    this.#bands.push({
      type: 'term',
      term,
      from: at,
      leader,
      leaderFrom,
      ...(others.length > 0 && { others }),
    });
    if (this.#bands.length > TERMS_MAX) this.#dropBand();
  }

  /** Drops the oldest band, unless it has a leader that outlasted the next, leaderless term. */
  #dropBand(): void {
    const [first, second, third] = this.#bands;
    const isOutlasted =
      first?.leader !== undefined &&
      second?.leader === undefined &&
      (first.leaderTo ?? Infinity) > (third?.from ?? 0);
    this.#bands.splice(Number(isOutlasted), 1);
  }

  #endBands(term: number, at: number): void {
    this.#bands = this.#bands.map((band) =>
      band.term === term && currentLeadersOf(band).length > 0 ? { ...band, leaderTo: at } : band,
    );
    this.#changed = true;
  }

  #lead(leader: string, term: number, at: number): void {
    const last = this.#bands.at(-1);
    if (last?.term !== term || last.leader !== undefined)
      return this.#startBand(term, at, [...new Set([...this.#leadersOf(term), leader])]);
    this.#bands = this.#bands.with(-1, { ...last, leader, leaderFrom: at });
    this.#changed = true;
  }

  #endLeading(member: string, at: number): void {
    const term = this.#bands.find((band) => currentLeadersOf(band).includes(member))?.term;
    if (term === undefined) return;
    const rest = this.#leadersOf(term).filter((name) => name !== member);
    if (rest.length > 0) this.#startBand(term, at, rest);
    else this.#endBands(term, at);
  }

  /** Current leaders and their terms. */
  get leaders(): ReadonlyMap<string, number> {
    return new Map(
      this.#bands.flatMap((band) =>
        currentLeadersOf(band).map((name) => [name, band.term] as const),
      ),
    );
  }

  /** All bands and marks. */
  get items(): readonly TimelineItem[] {
    return [...this.#bands, ...this.#marks];
  }

  /** Returns all items if the timeline changed since the last call. */
  take(): readonly TimelineItem[] | undefined {
    if (!this.#changed) return undefined;
    this.#changed = false;
    return this.items;
  }

  save(): TimelineState {
    return { marks: [...this.#marks], bands: [...this.#bands] };
  }
}
