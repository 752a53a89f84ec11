/** English messages for the remote cluster page. */

import type { RemoteFailure } from '#protocol/remote.ts';

const TROUBLES: Readonly<Record<RemoteFailure, string>> = {
  refused: 'nothing is listening there',
  silent: 'does not answer',
  'unknown-host': 'no machine has this name',
  unreachable: 'there is no route to it',
  'wants-tls': 'closes the connection: it seems to want TLS, an address that begins with https://',
  'has-no-tls': 'does not complete the TLS handshake: its address may begin with http://',
  'not-trusted': 'has a certificate that this machine does not trust',
  'wrong-name': 'has a certificate for a different host name or IP address',
  'wants-certificate': 'requires a client certificate',
  'rejects-certificate': 'rejects the client certificate',
  'common-name':
    'rejects client certificates with a common name at its JSON gateway. They need gRPC: run etcd-playground --attach with the client port',
  'gateway-blocked':
    'is etcd, but blocks requests to its JSON gateway. etcd does this when authentication is enabled and the client certificate has a common name. Run etcd-playground --attach, which uses gRPC',
  'not-etcd': 'answers, but not like etcd: is this the client port?',
  'too-old': 'runs an etcd older than 3.4',
  'no-gateway':
    'is etcd, but has no JSON gateway there: this may be its peer port, or the gateway is disabled',
  'other-cluster': 'is not in the same cluster as the first address that answered',
  'no-answer':
    'does not answer this browser: nothing is listening there, its certificate is not trusted, it requires a client certificate, or its --cors leaves this site out',
  'too-large': 'gives an answer that is too large',
  failed: 'returns an unexpected error',
  said: 'refuses',
};

export const englishRemote = {
  title: { read: 'A real cluster, read only', write: 'A real cluster, writable' },
  explained: {
    read: 'This is not a simulation: these members run outside the browser. The page reads what they report, and changes nothing. Messages, votes and timers are missing, because etcd does not report them.',
    write:
      'This is not a simulation: these members run outside the browser, and somebody may need their data. Each change is shown as a command first. Messages, votes and timers are missing, because etcd does not report them.',
  },
  confirm: {
    title: 'Change the real cluster?',
    explained: 'This command changes a cluster outside the browser, and cannot be undone here:',
    send: 'Send it',
    cancel: 'Cancel',
  },
  past: 'The cluster as it was seen then. Keys, leases and users are not recorded.',
  tape: {
    title: 'What was seen',
    explained:
      'Nothing is known about the time between samples. This browser keeps up to three hours of them.',
    sample: (time: string, at: number, count: number): string =>
      `${time}, sample ${at} of ${count}`,
    slider: 'Sample',
    now: 'Now',
    gap: (seconds: number): string => `Nothing was seen in the ${seconds} s before this sample.`,
    list: 'What changed from one sample to the next, newest first',
    leader: (member: string, term: number): string => `${member} leads in term ${term}`,
    alarm: (member: string, alarm: string): string => `${member}: alarm ${alarm}`,
    alarmOver: (member: string, alarm: string): string => `${member}: alarm ${alarm} cleared`,
    version: (member: string, version: string): string => `${member} runs ${version}`,
    changes: {
      'no-leader': (): string => 'no leader is known',
      silent: (member: string): string => `${member} does not answer`,
      answers: (member: string): string => `${member} answers`,
      joined: (member: string): string => `${member} is now a member`,
      left: (member: string): string => `${member} is no longer a member`,
    },
  },
  attach: {
    title: 'Show a real cluster',
    explained:
      'The etcd-playground command contacts only these members. It keeps passwords and keys in memory. Your cluster here waits until you come back.',
    elsewhere:
      'A separate page contacts the members from this browser. This page may only contact its own host.',
    open: 'Open that page',
    command:
      'The command etcd-playground --attach does the same without the limits of a browser: with certificates, and with --write for changes.',
    direct: (origin: string): string =>
      `This page contacts the members from your browser, only reads, and stores no passwords or keys. etcd allows this unless it was started with a --cors that leaves out ${origin}.`,
    secure:
      'Since it was loaded over https://, browsers only let it contact https:// addresses and this machine.',
    endpoints: 'Addresses, as for etcdctl',
    more: 'User and certificates',
    user: 'User',
    password: 'Password',
    files: {
      ca: 'CA certificate (--cacert)',
      cert: 'Client certificate (--cert)',
      key: 'Its key (--key)',
    },
    show: 'Show it',
    back: 'Back to the playground',
    problems: {
      address: 'One of the addresses is not a valid etcd endpoint.',
      certificate: 'The certificate and key cannot be used.',
      lost: 'The etcd-playground command is not answering.',
    },
  },
  looking: 'Asking the cluster…',
  leads: (leader: string, term: number): string => `${leader} leads in term ${term}`,
  noLeader: 'No responding member knows of a leader',
  noQuorum: (answering: number, voters: number, quorum: number): string =>
    `Only ${answering} of ${voters} voting members responded, and a quorum needs ${quorum}. Without a quorum, writes and linearizable reads fail.`,
  signInBlocked:
    'Signing in needs a quorum, so keys, leases and users cannot be read until there is a leader.',
  noMemberList: 'The member list could not be read, so it may be incomplete or out of date.',
  nobody: 'Nobody answers',
  lost: 'The etcd-playground command is not answering: this view is out of date. If it was restarted, open the address that it printed.',
  ring: 'The members and their terms',
  members: 'Members',
  data: 'Data',
  states: {
    leader: 'leader',
    follower: 'follower',
    learner: 'learner',
    leaderless: 'no known leader',
    silent: 'does not answer',
    unasked: 'not asked',
    unstarted: 'added, not started',
  },
  unaskedExplained: 'Only the addresses given with --attach are asked.',
  columns: {
    member: 'Member',
    state: 'State',
    alarms: 'Alarms',
    term: 'Term',
    index: 'Log index',
    applied: 'Applied',
    revision: 'Revision',
    size: 'Data',
    version: 'Version',
  },
  size: (used: string, whole: string, quota: string | undefined): string =>
    `${used} of ${whole} in use${quota === undefined ? '' : `; quota ${quota}`}`,
  copy: {
    title: 'Take a copy',
    explained: (keys: number, bytes: string): string =>
      `A new cluster in this tab starts with the keys as they are now, so you can break it safely. Up to ${keys} keys and ${bytes}; leases are not copied.`,
    prefix: 'Keys that begin with (empty: all)',
    take: 'Take a copy',
    cut: (copied: number, count: number): string =>
      `Only the first ${copied} of ${count} keys fit.`,
    open: 'Start with these keys',
    notKept: 'This browser cannot pass that much data to the next page. Choose fewer keys.',
  },
  troubles: 'Addresses without a usable answer',
  trouble: TROUBLES,
};

/** Remote cluster messages that every language must provide. */
export type RemoteMessages = typeof englishRemote;
