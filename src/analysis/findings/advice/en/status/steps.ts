/** Steps that the advice for status output shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const RAISE_QUOTA: Step = {
  text:
    'If the machines have memory and disk space to spare, raise `--quota-backend-bytes` ' +
    'on every member and restart them one at a time. etcd suggests at most 8 GiB. An ' +
    'active alarm must still be disarmed.',
};

export const CHECK_IN_USE: Step = {
  text: 'Compare `dbSize` with `dbSizeInUse`. Defragmentation frees the difference.',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

export const AUTO_COMPACT: Step = {
  text:
    'Unless a client such as Kubernetes compacts the history, set ' +
    '`--auto-compaction-retention`.',
};

export const CHECK_EACH_LIST: Step = {
  text:
    'List the members at each endpoint separately. One cluster gives the same list ' +
    'everywhere.',
  command: 'etcdctl --endpoints={endpoint} member list -w table',
};

export const CHECK_PEER_PORT: Step = {
  text:
    "From another member's machine, test this member's peer URL, and then the reverse. " +
    'With TLS, add the peer certificates.',
  command: 'curl {peerUrl}/version',
};

export const CHECK_DISK_LOAD: Step = {
  text: 'See whether the disk is saturated, and which processes use it.',
  command: 'iostat -x 1 5; pidstat -d 1 5',
};

export const FASTER_DISK: Step = {
  text: 'Give etcd its own SSD, or move other workloads off its disk.',
};
