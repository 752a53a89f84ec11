/** The words around the findings, in the command's output and in the Markdown report. */

import type { FileSummary } from '#analysis/findings/diagnosis.ts';
import type { FullOutage } from '#analysis/incident/outages.ts';
import { formatLogClock } from '#analysis/logs/time.ts';

export interface ReportLabels {
  readonly heading: string;
  readonly cause: string;
  readonly consequence: string;
  /** Marks a finding whose problem is over. */
  readonly resolved: string;
  /** Follows a quoted line about a past problem. */
  readonly past: string;
  readonly uncertain: string;
  readonly evidence: string;
  readonly check: string;
  readonly fix: string;
  /** Replaces `fix` for a problem that is over. */
  readonly prevent: string;
  readonly expected: string;
  /** Precedes a requested procedure that no finding offers. */
  readonly notOffered: string;
  /** Stands in for steps that are printed only with the option. */
  readonly onRequest: (option: string) => string;
  /** Labels a procedure by its position among `count` alternatives. */
  readonly procedure: (index: number, count: number) => string;
  /** Labels a procedure that the terminal prints only with the option. */
  readonly alternative: (option: string) => string;
  /** Heads those procedures if the terminal prints none in full. */
  readonly laterProcedures: string;
  readonly sameSteps: (member: string) => string;
  readonly warning: string;
  /** Follows a label, and includes the space before the text. */
  readonly colon: string;
  /** Stands between two sentences. */
  readonly space: string;
  readonly members: string;
  readonly files: string;
  readonly lineCounts: (file: FileSummary) => string;
  /** Replaces `lineCounts` for a file without entries. */
  readonly noEntries: string;
  readonly finalStop: (line: number, seconds: number | undefined) => string;
  readonly nothingFound: string;
  /** Follows `nothingFound` if a file has a `finalStop`. */
  readonly stopped: string;
  /** Follows `nothingFound` if the timeline has unplanned events. */
  readonly seeIncident: string;
  /** These three take the place of `nothingFound`. */
  readonly wentSilent: (member: string, at: number, wasLeader: boolean) => string;
  readonly outage: (outage: FullOutage) => string;
  readonly seeDetails: string;
  readonly timeline: string;
  readonly timelineNote: string;
  readonly earlierEvents: (count: number) => string;
  readonly nothingRecognized: string;
  readonly masked: string;
}

export const ENGLISH_LABELS: ReportLabels = {
  heading: 'etcd diagnosis',
  cause: 'Cause',
  consequence: 'Consequence',
  resolved: 'Resolved',
  past: '(past problem)',
  uncertain: 'Not certain',
  evidence: 'Evidence',
  check: 'Check',
  fix: 'Fix',
  prevent: 'Prevention',
  expected: 'Expected',
  notOffered: 'No finding suggests this procedure. Check that it fits.',
  onRequest: (option) => `To print its steps, run this command again with ${option}.`,
  procedure: (index, count) => (count === 1 ? 'Procedure' : `Alternative ${index + 1} of ${count}`),
  alternative: (option) => `Alternative (${option})`,
  laterProcedures: 'Only if the problem remains',
  sameSteps: (member) => `Check and fix it in the same way as ${member}.`,
  warning: 'Warning',
  colon: ': ',
  space: ' ',
  members: 'Members',
  files: 'Files',
  lineCounts: ({ lines, notUnderstood, otherPrograms }) =>
    `${lines} ${lines === 1 ? 'line' : 'lines'}, ${notUnderstood} not understood` +
    (otherPrograms === 0 ? '' : `, ${otherPrograms} from other programs`),
  noEntries: 'no log entries',
  finalStop: (line, seconds) =>
    `a signal stopped etcd${seconds === undefined ? '' : ` ${seconds} s after it started`} (line ${line})`,
  nothingFound:
    'No known problem was found in this input. That does not prove that the cluster is healthy. ' +
    "If something is wrong, add every member's log from the time when it started.",
  stopped:
    'A log ends after a signal stopped etcd, and the input shows no later start. That is normal ' +
    'for a planned stop. If you did not stop it, add the log of the kubelet, systemd or Docker ' +
    'from that minute. On a new Kubernetes node, check that containerd and the kubelet use the ' +
    'same cgroup driver.',
  seeIncident:
    'The logs suggest a killed member or several unplanned leader changes, so run ' +
    '`etcd-playground incident --explain` on them to see the likely causes.',
  wentSilent: (member, at, wasLeader) =>
    `${wasLeader ? 'The leader' : 'The member'} ${member} went silent at about ${formatLogClock(at)}: ` +
    'it is frozen or cut off. The logs do not show it coming back, so check its process, its ' +
    'machine and its network.',
  outage: ({ from, restartedAt, leaderAt }) =>
    `The cluster had an outage: all members were down at some time between ${formatLogClock(from)} ` +
    `and ${formatLogClock(restartedAt)}. ` +
    (leaderAt === undefined
      ? 'The logs show no leader after that.'
      : `It had a leader again at ${formatLogClock(leaderAt)}.`),
  seeDetails: 'Run `etcd-playground incident --explain` on the logs to see the whole timeline.',
  timeline: 'Timeline',
  timelineNote:
    'A question mark precedes an event, or a time, that the logs only suggest. ' +
    'A `silent` member is frozen or cut off.',
  earlierEvents: (count) => `Earlier events that are left out: ${count}.`,
  nothingRecognized:
    'Nothing in this input was recognized as an etcd log, a configuration or status output.',
  masked: 'Addresses, host names, member names and key names are replaced with placeholders.',
};
