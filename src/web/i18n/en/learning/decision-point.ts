/** English messages for "Find the point of no return". */

import type {
  DecisionPointView,
  QueriedOutcome,
  ReplayVariant,
} from '#protocol/explain/decision-point.ts';
import type { SafetyProperty } from '#protocol/safety.ts';
import { formatTime, formatPercent } from '#web/i18n/measure.ts';

const LINES: Readonly<Record<ReplayVariant, string>> = {
  recorded: 'with all later commands',
  untouched: 'without later faults and maintenance',
};

export const englishDecisionPoint = {
  ask: 'Find the point of no return',
  about:
    'Replays the run from earlier and earlier moments, with different random timing, to find where this outcome stopped being a matter of luck.',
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
  working: 'Replaying the run from earlier and earlier moments…',
  cancel: 'Cancel',
  close: 'Close result',
  verdict: (steps: readonly DecisionPointView[]): string =>
    `This outcome was settled ${new Intl.ListFormat('en').format(
      steps.map(
        ({ at, commands }) =>
          `at ${formatTime(at)} s by ${commands.length > 0 ? 'a command' : 'chance'}`,
      ),
    )}.`,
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
  gradually: 'There was no single point of no return: the outcome became more likely over time.',
  absent: 'That part of the run is no longer in memory, so it cannot be analyzed.',
  failed: (detail: string): string => `The run could not be replayed: ${detail}`,
  lines: LINES,
  replays: (count: number): string =>
    `The curves on the timeline summarize ${count} replays. Left to right is the moment a replay starts from. The height is the share of replays with this outcome, from 0% at the bottom to 100% at the top.`,
  columns: { at: 'Replayed from', share: 'Replays with this outcome' },
};
