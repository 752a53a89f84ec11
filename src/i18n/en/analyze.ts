/** English messages for the Analyze page. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishAnalyze = defineNamespace('analyze', {
  otherTools: 'Other tools',
  unknown: (path: string): string => `There is no tool named “${path}”. This page lists all tools.`,
  tools: {
    logs: {
      title: 'What is wrong with my etcd?',
      summary:
        'Paste or drop logs, configuration files, status output or a Jepsen history. They are read in this tab and never uploaded.',
      sample: 'Try the sample logs',
    },
    history: {
      title: 'Check a client history',
      summary:
        'Check whether recorded reads and writes are linearizable, as if they ran one at a time on a single copy of the data.',
      sample: 'Try the sample history',
    },
    reachability: {
      title: 'Can this happen?',
      summary:
        'Sketch the members’ logs, and get the steps that lead there or the Raft rule that forbids it.',
      sample: 'Try Figure 8 of the Raft paper',
    },
    connect: {
      title: 'Connect to a live cluster',
      summary:
        'See the leader, members and keys of a running etcd cluster. Access is read-only by default.',
    },
  },
  files: {
    private: 'Files are read in this tab and never leave your browser.',
    clear: 'Clear',
    noFile: 'No file at hand?',
  },
  history: {
    drop: 'Drop a history here',
    choose: 'Choose a history file…',
    formats: 'Jepsen, Knossos or Porcupine histories (EDN or log lines), JSON, or JSON Lines.',
    sample:
      'Alice changes a key from red to green, and Bob reads green. Later, Carol still reads red. Can any order of these requests explain that?',
  },
  formats: 'File formats',
  decisionPoint: 'See an election that was decided early',
});
