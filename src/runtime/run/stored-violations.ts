/** Reads the violations in old checkpoints, so that they can be translated like new ones. */

import type { PropertyStatus } from '#analysis/checker/report/property-tracker.ts';
import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';
import { placeholdersIn } from '#base/text/template.ts';
import type { FeedItem } from '#protocol/feed.ts';
import {
  VIOLATION_TEMPLATES,
  type ViolationCatalog,
  type ViolationMessage,
  type ViolationText,
} from '#protocol/violation-messages.ts';

/** Format 1 has no stored number and only the English `detail`. Format 2 adds `message`. */
export const VIOLATION_FORMAT = 2;

/** The sentences of format 1 that have since been reworded. */
const FORMER_TEMPLATES: Partial<ViolationCatalog> = {
  durableVoteLost: 'its vote of term {term} was on disk, and now it is nobody',
  durableVoteChanged: 'its vote of term {term} was on disk, and now it is {vote}',
  countedUnsavedEntry:
    'counted itself toward the quorum for entry {index}, but its disk only has entries up to {durable}',
  leaderLacksEntry:
    'the leader of term {term} lacks the entry of term {entryTerm} that was committed: its log ends at {last}',
  logsDiffer: 'both have an entry of term {term} at this index, but their earlier entries differ',
  valueVanished: 'shows {key} of revision {revision} as deleted, but it was previously {previous}',
  valueAppeared: 'shows {key} of revision {revision} as {value}, but it was previously deleted',
  valueChanged: 'shows {key} of revision {revision} as {value}, but it was previously {previous}',
  futureRead: 'shows {key} of revision {modified} in a read at revision {revision}',
  eventOutsideRange: '{type} {key} of revision {revision} is outside the watched range',
  eventBeforeStart: '{type} {key} of revision {revision} precedes the start revision',
  wrongPreviousValue: '{type} {key} of revision {revision} shows {value} before it',
  wrongVersion: '{type} {key} of revision {revision} shows {value}',
  eventDiffers: '{type} {key} of revision {revision} differs from an earlier response',
  v2ValueChanged: 'the value of {key} at index {index} differs from an earlier response',
};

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
  for (const [kind, template] of [VIOLATION_TEMPLATES, FORMER_TEMPLATES].flatMap((each) =>
    Object.entries(each),
  )) {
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
