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

function markOf(fact: FeedEvent, member: string): Pick<Mark, 'kind' | 'label'> | undefined {
  switch (fact.type) {
    case 'election-timeout':
      return { kind: 'election', label: member };
    case 'became-leader':
      return { kind: 'leader', label: member };
    case 'killed':
    case 'crash-point':
    case 'wiped':
    case 'crashed':
    case 'stopped':
      return { kind: 'crash', label: member };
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
    if (item.term !== undefined && item.term > (this.#bands.at(-1)?.term ?? 0)) {
      this.#bands.push({
        type: 'term',
        term: item.term,
        from: item.at,
        leader: undefined,
        leaderFrom: undefined,
      });
      if (this.#bands.length > TERMS_MAX) this.#bands.shift();
      this.#changed = true;
    }
    if (item.fact.type === 'became-leader') this.#lead(item);
    else if (LEADERSHIP_END_EVENTS.has(item.fact.type)) this.#endLeading(item);
  }

  #lead(item: FeedItem): void {
    this.#bands = this.#bands.map((band) =>
      band.term === item.term ? { ...band, leader: item.member, leaderFrom: item.at } : band,
    );
    this.#changed = true;
  }

  #endLeading({ member, at }: FeedItem): void {
    const led = this.#bands.find((band) => band.leader === member && band.leaderTo === undefined);
    if (member === undefined || led === undefined) return;
    this.#bands = this.#bands.map((band) => (band === led ? { ...band, leaderTo: at } : band));
    this.#changed = true;
  }

  /** Current leaders and their terms. */
  get leaders(): ReadonlyMap<string, number> {
    const leading = this.#bands.filter(({ leaderTo }) => leaderTo === undefined);
    return new Map(
      leading.flatMap(({ leader, term }) =>
        leader === undefined ? [] : [[leader, term] as const],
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
