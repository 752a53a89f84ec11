/** English messages around a diagnosis. The findings' own text is in the advice catalog. */

import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

const count = (amount: number, noun: string): string =>
  `${amount.toLocaleString('en')} ${noun}${amount === 1 ? '' : 's'}`;

export const englishDiagnosis = defineNamespace('diagnosis', {
  input: {
    label: 'Logs, configuration or status output',
    placeholder: 'Paste here: journalctl, kubectl logs, docker compose logs, etcd.yaml …',
    submit: 'Diagnose',
    choose: 'Choose files…',
  },
  files: {
    title: 'Files',
    remove: (name: string): string => `Remove ${name}`,
    clear: 'Remove all',
    lines: (lines: number): string => count(lines, 'line'),
    notUnderstood: (lines: number): string => `${lines.toLocaleString('en')} not understood`,
    otherPrograms: (lines: number): string => `${lines.toLocaleString('en')} from other programs`,
    finalStop: ENGLISH_LABELS.finalStop,
    noEntries: ENGLISH_LABELS.noEntries,
    unrelated: 'nothing from etcd found',
  },
  empty: {
    title: 'Get the likely cause, the evidence and the fix',
    summary:
      'A few lines around an error are often enough. For the best result, add the logs of all members, starting before the problem began.',
    sources: {
      systemd: 'Logs from systemd',
      kubernetes: 'Logs from Kubernetes',
      staticPod: 'On the node, if kubectl fails',
      k3s: 'Logs from k3s',
      compose: 'Logs from Docker Compose',
      status: 'Status of a running cluster',
    },
    formats:
      'You can also add the logs of clients such as kube-apiserver or Patroni, gzipped logs, environment files, systemd units, Compose files, Kubernetes manifests and a scrape of /metrics.',
    sample:
      'No logs at hand? The sample logs were recorded from three real etcd members while the leader’s disk was slowed down.',
  },
  reading: (files: number): string => `Reading ${count(files, 'file')}…`,
  /** A count of 0 would sound like an all-clear, although the timeline may show a failure. */
  finished: (findings: number): string =>
    `The diagnosis is ready${findings === 0 ? '' : `: ${count(findings, 'finding')}`}.`,
  cancel: 'Cancel',
  refused: {
    file: (name: string, reason: string): string => `${name} was not added: ${reason}`,
    empty: 'The file is empty or has no log entries.',
    duplicate: 'it is already in the list.',
    opensElsewhere: 'it is a history, snapshot, run or lesson. Open it without other files.',
    failed: (detail: string): string =>
      `the diagnosis failed (${detail}). If the file is very large, try a part of it.`,
    kept: 'The other files are still in the list.',
  },
  failure: {
    title: 'The timeline shows a failure',
    next: 'The timeline below has the details. Check the cluster’s current state with this command:',
  },
  healthy: {
    title: 'No known problem was found',
    summary: (lines: number): string =>
      `Nothing in ${count(lines, 'line')} of input points to a failure that this page knows. That does not prove that the cluster is healthy.`,
    stopped: ENGLISH_LABELS.stopped,
    seeTimeline:
      'The logs suggest a killed member or several unplanned leader changes, so see the timeline below for the likely causes.',
    missingLogs: (members: readonly string[]): string =>
      `The input has no log from ${members.join(', ')}.`,
    notUnderstood: (lines: number): string => `${count(lines, 'line')} could not be understood.`,
    next: 'If something is wrong, add the logs of all members from the time of the problem, and the output of this command:',
  },
  finding: {
    first: 'Most likely cause',
    cause: 'Another cause',
    consequence: 'Consequence',
    resolved: 'Resolved',
    past: '(past problem)',
    uncertain: 'not certain',
    evidence: 'Evidence',
    times: (times: number): string => `× ${times.toLocaleString('en')}`,
    doubt: 'Not certain:',
    check: 'Check',
    fix: 'Fix',
    referred: 'Other procedures that these steps refer to',
    prevent: 'Prevention',
    expected: 'Expected:',
    alternative: (position: number): string => `Alternative ${position}: `,
    showProcedure: (steps: number): string => `Show ${steps} steps`,
    warning: 'Warning:',
    showLines: 'Show lines',
    hideLines: 'Hide lines',
    showSteps: 'Show checks and fixes',
    watch: 'Watch it happen in the playground',
    lookFor: {
      configured: (_member: string): string =>
        'Watch which members start and whether they agree on one leader. The terminal shows their errors.',
      'disk-fails': (member: string): string =>
        `After a healthy start, the disk of ${member} stops accepting writes. Watch ${member} exit.`,
      'start-fails': (member: string): string =>
        `${member} fails to start. Look for its error in the terminal.`,
      'restart-fails': (member: string): string =>
        `After a healthy start, ${member} is restarted with this fault. Watch it exit again, and look for the reason in the events.`,
      removed: (member: string): string =>
        `After about six simulated seconds, ${member} is removed from the cluster. Watch it exit, and exit again when it is restarted.`,
      'left-out': (member: string): string =>
        `${member} runs, but the other members reject its connections. Watch them elect a leader without it.`,
      'many-leaders': (_member: string): string =>
        'Watch each member become the leader of its own cluster. In the terminal, a key written to one member is missing on another.',
      'corrupt-alarm': (_member: string): string =>
        'One member’s data silently diverges. Look for the CORRUPT alarm in the events after the next periodic check.',
      'quota-alarm': (_member: string): string =>
        'Clients write until the database reaches its quota. Look for the NOSPACE alarm in the events, after which writes fail.',
      stalled: (member: string): string =>
        `After a healthy start, the leader ${member} freezes. Watch its heartbeats stop, and whether the others elect a new leader before it resumes.`,
      'slow-leader': (member: string): string =>
        `After a healthy start, the disk of the leader ${member} slows down. Watch requests wait for it, and whether it stays the leader.`,
      'slow-member': (member: string): string =>
        `After a healthy start, database commits on ${member} slow down. Watch the requests that it serves take longer.`,
      isolated: (member: string): string =>
        `After a healthy start, ${member} is cut off from the other members. Watch its log fall behind while they keep committing.`,
      'no-quorum': (member: string): string =>
        `After a healthy start, too many members stop. Watch the leader ${member} step down, and writes time out.`,
      down: (member: string): string =>
        `After a healthy start, ${member} is killed. Watch the others keep committing without it.`,
      'wrong-date': (member: string): string =>
        `The clock of ${member} jumps, but the cluster keeps working. Compare the two dates in the terminal.`,
      'rejected-requests': (member: string): string =>
        `The cluster is healthy, but ${member} rejects a client’s requests. Look for the errors in the terminal.`,
    },
    lesson: (title: string): string => `Lesson: ${title}`,
    sentenceGap: ' ',
  },
  command: {
    copy: (command: string): string => `Copy ${command}`,
    copied: 'Copied.',
    denied: 'The browser denied access to the clipboard. Select the text and copy it.',
  },
  report: {
    copy: 'Copy report',
    mask: 'Mask addresses and key names',
    copied: {
      masked: 'Copied as Markdown. Addresses and key names are masked. Read it before you post it.',
      unmasked:
        'Copied as Markdown. It has the real addresses and key names. Read it before you post it.',
    },
    text: 'Report',
  },
  cluster: {
    title: (members: number): string => `${count(members, 'member')} in these files`,
    peerUrls: 'Peer URLs',
    clientUrls: 'Client URLs',
    dataDir: 'Data directory',
    open: 'Open as a cluster',
    summary: 'Starts simulated members with these settings. Your machines are not contacted.',
  },
  replace: {
    opening: 'Starting the cluster…',
    failed: (reason: string): string => `The cluster could not be started. ${reason}`,
  },
});
