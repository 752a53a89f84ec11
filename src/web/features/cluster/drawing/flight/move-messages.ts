/**
 * Moves drawn messages between renders. Only transforms change, so the browser does not have to lay
 * out their texts again.
 */

import type { LabeledMessage } from '#web/features/cluster/drawing/flight/message-label.ts';
import { round } from '#web/shared/drawing/point.ts';
import { updateAttribute } from '#web/shared/drawing/update-attribute.ts';

/** Returns whether two layouts in the same scene differ only in their positions. */
export const isOnlyMoved = (
  before: readonly LabeledMessage[],
  after: readonly LabeledMessage[],
): boolean =>
  before.length === after.length &&
  before.every(({ message, lost, hasTrail, chip, label }, at) => {
    const next = after[at];
    return (
      next?.message === message &&
      next.lost === lost &&
      next.hasTrail === hasTrail &&
      next.chip?.height === chip?.height &&
      next.label?.text === label?.text &&
      // The line to a distant label changes its shape.
      next.label?.isDistant !== true &&
      label?.isDistant !== true
    );
  });

/** Moves the messages in `layer`, and their labels, from the rendered layout to the next one. */
export function moveMessages(
  layer: Element | null,
  rendered: readonly LabeledMessage[],
  next: readonly LabeledMessage[],
): void {
  // The messages are the layer's last children.
  const groups = [...(layer?.children ?? [])].slice(-next.length);
  for (const [at, { place, label }] of next.entries()) {
    const find = (selector: string): Element | null => groups[at]?.querySelector(selector) ?? null;
    updateAttribute(find('.msg'), 'transform', `translate(${place.x} ${place.y})`);
    const from = rendered[at]?.label?.box;
    if (label === undefined || from === undefined) continue;
    const [x, y] = [round(label.box.left - from.left), round(label.box.top - from.top)];
    if (next === rendered) find('.message-label')?.removeAttribute('transform');
    else updateAttribute(find('.message-label'), 'transform', `translate(${x} ${y})`);
  }
}
