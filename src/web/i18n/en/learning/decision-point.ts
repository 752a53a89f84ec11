/** English messages for "When was it decided?". */

import type { QueriedOutcome, ReplayVariant } from '#protocol/explain/decision-point.ts';
import type { SafetyProperty } from '#protocol/safety.ts';
import { formatTime, formatPercent } from '#web/i18n/measure.ts';

const LINES: Readonly<Record<ReplayVariant, string>> = {
  recorded: 'with all later commands',
  untouched: 'without later faults and maintenance',
};

export const englishDecisionPoint = {
  ask: 'When was it decided?',
  outcome: (asked: QueriedOutcome, nameOf: (property: SafetyProperty) => string): string => {
    switch (asked.type) {
      case 'guarantee':
        return `Violated: ${nameOf(asked.property)}`;
      case 'leader':
        return `${asked.member} won the election in term ${asked.term}`;
      case 'entry':
        return `Entry ${asked.index} of term ${asked.term} was ${asked.fate === 'kept' ? 'committed' : 'replaced'}`;
      case 'request':
        return `“${asked.label}” failed`;
    }
  },
  working: 'Replaying the run with different random seeds…',
  cancel: 'Cancel',
  close: 'Close result',
  /** Used when a command decided the outcome. */
  byCommand: (at: number): string => `At ${formatTime(at)} s, by this command:`,
  /** Used when different latencies or election timeouts would have changed the outcome. */
  byChance: (at: number): string => `At ${formatTime(at)} s, by chance:`,
  /** Explains the sources of randomness. */
  drawn:
    'Latencies, message loss and election timeouts are random. A member picks a new timeout when it becomes a follower.',
  likely: (from: number, to: number): string =>
    `Before this point, ${formatPercent(from)} of replays have this outcome. After it, ${formatPercent(to)} do.`,
  before: 'Rewind to just before',
  beginning: (at: number): string =>
    `As early as ${formatTime(at)} s, nearly every replay had this outcome.`,
  gradually: 'There was no single decision point. The outcome became more likely over time.',
  absent: 'That part of the run is no longer in memory, so it cannot be analyzed.',
  failed: (detail: string): string => `The run could not be replayed: ${detail}`,
  lines: LINES,
  replays: (count: number): string =>
    `${count} replays. The chart above the timeline shows the share with this outcome from each starting time`,
  columns: { at: 'Time', share: 'Replays with this outcome' },
};
