/** Advice for mistakes in configuration files. */

import type { AreaText } from '#analysis/findings/advice.ts';

const EXITS = 'etcd exits with `{error}`.';

const UNIT_MAY_SET_IT =
  'The unit or script that reads this file may set the missing flags. Add it, or the member’s ' +
  'log, to settle this.';

export const config: AreaText<'config'> = {
  // A member does not start
  'config-published-port': {
    title: ['{member} and {peer} both publish port {port}', 'Two containers publish the same port'],
    what: [
      'Only one container can publish a port on the host, so Docker does not start {member}.',
      'It reports `{error}`.',
    ],
    steps: {
      findContainer: 'Find the container that has the port.',
      useSeparatePorts:
        'Give each member its own port on the host, as in `22379:2379`. Containers on one Docker ' +
        'network reach each other without published ports.',
    },
  },
  'config-variable-conflict': {
    title: [
      '{member} sets both `--{flag}` and `{variable}`',
      'A flag conflicts with its environment variable',
    ],
    what: [
      'Since 3.4, etcd does not start if a flag and its variable are both set, even to the ' +
        'same value.',
      EXITS,
    ],
    steps: {
      removeFlag:
        'Remove `--{flag}` from the command line. etcd reads `{variable}` without it. Do the ' +
        'same for every other flag that also has a variable.',
    },
  },
  'config-undefined-flag': {
    title: [
      '{member} is started with a flag that etcd does not have',
      'etcd is started with a flag that it does not have',
    ],
    what: [EXITS, 'The image contains etcd {imageVersion}.', 'etcd 3.7 removed `{removed}`.'],
    steps: {
      listInstalledFlags: 'List the flags of the installed version.',
      correctFlag:
        'Correct the flag’s spelling, or remove the flag if this version no longer has it. In a ' +
        'YAML list, write each item as `--flag=value`.',
    },
  },
  'config-removed-flag': {
    title: [
      '{member} is started with a flag that etcd {rejectingVersion} no longer has',
      '{member} has a setting that etcd {ignoringVersion} ignores',
      '{member} has a setting that etcd 3.7 removes',
      'etcd 3.7 removes a setting of this configuration',
    ],
    what: [
      'etcd 3.7 removes all `--experimental-*` flags and v2 discovery.',
      'With `{rejected}` on its command line, 3.7 exits with `flag provided but not defined`.',
      '3.7 starts with `{ignored}`, but ignores the value and uses the default.',
      'etcd {earlierVersion} accepts both the old and the new names, so make the change before ' +
        'you upgrade.',
    ],
    doubt:
      'The input does not show the etcd version. Before 3.7, these settings work, and before ' +
      '3.6, their replacements do not exist.',
    steps: { showVersion: 'Check which version is installed.' },
  },
  'config-listen-host-name': {
    title: ['{member} has a host name in `--{flag}`', 'A listen URL contains a host name'],
    what: ['A listen URL must contain an IP address or `localhost`.', EXITS],
    steps: {
      listenOnIpAddress:
        'Listen on the machine’s IP address or on `0.0.0.0`. Keep the host name in the ' +
        'advertised URLs.',
    },
  },
  'config-no-advertised-url': {
    title: ['{member} has no `--advertise-client-urls`', '`--advertise-client-urls` is missing'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      advertiseUrl:
        'Set `--advertise-client-urls` to an address at which clients on other machines can ' +
        'reach the member.',
    },
  },
  'config-timing': {
    title: [
      'The election timeout of {member} is too short for its heartbeat interval',
      'The election timeout is too short for the heartbeat interval',
    ],
    what: [
      'The election timeout is {election} ms, but a heartbeat interval of {heartbeat} ms ' +
        'requires at least {minimum} ms.',
      EXITS,
    ],
    steps: {
      compareTimeouts:
        'Compare `--heartbeat-interval` and `--election-timeout` in the files of all members. ' +
        'They should be the same everywhere.',
      raiseTimeout:
        'Set `--election-timeout={recommended}`, or shorten the heartbeat interval to about the ' +
        'round-trip time between members.',
    },
  },
  'config-rejected': {
    title: ['etcd rejects a setting of {member}', 'etcd rejects a setting'],
    what: [EXITS],
    doubt: 'The file does not show the version. From 3.6 on, etcd accepts a duration such as `5s`.',
    steps: {
      lookUpValues: 'Look up the values that the flag accepts.',
      quoteValue:
        'Put the value of `{unquotedKey}` in quotes. etcd expects a string, but YAML reads a ' +
        'bare number as a number, and a word such as `off` as a Boolean.',
      joinItems: 'Write `{joinedKey}` as one string. Separate several items with commas.',
      writeList: 'Write `{listKey}` as a list in square brackets, even if it has only one item.',
      writeNumber: 'Write `{numberKey}` as a whole number, without quotes or a unit.',
      writeBoolean: 'Set `{booleanKey}` to `true` or `false`, without quotes.',
      writeNanoseconds:
        'Write `{durationKey}` as a whole number of nanoseconds, such as `5000000000` for five ' +
        'seconds.',
      correctLine:
        'Correct the quoted line, then start the member again. Write Boolean flags as ' +
        '`--flag=true`, and URLs as `scheme://host:port`.',
    },
  },
  'config-no-certificate': {
    title: [
      '{member} listens on HTTPS without a certificate',
      'An HTTPS listener has no certificate',
    ],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      setCertificate:
        'Set `--{certFlag}` and `--{keyFlag}`. In a configuration file, `cert-file` and ' +
        '`key-file` go under `client-transport-security` or `peer-transport-security`.',
      usePlainHttp:
        'If you do not need TLS, use `http://` in the listen URLs, the advertised URLs and ' +
        '`--initial-cluster`.',
    },
  },
  'config-key-pair': {
    title: ['{member} has no `--{flag}`', 'A certificate or its key is missing'],
    what: ['An HTTPS listener needs both a certificate and its private key.', EXITS],
    steps: { setFlag: 'Set `--{flag}`, then start the member again.' },
  },
  'config-foreign-listener': {
    title: [
      '{member} listens on the address of {peer}',
      'A member listens on another member’s address',
    ],
    what: [
      '`--{flag}` contains {host}, but `--initial-cluster` places {member} at {ownHost}.',
      EXITS,
    ],
    steps: {
      listOwnAddresses: 'List the machine’s addresses.',
      useOwnAddress: 'Replace {host} with {ownHost} in the listen URLs.',
    },
  },
  'config-shared-port': {
    title: ['{member} cannot listen on {address}', 'Two listeners use the same address'],
    what: [
      '{peer} runs on the same machine and uses that port too.',
      'Another of its URLs, in `--{ownFlag}`, already covers that address.',
      EXITS,
    ],
    steps: {
      useSeparatePorts:
        'Give {member} and {peer} different ports in the listen URLs, the advertised URLs and ' +
        '`--initial-cluster`.',
      removeOverlap:
        'Remove the overlapping URL from `--{ownFlag}`, or change its port. `0.0.0.0` includes ' +
        'every address, and `localhost` is `127.0.0.1`.',
    },
  },
  'config-shared-data-dir': {
    title: [
      '{member} and {peer} use the same data directory',
      'Two members use the same data directory',
    ],
    what: [
      'The member that starts first locks the database file, and the other one waits for the ' +
        'lock and never serves requests.',
    ],
    steps: {
      searchLogs: 'Look for `db file is flocked by another process` in the members’ logs.',
      useSeparateDirectories:
        'Give each member its own `--data-dir`, and each container its own volume. Leave the ' +
        'existing directory to the member that created it.',
    },
  },
  'config-name-not-listed': {
    title: [
      '`--initial-cluster` does not list {member}',
      '`--initial-cluster` does not list the member',
    ],
    what: [
      'The member’s name is `{name}`, and the list contains {names}.',
      'The space before `{spacedName}` counts as part of the name.',
      'On its first start, etcd exits with `{error}`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      useListedName:
        'Set `--name={listedName}`, which is the name that the list has for this member’s peer ' +
        'URL.',
      matchName:
        'Make sure that `--name` equals one name in `--initial-cluster` exactly, and that the ' +
        'list contains no spaces.',
    },
  },
  'config-url-not-listed': {
    title: [
      'The peer URL of {member} differs from its entry in `--initial-cluster`',
      'A peer URL differs from its entry in `--initial-cluster`',
    ],
    what: [
      'The member advertises {advertised}, but the list has {listed} for `{name}`.',
      'On its first start, etcd exits with `{error}`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      checkName:
        'Check that `--name` is this machine’s name, and was not copied from another member’s ' +
        'file.',
      matchUrl:
        'Use the same scheme, host and port in `--initial-advertise-peer-urls` and in the ' +
        'member’s entry in `--initial-cluster`.',
    },
  },
  'config-duplicate-url': {
    title: [
      '`--initial-cluster` of {member} lists {url} twice',
      '`--initial-cluster` lists a URL twice',
    ],
    what: ['Each member needs its own peer URL.', EXITS],
    steps: {
      correctList:
        'Give each entry the address of its member, and use the corrected list on all members.',
    },
  },
  'config-duplicate-name': {
    title: ['Two members are named {member}', 'Two members have the same name'],
    what: [
      'Both claim the same entry of `--initial-cluster`, and no file describes one of the ' +
        'other entries.',
    ],
    steps: {
      useOwnEntry: 'Give each machine the name and URLs from its entry in `--initial-cluster`.',
    },
  },
  'config-nothing-to-join': {
    title: ['Every member is set to join an existing cluster'],
    what: [
      'With `--initial-cluster-state=existing`, a member without data requests the membership ' +
        'from a running peer, but no member creates the cluster.',
      EXITS,
    ],
    doubt:
      'Members that already have data ignore this flag. The log of any member would settle this.',
    steps: {
      createCluster: {
        text:
          'For the first start of a new cluster, set `--initial-cluster-state=new` on all ' +
          'members.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    },
  },
  'config-bitnami-password': {
    title: [
      'The Bitnami image does not start {member} without a password',
      'The Bitnami image does not start without a password',
    ],
    what: [
      'Its start script exits unless `ETCD_ROOT_PASSWORD` or `ALLOW_NONE_AUTHENTICATION` is set.',
    ],
    steps: {
      setPassword:
        'Set `ETCD_ROOT_PASSWORD`. For development only, set `ALLOW_NONE_AUTHENTICATION=yes` ' +
        'instead.',
    },
  },

  // The members start, but do not work together
  'config-wrong-scheme': {
    title: [
      '{member} advertises a different scheme than it serves',
      'A member advertises a different scheme than it serves',
    ],
    what: [
      'It advertises {advertised} and listens on {listening}.',
      'Connections fail because only one side starts a TLS handshake.',
    ],
    doubt:
      'A proxy that terminates TLS in front of the member would make this work. The member’s log ' +
      'would settle this.',
    steps: {
      searchLogs:
        'Look for `rejected connection` or `server gave HTTP response to HTTPS client` in the ' +
        'logs.',
      useSameScheme:
        'Use the same scheme in `--{flag}` and in the advertised URL. `https://` requires a ' +
        'certificate and a key.',
    },
  },
  'config-mixed-schemes': {
    title: [
      '{member} and {peer} disagree about TLS between peers',
      'The members disagree about TLS between peers',
    ],
    what: [
      '{member} serves {advertised}, but {peer} connects to {listed}.',
      'The connections fail, and on a first start the two also compute different cluster IDs.',
    ],
    steps: {
      useSameScheme:
        'Use one scheme for all peer URLs, and the same `--initial-cluster` on all members.',
    },
  },
  'config-no-peer-tls': {
    title: [
      '{member} has no TLS settings for connecting to {peer}',
      'A member has no TLS settings for its peers',
    ],
    what: [
      '{peer} is listed as {listed}, but {member} has neither a trusted CA nor a peer certificate.',
    ],
    doubt:
      'This works if the machine already trusts the peer’s CA and the peer requires no client ' +
      'certificate. The logs of both members would settle this.',
    steps: {
      searchLogs: 'Look for `x509` or `bad certificate` in the logs of both members.',
      setPeerTls:
        'Set `--peer-cert-file`, `--peer-key-file` and `--peer-trusted-ca-file` on every member.',
    },
  },
  'config-different-tokens': {
    title: [
      '{member} has a different cluster token than {peer}',
      'The members have different cluster tokens',
    ],
    what: [
      '{member} uses `{own}`, and {peer} uses `{other}`.',
      'The cluster ID is computed from the token on the first start, so they reject each other ' +
        'with `cluster ID mismatch`.',
    ],
    steps: { useSameToken: 'Use the same `--initial-cluster-token` on all members.' },
  },
  'config-different-peers': {
    title: [
      '{member} has a different `--initial-cluster` than {peer}',
      'The members have different `--initial-cluster` lists',
    ],
    what: [
      '{member} lists {own}, and {peer} lists {other}.',
      'The cluster ID is computed from this list on the first start, so they reject each other ' +
        'with `cluster ID mismatch`.',
    ],
    steps: {
      useSameList:
        'Use the same `--initial-cluster` on all members of a new cluster. To extend a running ' +
        'cluster, use `etcdctl member add` and `--initial-cluster-state=existing` instead.',
    },
  },
  'config-separate-clusters': {
    title: ['{names} form {count} separate clusters', 'The members form separate clusters'],
    what: [
      'A member whose `--initial-cluster` is missing or lists only itself starts its own cluster.',
      'Each cluster looks healthy, but a key that is written to one does not appear in the others.',
    ],
    doubt:
      'They may be independent on purpose. The list of endpoints that your clients use would ' +
      'settle this.',
    steps: {
      createOneCluster:
        'To create one cluster, start all members for the first time with ' +
        '`--initial-cluster={initialCluster}`.',
    },
  },
  'config-force-new-cluster': {
    title: [
      '{member} leaves its cluster whenever it restarts',
      'A member leaves its cluster whenever it restarts',
    ],
    what: [
      '`--force-new-cluster` removes all other members from its membership, so it runs as a ' +
        'cluster of one while the others continue without it.',
    ],
    steps: {
      countMembers: 'Check how many members it has on record.',
      removeFlag:
        'Remove `--force-new-cluster`. It is meant for a single start during disaster recovery.',
      chooseData:
        'If you used the flag to recover the cluster, keep the data of this member. If the ' +
        'others kept running without it, theirs is probably the data to keep.',
    },
  },
  'config-loopback-listener': {
    title: [
      '{member} accepts peer connections only on loopback',
      'A member accepts peer connections only on loopback',
    ],
    what: [
      'It advertises {advertised} but listens on {listening}, so its peers get ' +
        '`connection refused`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    steps: {
      listenExternally:
        'Set `--listen-peer-urls` to the machine’s IP address or `0.0.0.0`, with port {port}.',
    },
  },
  'config-peer-port': {
    title: [
      '{member} does not listen on the peer port that it advertises',
      'A member does not listen on the peer port that it advertises',
    ],
    what: [
      'It advertises {advertised} but listens on {listening}, so its peers cannot connect to it.',
    ],
    doubt:
      'A proxy or port forwarding in front of the member would make this work. The log of ' +
      'another member would settle this.',
    steps: { useAdvertisedPort: 'Use port {port} in `--listen-peer-urls`.' },
  },
  'config-local-peer-url': {
    title: [
      '{member} advertises a peer URL that only it can reach',
      'A member advertises a peer URL that only it can reach',
    ],
    what: [
      'On another machine or in another container, {advertised} refers to that machine or ' +
        'container.',
    ],
    steps: {
      advertiseReachableUrl:
        'Use the machine’s address or the service’s name in `--initial-advertise-peer-urls` and ' +
        'in every member’s `--initial-cluster`.',
    },
  },
  'config-unknown-service': {
    title: ['The peers of {member} cannot resolve {host}', 'A peer URL names no service'],
    what: ['No service, container name or alias in the Compose file is called {host}.'],
    steps: {
      searchLogs:
        'Look for `no such host` or `server misbehaving` in the logs of the other members.',
      addAlias:
        'Add {host} as a network alias of {service}, or use {service} in its peer URL before the ' +
        'first start.',
    },
  },
  'config-too-few-replicas': {
    title: [
      'The StatefulSet {name} has too few replicas for a quorum',
      'The StatefulSet has too few replicas for a quorum',
    ],
    what: [
      '`--initial-cluster` lists {size} members, so electing a leader takes {quorum}, but ' +
        '`replicas` is {count}.',
    ],
    steps: { countPods: 'Check how many pods are running.', scaleUp: 'Run all listed members.' },
  },
};
