/** English words that search treats as the same. */

import type { Synonyms } from '#i18n/registry/search-hints.ts';

export const synonyms: Synonyms = {
  crash:
    'crash, die, died, dying, dead, go down, goes down, went down, is down, kill, fail, failure',
  member: 'server, machine, computer, replica, peer, instance',
  leader: 'master, primary, boss, main server, main node, in charge',
  follower: 'slave, secondary, standby',
  election: 'elect, pick, choose, chosen',
  partition: 'cut off, disconnect, isolate, unplug, netsplit, network split',
  quorum: 'more than half',
  splitVote: 'tie',
  stale: 'stale, outdated, out of date, old',
  lose: 'lose, lost, loss, disappear, vanish, gone',
  remove: 'remove, removal, delete, erase',
  restart: 'restart, reboot, come back, comes back',
  restore: 'restore, recover, recovery',
  replication: 'copy, sync',
  mismatch: 'conflict, disagree, mismatch, diverge, inconsistent',
  slow: 'slow, latency, lag, delay',
  timeout: 'timeout, time out',
  expire: 'expire, expiry, expiration',
  watch: 'notify, notification, subscribe, listen',
  auth: 'auth, authentication, login, log in, password, permission',
  certificate: 'certificate, cert, tls, ssl, https',
  kubernetes: 'kubernetes, k8s',
  student: 'student, pupil, classmate',
  homework: 'homework, assignment, exercise',
  picture: 'picture, image, screenshot',
  two: 'two, 2, both, pair, couple, dual',
  several: 'several, multiple, more than one',
  believe: 'believe, think, thought, assume, convinced',
  rewind: 'rewind, go back, undo',
};
