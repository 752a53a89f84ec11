/** Reads events from the output of `etcdctl watch -w json`. */

import { showLine } from '#protocol/data/byte-text.ts';
import type { WatchEvent } from '#protocol/panel-request.ts';

const TEXT_MAX = 60;
/** `mvccpb.Event.EventType.DELETE`. The type of a put is 0, which the JSON output omits. */
const DELETE = 1;

interface PrintedResponse {
  readonly Events: readonly {
    readonly type?: number;
    readonly kv: { readonly key: string; readonly value?: string; readonly mod_revision: number };
  }[];
}

const decoded = (base64 = ''): string =>
  showLine(
    Uint8Array.from(atob(base64), (character) => character.charCodeAt(0)),
    TEXT_MAX,
  );

function eventsIn(line: string, limit: number): readonly WatchEvent[] {
  try {
    // The line was printed by the simulator's etcdctl.
    const { Events } = JSON.parse(line) as PrintedResponse;
    return Events.slice(-limit).map(({ type, kv }) => ({
      type: type === DELETE ? 'DELETE' : 'PUT',
      key: decoded(kv.key),
      value: decoded(kv.value),
      revision: kv.mod_revision,
    }));
  } catch {
    // The line reports a cancellation instead of events.
    return [];
  }
}

/** Returns up to `limit` events from whole lines, newest first. */
export function latestEvents(output: string, limit: number): readonly WatchEvent[] {
  return output
    .trimEnd()
    .split('\n')
    .flatMap((line) => eventsIn(line, limit))
    .slice(-limit)
    .toReversed();
}
