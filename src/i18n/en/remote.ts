/** English messages for the remote cluster page. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { RemoteFailure } from '#protocol/remote.ts';

const TROUBLES: Readonly<Record<RemoteFailure, string>> = {
  refused: 'refused the connection',
  silent: 'does not respond',
  'unknown-host': 'has a host name that cannot be resolved',
  unreachable: 'is unreachable',
  'wants-tls': 'closed the connection and may require TLS: try https://',
  'has-no-tls': 'does not complete the TLS handshake: try http://',
  'not-trusted': 'has a certificate that this machine does not trust',
  'wrong-name': 'has a certificate for a different host name or IP address',
  'wants-certificate': 'requires a client certificate',
  'rejects-certificate': 'rejects the client certificate',
  'common-name':
    'rejects client certificates with a common name at its JSON gateway. They need gRPC: run etcd-playground --attach with the client port',
  'gateway-blocked':
    'is etcd, but blocks requests to its JSON gateway. etcd does this when authentication is enabled and the client certificate has a common name. Run etcd-playground --attach, which uses gRPC',
  'not-etcd': 'is not responding as etcd: check that this is the client port',
  'too-old': 'runs an etcd version older than 3.4',
  'no-gateway':
    'is etcd, but has no JSON gateway on this port: this may be its peer port, or the gateway is disabled',
  'other-cluster': 'is not in the same cluster as the first endpoint that responded',
  'no-answer':
    'does not respond to this browser: nothing is listening, its certificate is not trusted, it requires a client certificate, or its --cors excludes this site',
  'too-large': 'returned a response that is too large',
  failed: 'returns an unexpected error',
  said: 'rejected the request',
};

export const englishRemote = defineNamespace('remote', {
  title: { read: 'Live cluster (read-only)', write: 'Live cluster (writable)' },
  explained: {
    read: 'This is not a simulation: these members run outside the browser. The page only reads from them. Messages, votes and timers are not shown because etcd does not report them.',
    write:
      'This is not a simulation: these members run outside the browser, and may hold important data. Each change is shown as a command first. Messages, votes and timers are not shown because etcd does not report them.',
  },
  confirm: {
    title: 'Modify the live cluster?',
    explained: 'This command modifies a live cluster and cannot be undone here:',
    ifAbsent: 'etcd stores the value only if the key does not exist.',
    ifUnchanged: (revision: number): string =>
      `etcd stores the value only if the key has not changed since revision ${revision}.`,
    overwrites: 'This replaces the key’s value and lease, even if another client has changed them.',
    value: 'New value:',
    send: 'Send command',
    cancel: 'Cancel',
  },
  past: 'You are viewing an earlier sample. Keys, leases and users are not recorded.',
  timeline: {
    title: 'Sample history',
    explained:
      'Changes between samples are not recorded. This browser keeps up to three hours of samples.',
    sample: (time: string, at: number, count: number): string =>
      `${time}, sample ${at} of ${count}`,
    slider: 'Sample',
    now: 'Now',
    gap: (seconds: number): string =>
      `No data was collected in the ${seconds} s before this sample.`,
    list: 'Changes between samples, newest first',
    leader: (member: string, term: number): string => `${member} is leader in term ${term}`,
    alarm: (member: string, alarm: string): string => `${member}: alarm ${alarm}`,
    alarmOver: (member: string, alarm: string): string => `${member}: alarm ${alarm} cleared`,
    version: (member: string, version: string): string => `${member} runs ${version}`,
    changes: {
      'no-leader': (): string => 'no leader is known',
      silent: (member: string): string => `${member} does not respond`,
      answers: (member: string): string => `${member} responds`,
      joined: (member: string): string => `${member} is now a member`,
      left: (member: string): string => `${member} is no longer a member`,
    },
  },
  attach: {
    title: 'Connect to a live cluster',
    explained:
      'The etcd-playground command contacts only these members. It keeps passwords and keys in memory. Your simulated cluster is paused until you return.',
    elsewhere:
      'You need the address of a running etcd cluster that this computer can reach. Enter it on the connection page, and your browser reads from the members directly.',
    open: 'Open connection page',
    sample: {
      title: 'No cluster at hand? Install etcd-playground and start one',
      start: 'Start a simulated cluster that serves clients on this machine:',
      inspect: 'In a second terminal, inspect it as you would a real one:',
      copy: (line: string): string => `Copy ${line}`,
      install: 'How to install etcd-playground',
    },
    command:
      'To avoid browser restrictions, run etcd-playground --attach. It supports client certificates, and allows changes with --write.',
    direct: (origin: string): string =>
      `This page contacts the members from your browser, only reads, and stores no passwords or keys. etcd allows this unless it was started with a --cors list that excludes ${origin}.`,
    secure:
      'Since it was loaded over https://, browsers only let it contact https:// addresses and this machine.',
    endpoints: 'Endpoints (as in etcdctl)',
    more: 'User and certificates',
    user: 'User',
    password: 'Password',
    files: {
      ca: 'CA certificate (--cacert)',
      cert: 'Client certificate (--cert)',
      key: 'Client key (--key)',
    },
    show: 'Connect',
    connecting: 'Connecting…',
    back: 'Back to the playground',
    statusOnly: 'Show only the status',
    change: 'Change connection',
    problems: {
      address: 'One of the addresses is not a valid etcd endpoint.',
      unreachable: 'The cluster’s status could not be read. Check the errors below, and try again.',
      user: 'This cluster requires a user. Enter a user name and password, and connect again.',
      'user-for-keys':
        'This cluster requires a user. Enter a user name and password, and connect again. Without them, you can see the members’ status but no keys.',
      login: 'The user name or password is wrong.',
      certificate: 'The certificate and key cannot be used.',
      lost: 'The etcd-playground command is not responding.',
    },
  },
  connecting: 'Connecting to the cluster…',
  leads: (leader: string, term: number): string => `${leader} is leader in term ${term}`,
  noLeader: 'No responding member knows of a leader',
  noQuorum: (answering: number, voters: number, quorum: number): string =>
    `Only ${answering} of ${voters} voting members responded, and a quorum needs ${quorum}. Without a quorum, writes and linearizable reads fail.`,
  signInBlocked:
    'Signing in needs a quorum, so keys, leases and users cannot be read until there is a leader.',
  noMemberList: 'The member list could not be read, so it may be incomplete or out of date.',
  nobody: 'No members are responding',
  lost: 'The etcd-playground command is not responding: this view is out of date. If it was restarted, open the address that it printed.',
  ring: 'Members and their terms',
  members: 'Members',
  data: 'Data',
  states: {
    leader: 'leader',
    follower: 'follower',
    learner: 'learner',
    leaderless: 'no known leader',
    silent: 'does not respond',
    unasked: 'not queried',
    unstarted: 'added, not started',
  },
  unaskedExplained: 'Only the endpoints passed to --attach are queried.',
  columns: {
    member: 'Member',
    state: 'State',
    alarms: 'Alarms',
    term: 'Term',
    index: 'Raft index',
    applied: 'Applied index',
    revision: 'Revision',
    size: 'DB size',
    version: 'Version',
  },
  size: (used: string, whole: string, quota: string | undefined): string =>
    `${used} of ${whole} in use${quota === undefined ? '' : `; quota ${quota}`}`,
  copy: {
    title: 'Copy to the playground',
    explained: (keys: number, bytes: string): string =>
      `Start a simulated cluster with the current keys so you can experiment safely. The limit is ${keys} keys and ${bytes}; leases are not copied.`,
    prefix: 'Key prefix (empty for all)',
    take: 'Copy keys',
    cut: (copied: number, count: number): string =>
      `Only the first ${copied} of ${count} keys fit.`,
    open: 'Start with these keys',
    notKept: 'This browser cannot pass that much data to the next page. Use a narrower prefix.',
  },
  troubles: 'Endpoint errors',
  trouble: TROUBLES,
});

/** Remote cluster messages that every language must provide. */
export type RemoteMessages = typeof englishRemote;
