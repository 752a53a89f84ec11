/** English messages for the site header, the introduction and the fault toolbar. */

import { richText } from '#base/text/text-span.ts';

export const englishNavigation = {
  title: 'Pages',
  pages: {
    playground: 'Playground',
    course: 'Course',
    'build-raft': 'Build Raft',
    examples: 'Examples',
    analyze: 'Analyze',
    docs: 'Docs',
  },
  loadingPage: 'Loading…',
  notices: 'Notices',
  menu: 'Menu',
  introduction: richText`${'etcd'} is a replicated key-value store. Break this simulated cluster, and watch ${'Raft'} keep its data consistent.`,
  puzzles: 'Raft puzzles',
  startCourse: 'New to Raft? Learn it in 20 minutes',
  dismissIntroduction: 'Dismiss the introduction',
  suggestions: {
    put: 'Try it: write a key',
    kill: 'Now kill this leader',
    restart: 'Now bring it back',
    restoreQuorum: 'Now restore the quorum',
    partition: 'Now split the network',
    putAgain: 'Now write a new value',
    heal: 'Now heal the network',
    course: 'Learn how Raft works',
  },
  preset: {
    title: 'Preset',
    paper: 'Raft paper',
    on: (setting: string): string => `${setting} on`,
    off: (setting: string): string => `${setting} off`,
    restore: (changes: string): string => `Restore the preset (now ${changes})`,
    explained: 'Raft as in the paper: empty logs, and none of etcd’s extensions to elections',
  },
  views: { title: 'View', ring: 'Cluster', time: 'Space-time', table: 'Table' },
  clusterMenu: 'Views and cluster options',
  showLog: 'Show the Raft log',
  panels: 'Panels',
};

export const englishFaultToolbar = {
  title: 'Faults',
  killLeader: 'Kill the leader',
  noLeader: 'There is no leader right now.',
  partitions: { text: 'Partition the network', short: 'Partition' },
  repair: {
    text: 'Repair everything',
    short: 'Repair',
    explained:
      'Heals the network, clears faults and restarts the members that are down. It cannot restore a wiped or corrupt disk.',
  },
  faults: { text: 'More faults', short: 'More' },
  restartFirst: (name: string): string => `Restart ${name} first, to keep a majority`,
  onMember: (name: string): string => `Faults on ${name}`,
};
