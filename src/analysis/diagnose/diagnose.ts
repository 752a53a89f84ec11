/** Diagnoses a cluster from its logs, configuration and status output. */

import { applyRules } from '#analysis/diagnose/apply-rules.ts';
import { readConfiguration } from '#analysis/diagnose/config/read-config.ts';
import { configurationToScenario } from '#analysis/diagnose/config/to-scenario.ts';
import { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { identifyMembers } from '#analysis/diagnose/facts/members.ts';
import { readInput } from '#analysis/diagnose/read-input.ts';
import { withFinalStops } from '#analysis/diagnose/rules/crashes/stops.ts';
import { detectSetup } from '#analysis/diagnose/repair/detect-setup.ts';
import { RULES } from '#analysis/diagnose/rules/table.ts';
import { readStatus } from '#analysis/diagnose/status/read-status.ts';
import type { Diagnosis, DiagnosisResult } from '#analysis/findings/diagnosis.ts';
import { buildIncident } from '#analysis/incident/analyze.ts';
import { quoteLines } from '#analysis/incident/log/quote-lines.ts';
import { combineFiles, type ObservedFile } from '#analysis/incident/log/read-logs.ts';
import type { LogFile, ReadingProgress } from '#analysis/logs/log-file.ts';
import { attributeLines, type Attribution } from '#analysis/logs/members/attribution.ts';
import { assertDefined } from '#base/assert.ts';

/** Repeats the furthest position while a file is read again, so that progress never goes back. */
function* monotone<T>(steps: Generator<ReadingProgress, T>): Generator<ReadingProgress, T> {
  let furthest: ReadingProgress = { file: 0, characters: 0 };
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const { file, characters } = step.value;
    if ((file - furthest.file || characters - furthest.characters) > 0) furthest = step.value;
    yield furthest;
  }
}

function* timelineOf(
  given: readonly LogFile[],
  observed: readonly ObservedFile[],
  attribution: Attribution,
  year: number,
): Generator<ReadingProgress, Diagnosis['timeline']> {
  const incident = buildIncident(combineFiles(observed, year), attribution);
  if (incident.lanes.length === 0) return undefined;
  return { incident, quotes: yield* quoteLines(given, incident) };
}

/**
 * Yields progress; stop iterating to cancel.
 * @param year the year to assume for timestamps without one
 */
export const diagnose = (
  given: readonly LogFile[],
  year: number,
): Generator<ReadingProgress, DiagnosisResult> => monotone(diagnoseFiles(given, year));

function* diagnoseFiles(
  given: readonly LogFile[],
  year: number,
): Generator<ReadingProgress, DiagnosisResult> {
  const collector = new OccurrenceCollector(RULES.flatMap(({ messages }) => messages));
  const input = yield* readInput(given, year, collector);
  if (input.type === 'error') return input;
  const { files, observed, configs, statuses } = input;
  const [configured, status] = [readConfiguration(configs), readStatus(statuses)];
  const attribution = attributeLines(collector, given, { configured, listed: status.members });
  const timeline = yield* timelineOf(given, observed, attribution, year);
  const known = { incident: timeline?.incident, configured, status };
  const members = identifyMembers(attribution, known);
  const { found } = collector;
  const { writerOf } = attribution;
  const facts: Facts = {
    ...known,
    logEntries: input.logEntries,
    files,
    logs: attribution.streams.flatMap(({ stream: { period, hasInfo }, members: stated, label }) => {
      const writers = stated.size === 0 && label !== undefined ? [label] : [...stated];
      if (period === undefined) return [];
      return { writers, firstTime: period.from, lastTime: period.to, hasInfo };
    }),
    platformSigns: input.platformSigns,
    members,
    borrowedIds: attribution.borrowedIds,
    isWriterCertain: ({ origin }) => writerOf(origin).confidence === 'certain',
    isInEtcdLog: ({ origin }) => {
      const { isEtcd, hasEtcdLine } = collector.streams.of(origin);
      return isEtcd || hasEtcdLine;
    },
    occurrences: (...messages) =>
      messages
        .flat()
        .flatMap((message) => assertDefined(found.get(message), `${message.pattern} in a rule`))
        .map((occurrence) => ({ ...occurrence, member: writerOf(occurrence.origin).member }))
        .toSorted((a, b) => a.file - b.file || a.line - b.line),
  };
  const findings = applyRules(RULES, facts);
  const configuredCluster = configurationToScenario(configured);
  return {
    type: 'ok',
    diagnosis: {
      files: withFinalStops(facts),
      members,
      findings,
      setup: detectSetup(facts, []),
      timeline,
      configuredCluster,
    },
  };
}
