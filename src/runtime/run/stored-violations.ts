/** Reads the violations in old checkpoints, so that they can be translated like new ones. */

import type { PropertyStatus } from '#analysis/checker/report/property-tracker.ts';
import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';
import { placeholdersIn } from '#base/text/template.ts';
import type { FeedItem } from '#protocol/feed.ts';
import {
  VIOLATION_TEMPLATES,
  type ViolationMessage,
  type ViolationText,
} from '#protocol/violation-messages.ts';

/** Format 1 has no stored number and only the English `detail`. Format 2 adds `message`. */
export const VIOLATION_FORMAT = 2;

/** The values that may contain spaces. */
const FREE_TEXT: ReadonlySet<string> = new Set(['key', 'value', 'previous']);
/** Longer sentences stay in English, because the patterns backtrack. */
const DETAIL_MAX = 2000;

function patternOf(template: string): RegExp {
  const parts = template.split(/\{(\w+)\}/).map((part, at) => {
    if (at % 2 === 0) return escapeRegExp(part);
    return FREE_TEXT.has(part) ? '(.+)' : String.raw`(\S+)`;
  });
  return new RegExp(`^${parts.join('')}$`);
}

/** Recovers the kind and values from an English sentence. */
export function parseViolation(detail: string): ViolationMessage | undefined {
  if (detail.length > DETAIL_MAX) return undefined;
  for (const [kind, template] of Object.entries(VIOLATION_TEMPLATES)) {
    const found = patternOf(template).exec(detail);
    if (found === null) continue;
    const values = Object.fromEntries(
      placeholdersIn(template).map((name, at) => [name, found[at + 1]]),
    );
    return { kind, values } as ViolationMessage; // The names come from this kind's template.
  }
  return undefined;
}

const withMessage = <T extends ViolationText>(old: T): T => ({
  ...old,
  message: old.message ?? parseViolation(old.detail),
});

export const upgradeFeed = (feed: readonly FeedItem[]): readonly FeedItem[] =>
  feed.map((item) =>
    item.fact.type === 'violated' ? { ...item, fact: withMessage(item.fact) } : item,
  );

export function upgradeVerdicts(saved: Serializable): Serializable {
  if (!Array.isArray(saved)) return saved;
  // Written by `PropertyTracker.save` and protected by a CRC.
  const verdicts = fromSerializable<readonly (readonly [string, PropertyStatus])[]>(saved);
  return asSerializable(
    verdicts.map(([property, status]) => [
      property,
      { ...status, violation: status.violation && withMessage(status.violation) },
    ]),
  );
}
