/**
 * Labels each event with the command that led to it. A label such as `put foo bar` is assigned when
 * a program starts and propagates from cause to effect, so even an append several hops away can be
 * labeled. The oldest labels are evicted to bound memory.
 */

import type { EventId } from '#base/brand.ts';
import { shortenToFit } from '#base/text/shorten.ts';
import { externalActivity } from '#sim/external-clients/labels.ts';
import { commandLineOf } from '#terminal/command-line.ts';
import { briefLabel } from '#protocol/brief-label.ts';

const LABELS_MAX = 20_000;
const LABEL_CHARS_MAX = 60;

/** Mutable. Owned by the feed. */
export class Labels {
  readonly #labelByEvent = new Map<EventId, string>();

  /** Records and returns an event's label: `own` if given, otherwise the label of its cause. */
  note(id: EventId, cause: EventId, own?: string): string {
    const label =
      own === undefined
        ? (this.#labelByEvent.get(cause) ?? '')
        : shortenToFit(own, LABEL_CHARS_MAX);
    if (label === '') return '';
    if (this.#labelByEvent.size >= LABELS_MAX) this.#forget();
    this.#labelByEvent.set(id, label);
    return label;
  }

  get(id: EventId): string {
    return this.#labelByEvent.get(id) ?? '';
  }

  #forget(): void {
    let left = LABELS_MAX / 4;
    for (const id of this.#labelByEvent.keys()) {
      if (left-- <= 0) return;
      this.#labelByEvent.delete(id);
    }
  }
}

/**
 * Returns a command line's label. For example, `etcdctl --endpoints=… put foo bar` becomes `put foo
 * bar`. The playground's own workloads are labeled by their operands, such as `100/s`.
 */
export const activityOf = (argv: readonly string[]): string =>
  shortenToFit(
    briefLabel(
      externalActivity(argv) ??
        commandLineOf(argv)?.label ??
        argv
          .slice(1)
          .filter((word) => !word.startsWith('--'))
          .join(' '),
    ),
    LABEL_CHARS_MAX,
  );
