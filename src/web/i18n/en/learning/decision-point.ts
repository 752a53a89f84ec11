/** English messages for "When was it decided?". */

import type { QueriedOutcome, ReplayVariant } from '#protocol/explain/decision-point.ts';
import type { SafetyProperty } from '#protocol/safety.ts';
import { formatTime, formatPercent } from '#web/i18n/measure.ts';

const LINES: Readonly<Record<ReplayVariant, string>> = {
  recorded: 'with everything done later',
  untouched: 'without later faults and maintenance',
};

export const englishDecisionPoint = {
  ask: 'When was it decided?',
  outcome: (asked: QueriedOutcome, nameOf: (property: SafetyProperty) => string): string => {
    switch (asked.type) {
      case 'guarantee':
        return `Broken: ${nameOf(asked.property)}`;
      case 'leader':
        return `${asked.member} won the election in term ${asked.term}`;
      case 'entry':
        return `Entry ${asked.index} of term ${asked.term} was ${asked.fate === 'kept' ? 'committed' : 'replaced'}`;
      case 'request':
        return `“${asked.label}” failed`;
    }
  },
  working: 'Replaying the run with different random choices…',
  cancel: 'Cancel',
  close: 'Close the answer',
  /** Used when a command decided the outcome. */
  byCommand: (at: number): string => `At ${formatTime(at)} s, by this command:`,
  /** Used when different latencies or election timeouts would have changed the outcome. */
  byChance: (at: number): string => `At ${formatTime(at)} s, by chance:`,
  /** Explains the sources of randomness. */
  drawn:
    'Chance decides latencies, losses, and the election timeout that a member draws when it becomes a follower.',
  likely: (from: number, to: number): string =>
    `Before it, ${formatPercent(from)} of the replays end this way; after it, ${formatPercent(to)}.`,
  before: 'Go to just before',
  beginning: (at: number): string =>
    `As early as ${formatTime(at)} s, nearly every replay ended this way.`,
  gradually: 'Not at one instant: it became likely little by little.',
  absent: 'This cannot be answered: that part of the run is no longer in memory.',
  failed: (detail: string): string => `The run could not be replayed: ${detail}`,
  lines: LINES,
  replays: (count: number): string =>
    `${count} replays. Above the timeline: how many end this way, starting from each instant`,
  columns: { at: 'Instant', share: 'Replays that end this way' },
};
