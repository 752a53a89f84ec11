/** Advice for learners and member lists. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { LATER_START } from '#i18n/en/advice/shared.ts';

const STREAM_DOUBT =
  'This is normal for a moment while a member joins or shuts down. The member list from ' +
  'each endpoint would settle it.';

const UNSTARTED = {
  title: [
    '{member} was added at {addedAt} and has never started.',
    '{member} was added and has never started.',
    'A member was added and has never started.',
  ],
  doubt:
    'It may be running behind a firewall, or its peers may reject it. ' +
    'Its own log would settle it.',
};
const LISTED_AT = 'The cluster expects it at {peerUrl}.';

export const membership: AreaText<'membership'> = {
  'learners-exceed-limit': {
    title: titles('{member} cannot start because its member list has too many learners.'),
    what: [
      'etcd 3.6 checks the number of learners against `--max-learners` when it starts.',
      'This is a known failure of upgrades: etcd 3.5.1 to 3.5.19 did not save promotions in ' +
        'the store that 3.6 reads, so voting members appear as learners again.',
      ...LATER_START,
    ],
    steps: {
      upgradeViaPatch:
        'If this is an upgrade and other members still run 3.5, save a snapshot and return this ' +
        'member to 3.5 with its data. Update all members to 3.5.26 or later, and only then to ' +
        '3.6.',
      matchLimit:
        'Only if the learners are intended, set the same `--max-learners` on every member.',
    },
  },
  'learner-not-promoted': {
    title: ['A learner has not been promoted to a voting member.'],
    what: [
      'The errors continue for {duration}.',
      'A learner must catch up with the leader before it can be promoted. Until then, it ' +
        'rejects most requests, and by default no other learner can join.',
    ],
    doubt:
      'These errors are normal for a short time after a member joins. A current member list ' +
      'would show whether the learner remains.',
    steps: {
      readLearnerLog:
        'Check that the learner is running at its listed peer URL, and add its log to the ' +
        'input.',
      promoteLater:
        'Promote the learner when it has caught up. k3s, RKE2 and Talos do this automatically. ' +
        'If it is left over from a failed join, remove only the learner and join again.',
    },
  },
  'member-unstarted': {
    ...UNSTARTED,
    what: [
      LISTED_AT,
      'Unless it is a learner, it counts toward the quorum, so the cluster tolerates fewer ' +
        'failures until you start or remove it.',
    ],
  },
  'member-unstarted-no-quorum': {
    ...UNSTARTED,
    what: [
      LISTED_AT,
      'It counts toward the quorum, which the cluster has lost. Without a quorum, it cannot be ' +
        'removed.',
    ],
  },
  'forced-new-cluster': {
    title: [
      '{member} started with `--force-new-cluster`, which removed {expelled}.',
      'A member started with `--force-new-cluster`, which removed the others.',
    ],
    what: [
      'At every start, this flag removes all other members and keeps only this member’s ' +
        'data, even if theirs is newer.',
    ],
    steps: {
      removeFlag:
        'First remove `--force-new-cluster` or `ETCD_FORCE_NEW_CLUSTER` from the settings of ' +
        '{flagged}. Otherwise, its next start undoes the repair.',
      keepAllData:
        'Stop the clients. Keep the data of {expelled}, although etcd says that it must be ' +
        'removed. Then follow `add-member` for each of them in turn. It counts the keys that ' +
        'each of the next two options would lose before it removes anything.',
      rebuildFromNewest: {
        text:
          'To go back to the data from before the forced start, rebuild the cluster from ' +
          'another member’s database (`rebuild-from-member`).',
        warning:
          'Any other database lacks the writes that {member} accepted since the forced start.',
      },
      keepForced: {
        text: 'To keep the data of {member}, add {expelled} again (`add-member`). Then restart the clients.',
        warning:
          'This loses the writes that the cluster acknowledged while {member} was down or ' +
          'behind.',
      },
    },
  },
  'force-flag-left': {
    title: [
      'The last start of {member} used `--force-new-cluster`.',
      'The last start of a member used `--force-new-cluster`.',
    ],
    what: [
      'At every start, this flag removes all other members and keeps only this member’s ' +
        'data, even if theirs is newer.',
    ],
    steps: {
      removeFlag:
        'Remove `--force-new-cluster` or `ETCD_FORCE_NEW_CLUSTER` from its settings. The log ' +
        'shows this change only after the next start.',
      keepOtherData:
        'Keep the old data of any removed members until your applications have confirmed ' +
        'their latest writes.',
    },
  },
  'peer-url-not-listed': {
    title: [
      'The peer URLs of {moved} differ from those in the member list.',
      'Peer URLs differ from those in the member list.',
    ],
    what: [
      'The member list has {listedUrls}, but the settings have {advertisedUrls}.',
      'Members dial the URLs that are stored in their data. Changing the flags does not ' +
        'update those.',
    ],
    doubt: 'Both URLs may lead to the same member. The other members’ logs would settle it.',
    steps: {
      restoreUrls:
        'If you can, give the members their listed addresses and flags again, and restart ' +
        'them. This needs no quorum and changes no data.',
      moveInTurn: 'Once the cluster has a quorum, move one member at a time (`update-peer-url`).',
      rebuildAtNewUrls:
        'If the old addresses are gone and there is no quorum, rebuild the cluster with the ' +
        'new URLs (`rebuild-from-member`).',
    },
  },
  'peer-url-changed': {
    title: titles('The address of {member} differs from the one in the member list.'),
    what: [
      'The member list has {listedUrl}, but the server now uses {newHost}.',
      'k3s and RKE2 do not finish starting until the two match.',
    ],
    doubt: 'The line is cut off, so the name may differ instead. The whole line would settle it.',
    steps: {
      restoreAddress:
        'Give the server its listed address again, put that address first in `node-ip`, and ' +
        'restart it. This changes no data.',
      moveServer: {
        text:
          'If the new address must stay and the other servers have a quorum, delete this node and ' +
          'join it again. If it is the only server, follow the distribution’s guide to ' +
          '`--cluster-reset`.',
        warning:
          'Rejoining discards this server’s data, and a reset removes all other members. First ' +
          'stop this server, and copy its `server/db` directory and token.',
      },
    },
  },
  'membership-not-listed': {
    title: titles('{member} is not in the member list under its name.'),
    what: [
      'The server expects to be listed as {name}.',
      'It may have been removed or renamed, use another server’s data, or have reached a ' +
        'different etcd on this machine.',
    ],
    steps: {
      undoChange:
        'Check whether an etcd from an earlier installation is still running, or the data ' +
        'directory was copied. Keep a copy of the data before you rejoin the server.',
    },
  },
  'membership-duplicate-name': {
    title: titles('{member} crashed because two members have the same name.'),
    what: [
      'The name is {name}.',
      'A replacement may have been added while the old member was still listed.',
      ...LATER_START,
    ],
    steps: {
      useOwnName:
        'Give each member its own `--name`, and use the same names in `--initial-cluster`.',
    },
  },
  'membership-not-applied': {
    title: titles('{member} crashed on a change that does not fit its member list.'),
    what: [
      'Its Raft log and its stored member list disagree. This can follow a restore, ' +
        '`--force-new-cluster`, an upgrade or the removal of the last voting member.',
      ...LATER_START,
    ],
  },
  'membership-wrong-receiver': {
    title: titles('{member} receives connections that are meant for a different member.'),
    what: [
      'A peer expects member {wanted} at this address.',
      'Members may have swapped addresses or data directories, or a peer URL may lead to a ' +
        'load balancer.',
    ],
    doubt: STREAM_DOUBT,
    steps: {
      restoreAddresses: 'Make each listed peer URL lead to that member alone.',
    },
  },
  'membership-unknown-sender': {
    title: titles('{member} rejects a peer that is not in its member list.'),
    what: [
      'The peer’s ID is {sender}.',
      'Either this member has missed a membership change, or the peer still has data from ' +
        'before a restore or reset.',
    ],
    doubt: STREAM_DOUBT,
  },
  'membership-change-rejected': {
    title: ['etcd rejected a membership change to protect its quorum.'],
    what: [
      'Enough started members must remain for a quorum. To add a member, all voting members ' +
        'must also have been connected for five seconds.',
    ],
    steps: {
      restoreFirst:
        'Start or reconnect the missing members, and try again. If one is permanently lost, ' +
        'remove it before you add its replacement. Keep `--strict-reconfig-check` on.',
    },
  },
};
