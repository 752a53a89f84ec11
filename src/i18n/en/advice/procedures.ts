/** The sentences of the procedures in `findings/procedures`. */

import type { ProcedureText } from '#analysis/findings/advice.ts';
import { managedSteps } from '#i18n/en/advice/managed-procedures.ts';

/** A member that ran on a copy of another's data has renamed that member in the member list. */
const NAME_TWICE =
  ' If the printed value has this member’s name twice, correct the other entry’s name, and ' +
  'restart that other member.';

export const procedures: ProcedureText = {
  headings: {
    'replace-member': {
      title: 'Replace the member',
      when:
        'Choose this if the member cannot run with its data, and the other members have a ' +
        'quorum.',
    },
    'replace-inconsistent-member': {
      title: 'Replace the member whose data differs',
      when: 'Choose this if a majority of the members has the same hash.',
    },
    'add-member': {
      title: 'Add the member to the cluster',
      when: 'Choose this if the member is not on the member list, and the cluster has a quorum.',
    },
    'move-member': {
      title: 'Move a member to the cluster that you keep',
      when:
        'Choose this if the members already run as different clusters, and the one whose ' +
        'data you keep has a quorum. Move one member at a time.',
    },
    'readd-learner': {
      title: 'Remove the learner and add it again',
      when: 'Choose this if a learner is listed with the wrong peer URL, or cannot join.',
    },
    'remove-unstarted-member': {
      title: 'Remove the member that never started',
      when: 'Choose this if you will not start the member, and the cluster has a quorum.',
    },
    'update-peer-url': {
      title: 'Change a member’s peer URL',
      when:
        'Choose this only if a voting member is listed with an outdated URL, and the other ' +
        'members have a quorum. Changing `--initial-cluster` has no effect once a member has ' +
        'data.',
    },
    'replay-wal': {
      title: 'Recreate the database from the WAL',
      when:
        'Choose this if the member has never taken a Raft snapshot, so that its WAL has ' +
        'every write.',
    },
    'rebuild-from-member': {
      title: 'Rebuild the cluster from a member’s database',
      when:
        'Choose this if the members with your data cannot regain a quorum, but one has an ' +
        'undamaged database. It is usually newer than your last backup.',
    },
    'restore-backup': {
      title: 'Restore the cluster from a backup',
      when: 'Choose this only if no member has a database that you can use.',
    },
    'reclaim-space': {
      title: 'Free space in the database',
      when:
        'Choose this if the members are running, and old revisions or deleted keys fill the ' +
        'database.',
    },
    'use-controller': {
      title: 'Repair the cluster through its controller',
      when: 'Choose this if the member does not recover automatically.',
    },
  },
  platforms: {
    kubeadm: 'These steps are for a kubeadm static pod. Run them as root.',
    systemd: 'These steps are for a systemd service. Run them as root.',
    compose: 'These steps are for Docker Compose. Run them as root, in the project’s directory.',
    unknown:
      'The input does not show what runs etcd. These steps do not apply to k3s, RKE2, ' +
      'Talos, OpenShift, Helm charts or operators, which have their own.',
    k3s: 'These steps are for k3s with its default data directory. Run them as root.',
    rke2:
      'These steps are for RKE2 with its default data directory. Run them as root. If ' +
      'Rancher manages the cluster, use Rancher instead.',
    talos: 'These steps are for Talos.',
    openshift: 'An OpenShift operator manages this etcd, so the usual steps do not apply.',
    controller:
      'A StatefulSet, an operator or a Kubernetes distribution manages this etcd, so we ' +
      'cannot give you the exact steps.',
  },
  tools: {
    kubeadm:
      'First install etcdctl and etcdutl on the node, from the etcd release that it runs. ' +
      'kubeadm has them only in the etcd pod.',
    compose: 'First install etcdctl and etcdutl on the host, from the etcd release that you run.',
    k3s: 'First install etcdctl on a server, from an etcd release. k3s does not include it.',
    rke2:
      'First install etcdctl on a server, from an etcd release. RKE2 has it only in the ' +
      'etcd pod.',
    talos:
      'Talos has no shell, so run all commands on a machine with talosctl. ' +
      '`<node-address>` is a control plane node. Any etcdctl command also needs a client ' +
      'certificate signed by the cluster’s etcd CA.',
    openshift:
      'etcdctl runs in a pod that sets its own endpoints. Choose a running `<etcd-pod>` ' +
      'from `oc get pods -n openshift-etcd`.',
    controller: 'Run etcdctl where it can reach the members, such as in a running etcd pod.',
  },
  notes: {
    member: 'The commands are for {memberName}. Run them on its machine.',
    everyNode: 'Take the steps before the linked page on every control plane node.',
    everyMember:
      'Finish each step on every member, with that member’s own values, before you take ' +
      'the next.',
    allEndpoints: '`<all-endpoints>` lists the client URL of every member, separated by commas.',
    auth:
      'Add any missing TLS flags to each etcdctl command, and `--user=root` if ' +
      'authentication is on.',
    placeholders: 'The steps show how to find the values in `<angle-brackets>`.',
  },
  steps: {
    findHealthy:
      'Choose a member that responds and has a leader, other than the one that you repair. ' +
      'Its address is `<healthy-endpoint>`.',
    findMember: 'Read the ID, name and peer URLs of the member that you repair.',
    findRevision: 'Read the current `revision`.',
    findSharedRevision: 'Read the current `revision`. If the members differ, take the lowest.',
    findOddHash:
      'Compare the hashes. Repair only a member that differs from the majority, even if it ' +
      'is the leader. The address of a member in the majority is `<healthy-endpoint>`. If ' +
      'no majority agrees, stop here.',
    chooseCluster:
      'Compare the `cluster_id` and `revision` of all members, and decide whose data to ' +
      'keep. The larger cluster may be the empty one. Use a member of the cluster that you ' +
      'keep as `<healthy-endpoint>`, and the member that must move as `<other-endpoint>`.',
    findLeader: 'Note which member is the leader, and the addresses and IDs of the followers.',
    findInManifest:
      'On the member’s node, read its settings. `<member-data-dir>` is the `hostPath` that ' +
      'is mounted at its `--data-dir`.',
    findUnit: 'Find the member’s unit. A machine may run more than one etcd.',
    findInUnit:
      'On the member’s machine, read its name, peer URLs and directories from the unit or ' +
      'the files that it names.',
    findService: 'Find the member’s service, with its name and peer URLs.',
    findMounts:
      'Find the data directory on the host, below the `Source` of its mount. If no mount ' +
      'contains it, stop here: recreating the container would delete the data.',
    findInLog:
      'Read the member’s name, peer URLs and directories from the log of its last start. ' +
      'For a container, use the matching directories on the host.',
    confirmFailed:
      'Add any member that this command lacks. Confirm that the failed one is missing, has ' +
      'errors, lags far behind or has another member’s ID. Otherwise, stop here. A majority ' +
      'must respond without it and have a leader: one of them is `<healthy-endpoint>`. If no ' +
      'such majority can be started, use the first alternative.',
    confirmDown: 'Confirm that the member is still down. If it is healthy, stop here.',
    confirmKeys:
      'Read a key from before the failure that your applications do not recreate. If it is ' +
      'missing, these members may have started empty: stop here, and rebuild the cluster ' +
      'from the member that has it.',
    confirmOutage:
      'Stop the clients. From each member’s client URL, read a key from before the failure ' +
      'that your applications do not recreate. If a majority returns it, the cluster ' +
      'works: stop here, unless you want to roll it back.',
    confirmDatabase:
      'List the files that contain that key. If no member lists its `snap/db`, stop here. A ' +
      'member that lists a `.wal` file may be able to recreate its database from the WAL. ' +
      'Otherwise, restore a backup.',
    confirmNotListed:
      'Confirm that the member is not listed, even as `unstarted` with a mistyped URL. If it ' +
      'is listed as a learner, stop here, and remove it and add it again instead. If it is ' +
      'listed as a voter, stop here, and diagnose this list together with the logs.',
    confirmUnstarted:
      'Confirm that the member is listed as `unstarted`, and read its ID. If it has ' +
      'started, stop here.',
    confirmLearner:
      'Confirm that IS LEARNER is true for the member, and read its ID. Otherwise, stop ' +
      'here. `<peer-urls>` is the URL at which the others can reach it, which its ' +
      '`--initial-advertise-peer-urls` must match.',
    confirmVoter:
      'Confirm that the member’s URL is wrong here, and read its ID. If IS LEARNER is ' +
      'true, stop here, and remove the member and add it again instead: an updated learner ' +
      'is listed as a voter, but never votes.',
    confirmWholeWal:
      'Confirm that there is no `.snap` file, and that the WAL starts with ' +
      '`0000000000000000-0000000000000000.wal`. Otherwise, stop here and choose another ' +
      'procedure.',
    confirmFull:
      'Confirm that a member reports NOSPACE, or that its database is close to the quota ' +
      'or fills its disk. Otherwise, or if one reports CORRUPT, stop here.',
    saveSnapshot: 'Save a snapshot, on a disk with enough room. Continue only if this succeeds.',
    saveOtherCluster:
      'Save the data of the member that must move, if it responds, and point its clients ' +
      'at the cluster that you keep.',
    copyWal: 'Copy the separate WAL directory, if the member has one.',
    copyData:
      'Copy the data directory, if there is one. Keep the copy until your applications ' +
      'have confirmed their keys, because it may have some that no other member has.',
    stopPod:
      'Stop the static pod by moving its manifest away, even if it keeps crashing. ' +
      'Otherwise, the kubelet restarts it.',
    confirmPodStopped:
      'Wait at least 20 seconds for the kubelet to notice, and until this lists no ' + 'container.',
    startPod: 'Put the manifest back, so that the kubelet starts etcd.',
    stopUnit: 'Stop the service, even if it keeps crashing. Continue only if this succeeds.',
    startUnit: 'Start the service.',
    stopService: 'Stop the container, even if it keeps crashing.',
    startService: 'Start the container with its current settings.',
    stopByHand:
      'Stop etcd so that nothing restarts it, even if it keeps crashing. Stop its service ' +
      'or container. For a static pod, move its manifest out of ' +
      '`/etc/kubernetes/manifests`.',
    confirmStopped: 'Wait until this no longer lists the member.',
    startByHand: 'Start etcd again. For a static pod, put its manifest back.',
    removeMember: {
      text:
        'Remove the member, if it is still listed. After an election or "unhealthy cluster", ' +
        'try again in a few seconds. If it keeps failing, stop here.',
      warning:
        'A removed member can never rejoin with its old data. Never remove the ID of a ' +
        'healthy member.',
    },
    removeIfListed: {
      text:
        'If the cluster that you keep lists the peer URL of the member that must move, ' +
        'remove that entry. Use the ID in that list. If this keeps failing, stop here.',
      warning:
        'Keys that exist only in the other cluster do not reach the one that you keep. Copy ' +
        'the ones that you need first.',
    },
    addLearner:
      'Add the member as a learner, and note the ID and settings that this prints. If ' +
      '"unhealthy cluster" or "too many learner members" persists, first repair the member ' +
      'that is down, and then repeat this step. For etcd 3.3, leave out the flag and the ' +
      'promotion.',
    addVoter:
      'Add the member, and note the settings that this prints. If "unhealthy cluster" ' +
      'persists, another member is down: repair that one first, and then repeat this step. ' +
      'The new member counts toward the quorum at once, so continue promptly.',
    configurePod:
      'In `/etc/kubernetes/etcd.yaml`, set `--initial-cluster` to the printed value, set ' +
      '`--initial-cluster-state=existing`, and remove any `--force-new-cluster`. With its ' +
      'old settings, the member could start an empty cluster.' +
      NAME_TWICE,
    configure:
      'In the member’s settings, set `--initial-cluster` to the printed value, set ' +
      '`--initial-cluster-state=existing`, and remove any `--force-new-cluster` or ' +
      'discovery flags. With its old settings, the member could start an empty cluster.' +
      NAME_TWICE,
    moveDataAside: {
      text: 'Move the old data aside, if there is any. A separate `--wal-dir` must be moved too.',
      warning: 'Any keys that no other member has remain only in the old files.',
    },
    moveWalAside: {
      text: 'Move the separate WAL directory aside, if the member has one.',
      warning: 'The member loses its Raft log.',
    },
    moveDatabaseAside: {
      text: 'Move only the database aside. At its next start, etcd applies the whole WAL again.',
      warning:
        'If the WAL is damaged too, etcd does not start. Put the file back before you try ' +
        'another procedure.',
    },
    promote:
      'Promote the learner to a voting member. This fails until it has caught up, so ' +
      'repeat it. If authentication is on, use the leader’s endpoint.',
    updatePeerUrl: {
      text: 'Record the URL at which the other members can reach it.',
      warning:
        'A wrong ID or URL cuts off a working member, which can cost the cluster its quorum.',
    },
    useNewPeerUrl:
      'Make `--listen-peer-urls`, `--initial-advertise-peer-urls` and the member’s entry ' +
      'in its `--initial-cluster` match the URL, and restart it with its data.',
    proveVoter:
      'Transfer leadership to the member, which proves that it votes. If this keeps ' +
      'failing, replace the member.',
    chooseDatabase:
      'Check `member/snap/db` in each copy. A count of 0 means that it lacks your old key: ' +
      'never choose it, whatever its revision. Among the other undamaged files, choose the ' +
      'highest revision. Put that one file on every member, as `<database-copy>`.',
    chooseSnapshot:
      'Check your backups, and choose the latest good one. To undo an upgrade, it must be ' +
      'from before the upgrade. Put that one file on every member, as `<snapshot-file>`.',
    restoreDatabase: {
      text:
        'Restore the file. `<initial-cluster>` lists `name=peer-url` for each member that ' +
        'you restore, separated by commas. Use one new token for all of them. If the command ' +
        'rejects a flag, use a newer patch release.',
      warning:
        'Writes that are not in this file are lost: those that its member had not yet ' +
        'received or saved, and those made to a different cluster. ' +
        'They remain only in the copies.',
    },
    restoreSnapshot: {
      text:
        'Restore the snapshot. `<initial-cluster>` lists `name=peer-url` for each member ' +
        'that you restore, separated by commas. Use one new token for all of them. If the ' +
        'command rejects a flag, use a newer patch release.',
      warning: 'Every write made after the snapshot is lost.',
    },
    useRestored:
      'Put the restored data in place, and remove any `--force-new-cluster` from the settings. ' +
      'Continue only if this succeeds, because etcd would start an empty cluster without data.',
    useRestoredWal: 'If the member has a separate WAL directory, move the restored WAL there.',
    compact: {
      text: 'Compact the history up to that revision. If it is already compacted, continue.',
      warning:
        'Older versions of all keys are discarded, and watchers that still need them must ' +
        'start over. Current values are kept.',
    },
    defragmentFollowers:
      'Defragment each follower in turn. It serves no requests meanwhile, and needs disk ' +
      'space for a second copy of its data.',
    moveLeader:
      'Transfer leadership to a follower. A leader cannot renew leases while it is ' +
      'defragmented, so they could expire.',
    defragmentFormerLeader: 'Defragment the remaining member.',
    listAlarms: 'List the alarms. If one is CORRUPT, stop here and diagnose it first.',
    disarm: {
      text: 'Clear the alarms.',
      warning:
        'This clears every alarm. While the hashes of the members differ, clients would read ' +
        'wrong data and write it back.',
    },
    compareHashes:
      'Check that every member is listed with the same hash, which shows that all have the ' +
      'same data.',
    checkRestored:
      'Check that all members have the same `cluster_id` and leader, and a `revision` at ' +
      'least as high as in the data that you kept. Any of them is `<healthy-endpoint>`. ' +
      'Restart clients that cache keys, such as the Kubernetes API servers.',
    checkTolerance:
      'Check that each of your members is started and healthy, has the right peer URL and ' +
      'is not a learner. Only then does a cluster of three or more survive the loss of one.',
    ...managedSteps,
  },
};
