/** English messages for the Analyze page. */

export const englishAnalyze = {
  summary: 'Find out what happened in a real cluster, or what Raft allows to happen.',
  otherTools: 'Other tools',
  unknown: {
    title: 'Tool not found',
    summary: (path: string): string => `There is no tool named “${path}”. Choose one of these.`,
  },
  tools: {
    logs: {
      title: 'Analyze etcd logs',
      summary: 'See who was leader when, why the leader changed, and how to prevent it.',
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
      sample: 'See the setup (needs an installation)',
    },
  },
  files: {
    private: 'Files are read in this tab and never leave your browser.',
    opened: 'Opened files',
    clear: 'Clear',
    noFile: 'No file at hand?',
  },
  logs: {
    drop: 'Drop the members’ logs here',
    dropMore: 'Drop logs from other members to add them',
    choose: 'Choose log files…',
    formats:
      'Logs of etcd 3.4 to 3.6 as JSON or text, also from journalctl, kubectl logs or Docker, and optionally gzipped.',
    sample:
      'These logs were recorded from three real etcd members while the leader’s disk was slowed down.',
  },
  history: {
    drop: 'Drop a history here',
    choose: 'Choose a history file…',
    formats: 'Jepsen, Knossos or Porcupine histories (EDN or log lines), JSON, or JSON Lines.',
    sample:
      'Alice changes a key from red to green, and Bob reads green. Later, Carol still reads red. Can any order of these requests explain that?',
  },
  formats: 'File formats',
  decisionPoint: {
    title: 'Find the point of no return',
    summary:
      'In the playground, you can replay a run from earlier and earlier moments, with different random timing, to find where its outcome stopped being a matter of luck.',
    example: 'See an election that was decided early',
  },
};
