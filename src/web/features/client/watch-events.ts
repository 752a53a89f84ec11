/** Reads events from the output of `etcdctl watch -w json`. */

import { showLine } from '#protocol/data/byte-text.ts';
import type { TerminalState } from '#web/store/terminal/terminal-history.ts';

const TEXT_MAX = 60;
/** `mvccpb.Event.EventType.DELETE`. The type of a put is 0, which the JSON output omits. */
const DELETE = 1;

export interface WatchEvent {
  readonly type: 'PUT' | 'DELETE';
  readonly key: string;
  readonly value: string;
  readonly revision: number;
}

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
    // The line is still incomplete, or reports a cancellation instead of events.
    return [];
  }
}

/** Returns up to `limit` events, newest first. Older output is not parsed. */
export function latestEvents(output: TerminalState, limit: number): readonly WatchEvent[] {
  return output.blocks
    .slice(-2)
    .flatMap(({ lines }) => lines)
    .filter(({ kind }) => kind === 'output')
    .slice(-limit - 1)
    .flatMap(({ text }) => eventsIn(text, limit))
    .slice(-limit)
    .toReversed();
}
