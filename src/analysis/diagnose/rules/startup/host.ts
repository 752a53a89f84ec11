/** Addresses, directories and platforms that the host cannot provide as configured. */

import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { isAfter, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { aboutUnit, withHost } from '#analysis/diagnose/rules/crashes/supervisors.ts';
import { groupBy } from '#base/group-by.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  byMember,
  failure,
  firstThatApplies,
  reportErrors,
} from '#analysis/diagnose/rules/startup/failed-start.ts';

/** etcdserver/backend.go, after 10 seconds. A large database can also take that long to open. */
const WAITING_FOR_LOCK: LogMessage = {
  pattern: /^(?:db file is flocked by another process|another etcd process is using)/,
};

const LOCK_RULES = firstThatApplies([
  failure({
    id: 'start-data-dir-locked',
    cause: 'bad-config',
    messages: [
      // etcdserver/storage.go. The purge loop also finds locked files, which is normal.
      { pattern: /^(?:open wal error|failed to open WAL|discovery failed).*file already locked/ },
      { pattern: /^(?:panic: )?(?:cannot|failed to) open database.*[:(] ?timeout/ },
    ],
  }),
  {
    id: 'start-waiting-for-lock',
    cause: 'bad-config',
    messages: [WAITING_FOR_LOCK, MEMBER_START, SERVING],
    detect: (facts) =>
      byMember(facts, WAITING_FOR_LOCK).flatMap((waits) => {
        const last = waits.reduce((latest, one) => (isAfter(one, latest) ? one : latest));
        const hasOpened = facts
          .occurrences(MEMBER_START, SERVING)
          .some((one) => one.member === last.member && isAfter(one, last));
        return hasOpened ? [] : [{ ...reportErrors(facts, waits, 'bad-config'), isCertain: false }];
      }),
  },
]);

/** systemd, before etcd runs. It keeps the exit codes from 200 for this. A pager may cut a line. */
const UNIT_FAILURES: readonly LogMessage[] = [
  /^Failed at step (?<step>[A-Z_]+) spawning \S*\/etcd: /,
  aboutUnit(/Failed at step(?: (?<step>[A-Z_]+) )?/),
  aboutUnit(
    /(?:[Mm]ain process|Main PID|Process).{0,2000}status=2[0-4]\d\/(?:(?<step>[A-Z_]+)(?:\)|$))?/,
  ),
  aboutUnit(
    /Failed to (?:load environment f|locate executable|execute |determine (?:user|group) cred)|Changing to the requested working dir/,
  ),
].map((pattern) => ({ pattern, speakers: ['etcd', 'system', 'other'] }));

export const HOST_RULES: readonly Rule[] = [
  failure({
    id: 'port-in-use',
    cause: 'port-in-use',
    messages: [
      // embed/etcd.go. The second wording is that of Windows.
      { pattern: /listen tcp (?<address>\S*:(?<port>\d+)): bind: (?:addr|Only one)/ },
      { pattern: /bind: address already/ },
      // Programs that embed or start etcd, if the port is one of its usual ones
      {
        pattern: /:(?<port>23(?:79|80|81))(?:\/tcp)?: (?:bind: )?address already in use/,
        speakers,
      },
      { pattern: /:(?<port>23(?:79|80|81)) failed: port is already allocated/, speakers },
      { pattern: /\bPort (?<port>23(?:79|80|81)) is in use/, speakers },
    ],
  }),
  failure({
    id: 'start-address-not-local',
    cause: 'bad-config',
    // embed/etcd.go. With "dial" instead of "listen", the host has run out of local ports.
    messages: [
      { pattern: /listen tcp (?<address>\S+): bind: (?:can(?:no|')t|The requested)/ },
      { pattern: /listen tcp (?<address>\S+:23(?:79|80)): bind: cannot assign/, speakers },
      { pattern: /^(?:discovery failed: )?bind: cannot assign requested address/ },
    ],
  }),
  failure({
    id: 'start-cannot-listen',
    cause: 'bad-config',
    // embed/etcd.go
    messages: [
      { pattern: /listen tcp \S+ (?:bind: (?:permission|invalid|An attempt)|socket: )/ },
      { pattern: /listen tcp: (?:lookup|address) / },
    ],
  }),
  ...LOCK_RULES,
  failure({
    id: 'start-data-dir-invalid',
    cause: 'bad-config',
    messages: [
      // etcdmain/etcd.go and etcdserver/server.go
      { pattern: /^invalid datadir[.;] [Bb]oth member and proxy/ },
      { pattern: /(?:data|member|WAL) directory.*: (?:not a directory|no such file|file exists)/ },
      // wal/wal.go, which cannot replace a mount point
      { pattern: /(?:create WAL|create wal error|temporary WAL dir).*device or resource busy/ },
    ],
  }),
  failure({
    id: 'start-cannot-map-db',
    cause: 'bad-config',
    // mvcc/backend/backend.go with the errors of mmap and flock
    messages: [
      { pattern: /open database.*(?:cannot allocate memory|invalid argument|no such device)/ },
      { pattern: /open database.*(?:no locks available|not implemented|operation not supported)/ },
    ],
  }),
  failure({
    id: 'start-architecture',
    cause: 'bad-config',
    // etcdmain/etcd.go. With the variable set, etcd only warns, in other words.
    messages: [
      { pattern: /etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH/, speakers },
      { pattern: /[Rr]efusing to run etcd on unsupported architecture/, speakers },
      { pattern: /unsupported architecture since ETCD_UNSUPPORTED_ARCH is not set/ },
    ],
  }),
  failure({
    id: 'start-file-limit',
    cause: 'bad-config',
    // embed/etcd.go
    messages: [{ pattern: /^file descriptor limit(?:\[\d+\])? of etcd process is too low/ }],
  }),
  {
    id: 'start-service-unit',
    cause: 'bad-config',
    messages: [UNIT_FAILURES, SERVING],
    detect: (facts) =>
      [...groupBy(withHost(facts.occurrences(UNIT_FAILURES)), ({ member }) => member).values()].map(
        (errors) => reportErrors(facts, errors, 'bad-config'),
      ),
  },
];
