/** English messages for "Find the point of no return". */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type {
  DecisionPointView,
  QueriedOutcome,
  ReplayVariant,
} from '#protocol/explain/decision-point.ts';
import type { SafetyProperty } from '#protocol/safety.ts';
import { formatTime, formatPercent } from '#i18n/measure.ts';

const LINES: Readonly<Record<ReplayVariant, string>> = {
  recorded: 'if the same commands follow',
  untouched: 'if no more faults follow',
};

export const englishDecisionPoint = defineNamespace('decision-point', {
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
  verdict: (steps: readonly DecisionPointView[]): string => {
    const causes = steps.map(
      ({ at, commands }) =>
        `${commands.length > 0 ? `“${commands.join('; ')}”` : 'random timing'} at ${formatTime(at)} s`,
    );
    return `This was decided by ${new Intl.ListFormat('en').format(causes)}${causes.length > 1 ? ' together' : ''}.`;
  },
  /** Used when a command decided the outcome. */
  byCommand: (at: number): string => `The command at ${formatTime(at)} s:`,
  /** Used when different latencies or election timeouts would have changed the outcome. */
  byChance: (at: number): string => `Random timing at ${formatTime(at)} s.`,
  randomTiming: 'Message delays, message loss and election timeouts are random.',
  randomTimeouts:
    'Members pick a random election timeout in each term, and the shortest one usually wins the next election.',
  events: 'Events at this moment',
  likely: ({ line, from, to, commands }: DecisionPointView): string =>
    line === 'untouched' && commands.length > 0
      ? `Without this command or later faults, the chance of this outcome is ${formatPercent(from)}. With the command, it is ${formatPercent(to)}.`
      : `The chance of this outcome jumps here from ${formatPercent(from)} to ${formatPercent(to)}, ${LINES[line]}.`,
  before: 'Rewind to just before',
  beginning: (at: number): string =>
    `As early as ${formatTime(at)} s, nearly every replay had this outcome.`,
  gradually: 'There was no single point of no return: the outcome became more likely over time.',
  absent: 'That part of the run is no longer in memory, so it cannot be analyzed.',
  failed: (detail: string): string => `The run could not be replayed: ${detail}`,
  lines: LINES,
  chart: 'Chance of this outcome over time',
  method: 'How this is measured',
  replays: (count: number): string =>
    `The run was replayed ${count} times, from different moments and with different random timing. The chance is the share of replays with this outcome. Maintenance commands, such as compaction, count as faults. The timeline shows the same curves.`,
  columns: { at: 'Replayed from', share: 'Replays with this outcome' },
});
