/**
 * Filters history messages by selection: the traffic of a member or client, or the causes and
 * effects of anything else.
 */

import type { FlightRecord } from '#protocol/space-time.ts';
import type { Selection } from '#protocol/selection.ts';

/** Related event IDs. */
interface Related {
  readonly causes: ReadonlySet<number>;
  readonly effects: ReadonlySet<number>;
}

/**
 * Returns a predicate for messages related to the selection, or undefined if the selection has no
 * related messages.
 */
export function selectionFilter(
  selected: Selection | undefined,
  { causes, effects }: Related,
): ((flight: FlightRecord) => boolean) | undefined {
  switch (selected?.type) {
    case 'member':
    case 'client':
      return ({ from, to }) => from === selected.name || to === selected.name;
    case 'link':
      return ({ from, to }) =>
        (from === selected.from && to === selected.to) ||
        (from === selected.to && to === selected.from);
    case 'message':
    case 'event':
    case 'request':
      return ({ id }) => id === selected.id || causes.has(id) || effects.has(id);
    case 'entry':
    case 'term':
      return ({ id }) => causes.has(id) || effects.has(id);
    default:
      return undefined;
  }
}
