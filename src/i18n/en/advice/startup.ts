/** Advice for members that fail to start. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { NO_SAFE_REPAIR } from '#i18n/en/advice/cautions.ts';
import { LATER_START } from '#i18n/en/advice/shared.ts';

const MEMBER_URLS = {
  title: titles('{member} cannot join, because `--initial-cluster` does not match the cluster.'),
  what: [
    'A joining member must list exactly the peer URLs that the cluster has on record, and must be ' +
      'able to resolve them.',
    'The cluster lists {listedUrl}.',
    'This member’s settings have {ownUrl} instead.',
    ...LATER_START,
  ],
  steps: {
    chooseUrl:
      'Decide which URL is right: the member must listen on it. If the list is right, correct ' +
      'the settings. If the list has the typo, do not copy it, and follow the procedure.',
  },
};

export const startup: AreaText<'startup'> = {
  // Removed members
  'removed-member-started': {
    title: titles('{member} was removed from the cluster, but is still being started.'),
    what: [
      'The cluster never accepts a removed ID again, so the member exits right after each start.',
      ...LATER_START,
    ],
    doubt:
      'A member also logs this once during a planned removal. Its log from the last start on ' +
      'would show whether it was restarted.',
    steps: {
      findWhoRemoved:
        'Find out who removed it. Some Helm charts and operators remove a member when its pod ' +
        'stops.',
    },
  },
  'removed-member-no-id': {
    title: titles('{member} may have been removed from the cluster.'),
    what: [
      'The Bitnami start script found old data but no member ID, so it stopped before starting ' +
        'etcd.',
      'The chart can remove a member when its pod stops.',
      ...LATER_START,
    ],
    doubt:
      'The ID is also missing if the script could not save it or reach the other members. The ' +
      'member list would show whether this member is still registered.',
    steps: {
      restoreId:
        'If the member is listed, keep its data. If its data directory has an empty `member_id` ' +
        'file, write the listed ID into it. Then restart the pod.',
      addAgain: 'Only if the member is not listed, add it again.',
    },
  },
  'removed-member-rejected': {
    title: titles('{member} was removed from the cluster, but still contacts it.'),
    what: [
      'The remaining members reject its messages. It is probably being restarted with its old ' +
        'data.',
    ],
    doubt:
      'These lines are normal for a few seconds after a removal. The log of the removed member ' +
      'would show whether it keeps starting.',
  },

  // Incompatible releases
  'version-downgrade': {
    title: titles('{member} runs a release that is too old for its data.'),
    what: [
      'It runs etcd {version}.',
      'The data is at version {clusterVersion}.',
      'Once all members have run a newer minor release, you cannot go back by replacing the ' +
        'binary.',
      ...LATER_START,
    ],
    steps: {
      useLastRelease:
        'Start the member with the release that the cluster last ran. Its data is intact.',
      followDowngradeGuide:
        'To downgrade, follow the downgrade guide for that release while the cluster is healthy.',
    },
  },
  'version-cannot-join': {
    title: titles('{member} runs a release that cannot join this cluster.'),
    what: [
      'It runs etcd {version}.',
      'The cluster is at version {clusterVersion}.',
      'Before it joins, a member must get a compatible cluster version from at least one peer.',
      ...LATER_START,
    ],
    steps: { useSameRelease: 'Join with the same minor release as the other members.' },
  },
  'version-peer-rejected': {
    title: titles('{member} and one of its peers run incompatible releases.'),
    what: ['Their Raft messages are rejected, because the versions are too far apart.'],
    steps: { useSameRelease: 'Run the same minor release on all members.' },
  },
  'version-v2-data': {
    title: titles('{member} has v2 data, which its release no longer accepts.'),
    what: [
      'etcd 3.6 refuses to run if a snapshot or the WAL contains data of the v2 API.',
      ...LATER_START,
    ],
    steps: {
      findV2Data: 'With etcd stopped, look for v2 data with `etcdutl` from the latest 3.5 release.',
      rollBack: 'If the upgrade is not complete, return this member to the latest 3.5 release.',
      deleteV2Keys: {
        text:
          'Move all clients to the v3 API and delete the v2 keys. Upgrade after each member has ' +
          'taken a new Raft snapshot.',
        warning: 'Deleted v2 keys cannot be recovered. Export the ones that you need first.',
      },
    },
  },

  // The host
  'port-in-use': {
    title: titles(
      '{member} cannot start, because port {port} is already in use.',
      '{member} cannot start, because its port is already in use.',
    ),
    what: [
      'It could not listen on {address}.',
      'Often the other process is a second etcd, such as one that the system package started.',
      ...LATER_START,
    ],
    steps: {
      findProcess: 'Find the process that listens on the port.',
      checkOverlap:
        'Check that the listen URLs do not overlap, as `0.0.0.0` and `127.0.0.1` do on the same ' +
        'port.',
      stopProcess:
        'Stop the other process if it is not needed. If it is an etcd, first check which cluster ' +
        'it serves.',
      changePort:
        'Otherwise, change the port in the listen and advertise URLs. If the member has already ' +
        'joined, a new peer port also needs `etcdctl member update`.',
    },
  },
  'start-address-not-local': {
    title: titles('{member} is set to listen on an address that its host does not have.'),
    what: [
      'No local interface has the address in {address}.',
      'This happens with public cloud addresses, host addresses inside a container, and ' +
        'addresses that have changed.',
      ...LATER_START,
    ],
    steps: {
      waitForNetwork: 'If it fails only during boot, start etcd after `network-online.target`.',
    },
  },
  'start-cannot-listen': {
    title: titles('{member} cannot use one of its listen addresses.'),
    what: ['The operating system rejected the address or the port.', ...LATER_START],
    steps: {
      useAllowedPort: 'Use a port from 1024 to 65535 that the security policy of the host allows.',
    },
  },
  'start-data-dir-locked': {
    title: titles('Another process is using the data directory of {member}.'),
    what: [
      'etcd could not lock its files. An earlier etcd is still running, or two members share ' +
        'the directory.',
      ...LATER_START,
    ],
  },
  'start-waiting-for-lock': {
    title: titles('{member} is waiting for its database, which another process may have locked.'),
    what: [
      'The database was still not open after 10 seconds. etcd waits for the lock without a ' +
        'time limit.',
      ...LATER_START,
    ],
    doubt:
      'A large database on a slow disk can also take this long. The next few minutes of the log ' +
      'would show whether it opens.',
  },
  'start-data-dir-invalid': {
    title: titles('{member} cannot use the path of its data or WAL directory.'),
    what: [
      'The path must be a directory that etcd can create, with the data of either a member or ' +
        'a v2 proxy. The WAL directory cannot be a mount point.',
      ...LATER_START,
    ],
    steps: {
      inspectPath: 'Check the type and contents of the path.',
      correctPaths:
        'Correct `--data-dir`, and point `--wal-dir` at a directory below the mount point.',
      moveProxyDirectory:
        'If there are both `member` and `proxy` directories, move `proxy` elsewhere to run as a ' +
        'member.',
    },
  },
  'start-cannot-map-db': {
    title: titles('{member} cannot lock its database or map it into memory.'),
    what: [
      'etcd needs a file system with `mmap` and file locks, and by default about 10 GB of ' +
        'virtual address space.',
      ...LATER_START,
    ],
    steps: {
      checkFileSystem: 'Check the type of the file system.',
      checkMemoryLimit: 'Check the limit on virtual memory.',
      useLocalFileSystem:
        'Use a local file system such as ext4 or XFS instead of a shared folder, and a 64-bit ' +
        'system without a limit on virtual memory.',
    },
  },
  'start-architecture': {
    title: titles('{member} refuses to run on this processor architecture.'),
    what: ['This release does not officially support the architecture.', ...LATER_START],
    steps: {
      checkArchitecture: 'Check the architecture.',
      useSupportedRelease: 'Use a release that supports it. For arm64, that is 3.5 or later.',
      runUnsupported:
        'To run it without support, set `ETCD_UNSUPPORTED_ARCH` to the Go name of the ' +
        'architecture, such as `arm64`.',
    },
  },
  'start-file-limit': {
    title: titles('The limit on open files is too low for {member}.'),
    what: [
      'etcd reserves 150 file descriptors for itself, and needs more for its clients.',
      ...LATER_START,
    ],
    steps: {
      checkLimit: 'Check the limit of the service.',
      raiseLimit: 'Raise the limit, for example with `LimitNOFILE=65536` in the unit.',
    },
  },
  'start-service-unit': {
    title: titles('systemd cannot launch {member}.'),
    what: [
      'The service failed before etcd ran, so the problem is in the unit or a file that it names.',
      'It failed at step {step}.',
      ...LATER_START,
    ],
    steps: {
      checkUnit:
        'Check that the binary, user, working directory and environment file exist and are ' +
        'accessible.',
      correctUnit: 'Correct the unit or create the missing item, then restart the service.',
    },
  },

  // Flags and variables
  'script-headless-service': {
    title: ['The headless Service does not resolve to an address for every member.'],
    what: ['Bitnami’s start script waits for those addresses, and gave up before it ran etcd.'],
    doubt: 'Either some pods do not exist yet or DNS is failing. The list of pods would settle it.',
    steps: {
      checkPods: 'Check that every pod of the StatefulSet is scheduled and has an IP address.',
      resolveService: 'From a pod, look up the full name of the headless Service.',
      correctService:
        'Let the pending pods start, or else repair the cluster’s DNS. The chart’s ' +
        '`clusterDomain` must be the cluster’s domain.',
    },
  },
  'script-cannot-join': {
    title: ['The start script finds too few healthy members to add this one to the cluster.'],
    what: ['Bitnami’s script checks the other members with etcdctl before it runs etcd.'],
    doubt: 'They may be down, unreachable or without a quorum. Their logs would settle it.',
    steps: { readOtherLogs: 'Add the logs of the other pods to this diagnosis.' },
  },
  'script-invalid-setting': {
    title: ['Bitnami’s start script rejects the container’s settings.'],
    what: ['Its message names `{variable}`.', ...LATER_START],
    steps: { followMessage: 'Correct the variable or chart value that the message is about.' },
  },
  'start-unknown-flag': {
    title: titles(
      '{member} was started with `{removed}`, which 3.7 removed.',
      '{member} was started with a flag that it does not know.',
    ),
    what: [
      'This release has no `--{flag}`.',
      'etcd 3.7 removed all `--experimental-*` flags and v2 discovery, including `{removed}`. ' +
        'It reports only the first unknown flag, so look for others too.',
      '`--{otherFlag}` is misspelled, or belongs to a different release. For example, 3.6 ' +
        'removed `--enable-v2` and the `--proxy` flags, and 3.7 the `--experimental-*` flags.',
      ...LATER_START,
    ],
    steps: {
      correctFlag:
        'Correct or remove `--{otherFlag}`. The upgrade guide of each release lists the flags ' +
        'that changed.',
    },
  },
  'start-invalid-value': {
    title: titles('{member} rejects the value of a flag.'),
    what: ['The value of `--{flag}` is missing or has the wrong form.', ...LATER_START],
  },
  'start-invalid-variable': {
    title: titles('{member} rejects the value of an environment variable.'),
    what: ['The value of `{variable}` has the wrong form.', ...LATER_START],
    steps: { lookForQuotes: 'Look for quotes or comments that became part of the value.' },
  },
  'start-stray-argument': {
    title: titles('The command line of {member} has a word that is not a flag.'),
    what: ['etcd takes only flags, and stops reading at the first other word.', ...LATER_START],
    steps: {
      correctSyntax:
        'Write Boolean flags as `--flag=true`. Remove spaces inside lists and after a `\\` at the ' +
        'end of a line, and do not repeat `etcd` in the arguments of a container.',
    },
  },
  'start-variable-conflict': {
    title: titles('{member} has the same setting as both a flag and a variable.'),
    what: [
      '`{variable}` is set, and so is its flag.',
      'Since 3.4, etcd refuses to start in this case, even if the values are equal.',
      ...LATER_START,
    ],
    steps: {
      keepOne:
        'Keep only one of the two. etcd reads `ETCD_` variables automatically, so the unit does ' +
        'not need to pass them as flags.',
    },
  },
  'start-config-file': {
    title: titles('{member} cannot load its configuration.'),
    what: [
      'A file that the settings name is missing, is not valid YAML, or has a value of the ' +
        'wrong type.',
      'The file is `{path}`.',
      'The parser stopped at line {line}.',
      ...LATER_START,
    ],
    steps: {
      correctFile:
        'Correct the path or the file. `--config-file` expects YAML, not `ETCD_NAME=…` lines, ' +
        'and a list of URLs is one string with commas.',
    },
  },
  'start-election-timeout': {
    title: titles('{member} rejects its election timeout or heartbeat interval.'),
    what: [
      'The election timeout is {election}.',
      'The heartbeat interval is {heartbeat}.',
      'Both must be positive, and the timeout must be at least five times the interval and at ' +
        'most 50 seconds.',
      ...LATER_START,
    ],
    steps: {
      correctTimeout:
        'Set `--election-timeout` to about ten times `--heartbeat-interval`, in milliseconds. ' +
        'Use the same values on all members.',
    },
  },
  'start-advertise-missing': {
    title: titles('{member} has no client URL to advertise.'),
    what: [
      '`--listen-client-urls` is set, so etcd also requires `--advertise-client-urls`.',
      ...LATER_START,
    ],
    steps: {
      advertiseUrl: 'Set `--advertise-client-urls` to the URL at which clients reach this member.',
    },
  },
  'start-listen-host-name': {
    title: titles('A listen URL of {member} has no IP address.'),
    what: [
      'etcd rejected `{url}`.',
      'The only host name that it accepts in a listen URL is `localhost`.',
      ...LATER_START,
    ],
  },
  'start-invalid-url': {
    title: titles('The settings of {member} contain an invalid URL.'),
    what: ['Each URL needs a scheme, a host and a port, and cannot have a path.', ...LATER_START],
    steps: {
      lookForTypos: 'Look for empty variables, spaces and trailing slashes.',
      correctUrls:
        'Write URLs as `https://HOST:PORT`, and `--initial-cluster` as `NAME=URL` pairs with ' +
        'commas between them.',
    },
  },
  'start-compaction': {
    title: titles('{member} rejects its compaction settings.'),
    what: [
      'The mode must be `periodic` or `revision`, and the retention must be a number or a ' +
        'duration.',
      ...LATER_START,
    ],
    steps: {
      correctSettings:
        'Correct `--auto-compaction-mode` or `--auto-compaction-retention`. Durations have no ' +
        'unit for days, so write `24h`.',
    },
  },

  // Bootstrapping
  'start-name-not-listed': {
    title: titles('The name of {member} is missing from `--initial-cluster`.'),
    what: [
      'It was started with the name `{name}`.',
      'A new member finds its own entry in that list by name. Without `--name`, the name is ' +
        '`default`.',
      ...LATER_START,
    ],
    steps: {
      matchName: 'Make `--name` match the entry of this member in `--initial-cluster` exactly.',
    },
  },
  'start-peer-url-mismatch': {
    title: titles('The peer URL of {member} does not match `--initial-cluster`.'),
    what: [
      'It advertises `{advertised}`.',
      'The list has `{listed}`.',
      'etcd requires both settings to name the same addresses.',
      ...LATER_START,
    ],
  },
  'start-peer-url-unresolved': {
    title: titles('{member} cannot match its peer URL to `--initial-cluster`.'),
    what: [
      '`{advertised}` could not be resolved, or resolves to a different address than its entry ' +
        'in the list.',
      ...LATER_START,
    ],
    steps: {
      resolveName: 'Resolve the host name on this member.',
      makeResolvable:
        'Make the name resolvable before etcd starts. In Kubernetes, set ' +
        '`publishNotReadyAddresses: true` on the headless Service.',
    },
  },
  'start-duplicate-url': {
    title: titles('{member} was given two members with the same peer URL.'),
    what: [
      'Each member needs its own peer URL, because its ID is derived from it.',
      ...LATER_START,
    ],
    steps: {
      correctDuplicate:
        'Correct the duplicate in `--initial-cluster` on all members. With discovery, correct ' +
        '`--initial-advertise-peer-urls` and use a new token.',
    },
  },
  'start-member-count': {
    title: titles(
      '{member} cannot join, because `--initial-cluster` has the wrong number of members.',
    ),
    what: [
      'A joining member must list exactly the members that the cluster has on record.',
      'Usually `etcdctl member add` was not run, or the list includes members that were ' +
        'removed or not added yet.',
      ...LATER_START,
    ],
  },
  'start-member-urls': MEMBER_URLS,
  'start-learner-urls': MEMBER_URLS,
  'start-no-cluster-to-join': {
    title: titles('{member} found no running cluster to join.'),
    what: [
      'It has no data and `--initial-cluster-state=existing`, but no other member in ' +
        '`--initial-cluster` returned the member list.',
      ...LATER_START,
    ],
    doubt:
      'The settings may be right, and the other members down or unreachable. Their logs would ' +
      'settle it.',
    steps: {
      requestMemberList:
        'From this member, request the list from the peer URL of another. With TLS, add the peer ' +
        'certificates.',
      joinCluster:
        'To join a cluster, list its running members in `--initial-cluster`, and make their peer ' +
        'ports reachable.',
      restoreIfLost:
        'If all other members have lost their data, this one has none to rebuild from. With a ' +
        'backup, run `diagnose` with `--procedure restore-backup`. Without one, there is ' +
        NO_SAFE_REPAIR,
      createCluster: {
        text: 'To create a cluster, use `--initial-cluster-state=new`.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    },
  },
  'start-bootstrap-method': {
    title: titles('The bootstrap settings of {member} conflict or are incomplete.'),
    what: [
      'A new member needs exactly one way to find the others: `--initial-cluster`, ' +
        '`--discovery-srv` or a discovery service.',
      ...LATER_START,
    ],
    steps: {
      keepOneMethod:
        'Keep one method, and remove the flags and variables of the others. A discovery service ' +
        'cannot be used to join a running cluster.',
    },
  },
  'start-srv-discovery': {
    title: titles('{member} cannot find itself in the DNS SRV records.'),
    what: [
      'With `--discovery-srv`, one record must resolve to the peer URL that this member ' +
        'advertises.',
      ...LATER_START,
    ],
    steps: {
      queryRecords: 'Query the records. For peers without TLS, use `_etcd-server` instead.',
      addRecords:
        'Add a record for each member, with the host and port of its ' +
        '`--initial-advertise-peer-urls`.',
    },
  },
  'start-discovery-service': {
    title: titles('{member} could not bootstrap through the discovery service.'),
    what: [
      'The service is unreachable, or the token is unknown, full or already has a member with ' +
        'this name.',
      ...LATER_START,
    ],
    steps: {
      listRegistered: 'See which members have registered with the token.',
      createToken: 'For a new cluster, create a new token, and give each member its own `--name`.',
      addMember: 'To join a running cluster, use `etcdctl member add` instead of discovery.',
    },
  },

  // Errors that no other rule covers
  'start-invalid-setting': {
    title: titles('{member} rejects one of its settings.'),
    what: [
      'etcd checks its settings at startup, and exits at the first invalid one. The quoted ' +
        'line gives the reason.',
      ...LATER_START,
    ],
    steps: { correctSetting: 'Correct that setting, and start etcd again.' },
  },
  'start-failed': {
    title: titles('{member} failed to start.'),
    what: [
      'The quoted line gives the reason. etcd says "discovery failed" for most errors at ' +
        'startup, even if you do not use discovery.',
      ...LATER_START,
    ],
    doubt:
      'No rule covers this error, so the cause may not be a setting. The complete log of this ' +
      'start would show which step failed.',
    steps: {
      undoLastChange:
        'If the member ran before, undo the last change to its settings. Keep its data directory.',
    },
  },
};
