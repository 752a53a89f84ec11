/** Records when messages are in flight during a guided step, and what can be highlighted. */

import { isHeartbeat, messagesInFlight, type BusySpan } from '#runtime/lessons/guided/tempo.ts';
import type { StepGuide } from '#runtime/lessons/lesson.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import {
  shownClientName,
  type LessonHighlight,
  type TranscriptEntry,
} from '#protocol/lesson-picture.ts';

/** Mutable. One per step. */
export class BusyRecorder {
  readonly #spans: BusySpan[] = [];
  #since: number | undefined;

  /** Called at the start of the step and after each simulation step. */
  observe(sim: Simulator): void {
    if (messagesInFlight(sim).some((kind) => !isHeartbeat(kind))) this.#since ??= sim.now;
    else if (this.#since !== undefined) {
      this.#spans.push([this.#since, sim.now]);
      this.#since = undefined;
    }
  }

  spansUntil(now: number): readonly BusySpan[] {
    return this.#since === undefined ? this.#spans : [...this.#spans, [this.#since, now]];
  }
}

/** Returns the highlights that have nothing to point at right now. */
export function absentHighlights(
  highlights: readonly LessonHighlight[],
  { picture }: StepGuide,
  sim: Simulator,
  transcript: readonly TranscriptEntry[],
): readonly LessonHighlight[] {
  const isDrawn = (kind: string): boolean =>
    kind !== 'call' && picture.details.includes(isHeartbeat(kind) ? 'heartbeats' : 'messages');
  const clients = sim
    .spec()
    .commands.flatMap(({ command }) => (command.type === 'start' ? [command.client] : []));
  const isPresent = ({ kind, name }: LessonHighlight): boolean => {
    if (kind === 'messages') return messagesInFlight(sim).some(isDrawn);
    if (kind === 'output') return transcript.length > 0;
    if (kind === 'client') return clients.some((client) => shownClientName(client) === name);
    if (kind === 'key' || name === undefined) return true;
    return sim.core.slots.some((slot) => slot.name === name);
  };
  return highlights.filter((each) => !isPresent(each));
}
