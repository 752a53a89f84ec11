/** Finds the event IDs of a selection's causes and effects, for highlighting in every view. */

import type { Selection } from '#protocol/selection.ts';
import { isRaft, isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { nameOf, simMemberNamed, type ExplainContext } from '#runtime/explain/context.ts';
import { traceRequest } from '#runtime/explain/request-trace.ts';
import { appendOf } from '#runtime/explain/replication.ts';
import type {
  RelatedEntry,
  RelatedEvents,
  RelatedTime,
  RelatedSide,
} from '#protocol/explain/why.ts';

/** Limits on the IDs per side. Any more would highlight everything. */
const CAUSES_MAX = 60;
const EFFECTS_MAX = 300;
/** Limit on the entries, since one append can carry thousands. */
const ENTRIES_MAX = 300;

/** Returns the event that a selection refers to, or undefined if it refers to a state. */
export function rootOf(context: ExplainContext, selection: Selection): IndexedEvent | undefined {
  switch (selection.type) {
    case 'event':
    case 'message':
    case 'request':
      return context.index.get(selection.id);
    case 'entry': {
      const slot = simMemberNamed(context, selection.member);
      return slot === undefined ? undefined : appendOf(context, slot, selection.index);
    }
    case 'term':
      return context.index.last(
        context.end,
        (known) => isRaft(known, ['became-leader']) && known.raft.term === selection.term,
      );
    default:
      return undefined;
  }
}

/**
 * Returns a selection's causes (including itself) and effects, with their log entries and times.
 */
export function relatedTo(context: ExplainContext, selection: Selection): RelatedEvents {
  const root = rootOf(context, selection);
  if (root === undefined) return { causes: [], effects: [], entries: [], instants: [] };
  const causes = causesOf(context, root);
  const effects = [
    ...(selection.type === 'request' ? requestEffects(context, root) : effectsOf(context, root)),
  ];
  const sided = [
    ...causes.map((id) => ({ id, side: 'cause' as const })),
    ...effects.filter((id) => !causes.includes(id)).map((id) => ({ id, side: 'effect' as const })),
  ].flatMap(({ id, side }) => {
    const known = context.index.get(id);
    return known === undefined ? [] : [{ known, side }];
  });
  return { causes, effects, entries: entriesOf(context, sided), instants: timesOf(sided) };
}

type Sided = readonly { readonly known: IndexedEvent; readonly side: RelatedSide }[];

function entriesOf(context: ExplainContext, sided: Sided): readonly RelatedEntry[] {
  const entries: RelatedEntry[] = [];
  for (const { known, side } of sided) {
    if (!isRaft(known, ['entries-appended'])) continue;
    const { first, last, term } = known.raft;
    for (let index = first; index <= last && entries.length < ENTRIES_MAX; index++)
      entries.push({ member: nameOf(context, known.actor), index, term, side });
  }
  return entries;
}

function timesOf(sided: Sided): readonly RelatedTime[] {
  const instants = new Map<string, RelatedTime>();
  for (const { known, side } of sided) instants.set(`${side} ${known.at}`, { at: known.at, side });
  return [...instants.values()];
}

function causesOf(context: ExplainContext, root: IndexedEvent): readonly number[] {
  const causes: number[] = [];
  for (
    let known: IndexedEvent | undefined = root;
    known !== undefined && causes.length < CAUSES_MAX;
    known = context.index.get(known.cause)
  ) {
    if (causes.includes(known.id)) break;
    causes.push(known.id);
  }
  return causes;
}

/**
 * Returns an event's transitive effects, nearest first. Excludes heartbeats and ticks, which never
 * end.
 */
function effectsOf(context: ExplainContext, root: IndexedEvent): ReadonlySet<number> {
  const found = new Set<number>();
  let front: readonly IndexedEvent[] = [root];
  while (front.length > 0 && found.size < EFFECTS_MAX) {
    const next: IndexedEvent[] = [];
    for (const known of front) {
      for (const effect of context.index.effectsOf(known.id)) {
        if (effect.place >= context.end || found.has(effect.id) || isTrace(effect, ['log']))
          continue;
        found.add(effect.id);
        next.push(effect);
      }
    }
    front = next;
  }
  return found;
}

/** Returns the effects of one request, excluding other requests that were batched with it. */
function requestEffects(context: ExplainContext, root: IndexedEvent): ReadonlySet<number> {
  const trace = traceRequest(context, root.id);
  if (trace === undefined) return effectsOf(context, root);
  const found = new Set<number>();
  const add = (...some: readonly (IndexedEvent | undefined)[]): void => {
    for (const known of some) if (known !== undefined) found.add(known.id);
  };
  add(
    trace.delivered?.known,
    trace.received,
    trace.proposed?.known,
    trace.forward?.sent,
    trace.forward?.end?.known,
    trace.appended?.known,
  );
  add(
    trace.leaderSave?.submitted,
    trace.leaderSave?.completed,
    trace.commit?.known,
    trace.readWaiting,
    trace.readAsked?.sent,
    trace.readConfirmed?.known,
  );
  for (const { sent, appended, save, ack } of trace.replicas)
    add(
      sent?.sent,
      sent?.end?.known,
      appended,
      save?.submitted,
      save?.completed,
      ack?.sent,
      ack?.end?.known,
    );
  add(
    ...trace.commitNotices,
    ...trace.applied,
    ...trace.watched,
    trace.answered?.known,
    trace.reply,
    trace.ended?.known,
  );
  return found;
}
