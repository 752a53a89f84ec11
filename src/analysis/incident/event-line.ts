/**
 * Formats an event as `TIME leader etcd-1 term 3`. A question mark marks events that the logs only
 * suggest.
 */

import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { formatLogTime } from '#analysis/logs/time.ts';

function detailOf({ term, alarm, state }: IncidentEvent): string {
  if (term !== undefined) return ` term ${term}`;
  return alarm === undefined ? '' : ` ${alarm} ${state ?? ''}`.trimEnd();
}

export const eventLine = (event: IncidentEvent): string =>
  `${formatLogTime(event.at)} ${event.isSuggested ? '? ' : ''}${event.what} ${event.member}${detailOf(event)}`;
