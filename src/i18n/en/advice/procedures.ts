/** The sentences of the procedures in `findings/procedures`. */

import type { ProcedureText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM, NO_BACKUP, NO_SAFE_REPAIR, SCRATCH_NEEDS } from '#i18n/en/advice/cautions.ts';
import { managedSteps } from '#i18n/en/advice/managed-procedures.ts';

/** A member that ran on a copy of another's data has renamed that member in the member list. */
const NAMES_ONCE =
  'Each name appears once. If this member’s appears twice, correct the other entry, ' +
  'and restart that member only once this one is a healthy voter.';

const OWN_FAILED =
  ' Otherwise, see `etcd-compare/own.log`. If a program was killed or ran out of memory ' +
  'or disk space, start the comparison over on a larger machine. If the log shows a ' +
  'panic or a damaged or missing file, the database cannot be opened: skip the steps up ' +
  'to and including “Compare the two key lists”.';

const KEY_SOURCE =
  ' Take it from an application’s log, or use `/registry/namespaces/NAME` for your ' +
  'newest Kubernetes namespace.';

const NOT_COMPARED = 'Users and roles are not compared, so check them after the repair.';

const UNPACKED = 'It prints `Unpacked`. Otherwise, see `etcd-compare/kept.log`';

const ONLY_IN_WAL =
  ' If its database cannot be opened and a `.wal` file is listed, try `--procedure replay-wal`, ' +
  'unless you already have.';

const NO_REPLAY =
  ' Otherwise, stop here. Use `--procedure replace-member` if other members have a quorum, or ' +
  'else `--procedure rebuild-from-member`, which can also use an older database.';

const IF_COMPACTED =
  ' If the revision has been compacted, omit `--rev`, and compare only members with the ' +
  'same `revision`.';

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
      when:
        'Choose this if you will not start the member at its listed URL, and the cluster has ' +
        'a quorum.',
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
        'Choose this if the member has never taken a Raft snapshot, or is the only member ' +
        'and its database is older than its snapshot.',
    },
    'rebuild-from-member': {
      title: 'Rebuild the cluster from a member’s database',
      when:
        'Choose this if the majority is lost or lacks your data, but one member has an ' +
        'undamaged database. It is usually newer than your last backup.',
    },
    'restore-backup': {
      title: 'Restore the cluster from a backup',
      when: 'Choose this only if no member has a newer, usable database.',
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
  flags: {
    k3s:
      'To set an etcd flag, list it as `NAME=VALUE` under `etcd-arg` in ' +
      '`/etc/rancher/k3s/config.yaml`. Then restart one server at a time.' +
      KEEP_QUORUM,
    rke2:
      'To set an etcd flag, list it as `NAME=VALUE` under `etcd-arg` in ' +
      '`/etc/rancher/rke2/config.yaml`. Then restart one server at a time.' +
      KEEP_QUORUM,
    talos:
      'To set an etcd flag, add it to `cluster.etcd.extraArgs` in the machine configuration. ' +
      'Then reboot one node at a time.' +
      KEEP_QUORUM,
  },
  tools: {
    kubeadm:
      'First install etcdctl, etcdutl and etcd on the node, from the release that it runs. ' +
      'kubeadm has them only in the etcd pod.',
    compose: 'First install etcdctl, etcdutl and etcd on the host, from the release that you run.',
    k3s: 'First install etcdctl on a server, from an etcd release. k3s does not include it.',
    rke2:
      'First install etcdctl on a server, from an etcd release. RKE2 has it only in the ' +
      'etcd pod.',
    talos:
      'Talos has no shell, so run all commands on a machine with talosctl. ' +
      '`<node-address>` is a control plane node. etcdctl and curl also need a client ' +
      'certificate signed by the cluster’s etcd CA. ' +
      '`<http-endpoint>` is the node’s client URL, with port 2383 from Talos 1.14.',
    openshift:
      'Run crictl as root on a control plane node. Connect with SSH, because `oc` does not ' +
      'work without a quorum.',
    controller: 'Run etcdctl where it can reach the members, such as in a running etcd pod.',
  },
  comparison: 'Comparison (only if you answered yes or not sure)',
  notes: {
    member: 'The commands are for {memberName}. Run them on its machine.',
    everyNode: 'Take the steps up to and including the copy on every control plane node.',
    everyMember:
      'Finish each step on every member, with that member’s own values, before you take ' +
      'the next.',
    allEndpoints: '`<all-endpoints>` lists the client URL of every member, separated by commas.',
    auth:
      'Add any missing TLS flags to each etcdctl command, and `--user=root` if ' +
      'authentication is on.',
    comeBack: ' After its last step, come back for the hash check in the three steps below.',
    placeholders: 'The steps show how to find the values in `<angle-brackets>`.',
  },
  steps: {
    findHealthy:
      'Choose a member that responds and has a leader, other than the one that you repair. ' +
      'Its address is `<healthy-endpoint>`.',
    findMember: 'Read the ID, name and peer URLs of the member that you repair.',
    findRevision: 'Read the current `revision`.',
    findSharedRevision: 'Read the current `revision`. If the members differ, take the lowest.',
    findOddHash: {
      text: 'Compare the members’ hashes.' + IF_COMPACTED,
      expect:
        'A majority agrees, and one of them is `<healthy-endpoint>`. Repair only a member that ' +
        'differs, even if it is the leader. An error is not a mismatch, so fix it and try again. ' +
        'If no majority agrees, even with the same `compact_revision`, stop here and ' +
        'use `--procedure rebuild-from-member`.',
    },
    chooseCluster: {
      text:
        'Choose the cluster that your applications write to now. If they use both or ' +
        'neither, choose the one that has the last key written before the failure. A later ' +
        'step counts the keys that each choice would lose. A cluster that started empty has ' +
        'none of your earlier keys.',
      expect:
        'The clusters differ in `cluster_id` or `leader`, or one does not respond. ' +
        'A member of yours is ' +
        '`<healthy-endpoint>`, and the member that must move is `<other-endpoint>`. If yours ' +
        'has no quorum, stop here and use `--procedure rebuild-from-member`.',
    },
    findLeader: {
      text: 'Note which member is the leader, and the addresses and IDs of the followers.',
      expect:
        'Every member responds. If one is down, repair it first, or the cluster may have no ' +
        'quorum while another is defragmented.',
    },
    findInManifest:
      'On the member’s node, read its settings. `<member-data-dir>` is the `hostPath` that ' +
      'is mounted at its `--data-dir`.',
    findUnit: 'Find the member’s unit. A machine may run more than one etcd.',
    findInUnit:
      'On the member’s machine, read its name, peer URLs and directories from the unit or ' +
      'the files that it names. `<member-data-dir>` is its `data-dir`.',
    findService: 'Find the member’s service, with its name and peer URLs.',
    findMounts:
      'Find the data directory on the host, below the `Source` of its mount. If no mount ' +
      'contains it, stop here: recreating the container would delete the data.',
    findInLog:
      'Read the member’s name, peer URLs and directories from the log of its last start. ' +
      '`<member-data-dir>` is its `data-dir`. For a container, use the matching host ' +
      'directories.',
    confirmFailed: {
      text:
        'Confirm that the member is missing, has errors, lags far behind or has another ' +
        'member’s ID. Otherwise, stop here. `--endpoints` must list every member.',
      expect:
        'A majority responds without it and has a leader. If no such majority can be started, ' +
        'use `--procedure rebuild-from-member`.',
      hint: ' Any member of that majority is `<healthy-endpoint>`.',
    },
    confirmDown: {
      text: 'Confirm that the member is still down.',
      expect: 'It is unhealthy. Otherwise, stop here.',
    },
    confirmKeys: {
      text: 'Read the last key that you know was created before the failure.' + KEY_SOURCE,
      expect:
        'The key is printed. Otherwise, stop here: these members may have empty or older data. ' +
        'Your controller’s documentation may describe a restore, but these steps offer ' +
        NO_SAFE_REPAIR,
    },
    confirmOutage: {
      text:
        'From each member’s client URL, read the last key that you know was created before the ' +
        'failure. Choose one that your applications do not delete or recreate.' +
        KEY_SOURCE +
        ' If a comparison sent you here, use a lost key that it listed.',
      expect:
        'Most members fail or print nothing. If a majority prints the key, stop here, unless ' +
        'it lacks other keys, the hashes differ or you want to roll it back.',
    },
    confirmDatabase: {
      text:
        'List the files that contain that key. If no member has any, search old data ' +
        'directories as well. Then take the first case that applies.',
      outcomes: [
        'A member lists `snap/db`: continue.',
        'A member lists a `.wal` file, and has no `.snap` file in `member/snap`: stop here and ' +
          'try `--procedure replay-wal` on it, unless you already have.',
        'An earlier key lists `snap/db`: continue with that key. This database is older, so you ' +
          'lose every write made after it was last saved, including your last key.',
        'None of your keys lists `snap/db`: stop here and use `--procedure restore-backup`.',
      ],
    },
    confirmNoLearner: {
      text: 'Check for other learners, because etcd allows only one by default.',
      expect:
        'IS LEARNER is false for every other member. Otherwise, stop here until you have ' +
        'promoted that learner with `etcdctl member promote`, or diagnosed and repaired it.',
    },
    confirmNotListed: {
      text: 'Look for the member in the list. An `unstarted` entry has no name, so check the URLs.',
      outcomes: [
        'It is not listed: continue.',
        'It is a learner: stop here and use `--procedure readd-learner`.',
        'It is an `unstarted` voter with the right URL: it has already been added again, and only ' +
          'its old data must be moved aside. Continue, but skip the steps that add and promote ' +
          'it. For `--initial-cluster`, list `name=peer-url` for every member, separated by commas.',
        'It is an `unstarted` voter with a mistyped URL: stop here, use ' +
          '`--procedure remove-unstarted-member`, and then start over.',
        'It is a `started` voter: stop here. If it is failing, use `--procedure replace-member`.',
      ],
    },
    confirmUnstarted: {
      text: 'Read the member’s ID.',
      expect: 'It is listed as `unstarted`. If it has started, stop here.',
    },
    confirmLearner: {
      text:
        'Read the member’s ID. `<peer-urls>` is the URL at which the others can reach it, ' +
        'which its `--initial-advertise-peer-urls` must match.',
      expect: 'IS LEARNER is true for the member. Otherwise, stop here.',
    },
    confirmVoter: {
      text: 'Read the member’s ID.',
      expect:
        'It is listed with the wrong URL. If IS LEARNER is true, stop here and use ' +
        '`--procedure readd-learner`: an updated learner is listed as a voter, but never votes.',
    },
    confirmWholeWal: {
      text: 'Confirm that the WAL has every write.',
      expect:
        'There is no `.snap` file, and the WAL starts with ' +
        '`0000000000000000-0000000000000000.wal`.' +
        NO_REPLAY,
    },
    confirmOnlyMember: 'Confirm that this is the cluster’s only member.' + NO_REPLAY,
    preferReplay:
      'If the cluster has only this member, stop here and try `--procedure replay-wal`, unless ' +
      'you already have. It may recover the writes that the database lacks.',
    copyForTrial: {
      text: 'Make a second copy, on which to try the repair.',
      warning:
        'This deletes any earlier `etcd-compare`. The new one holds all keys and values, so ' +
        'delete it after the repair.',
    },
    tryOlderSnapshots: {
      text:
        'Try the repair. This Bash command moves the copy’s `.snap` files aside, newest first, ' +
        'until `etcd` starts on it, with no network ports. Use the member’s release. Add neither ' +
        'TLS flags nor `--user`.',
      expect:
        'It prints each `<snap-file>` that it moved, and a `Count`. Without a `Count`, see the end ' +
        'of `etcd-compare/own.log`. If etcd was not found, ran out of memory or disk space, or ' +
        'needed more than the command’s 600 seconds, correct that and go back one step. Otherwise, ' +
        'the WAL cannot supply the writes: stop here and use ' +
        '`--procedure rebuild-from-member`, which gives them up.',
      warning: 'The copy needs as much memory as the member, and can take minutes to start.',
    },
    confirmRecovered: {
      text:
        'Look for two keys in the repaired copy. `<old-key>` is one of your oldest, unchanged ' +
        'since before any restore from a backup. `<last-key>` is the last that you know was ' +
        'created before the failure.' +
        KEY_SOURCE,
      outcomes: [
        'Both are listed: continue.',
        'Only the old key is listed: the WAL lacks the last writes. Continue, unless a backup ' +
          'has them.',
        'The old key is not listed: stop here and use `--procedure rebuild-from-member`.',
      ],
    },
    moveSnapshotsAside: {
      text: 'Move the same files aside on the member, by running this for each `<snap-file>`.',
      warning: 'Leave any older `.snap` files in place, because etcd may need them to start.',
    },
    confirmFull: {
      text: 'Confirm that the database is full.',
      expect:
        'A member reports NOSPACE, or its database is close to the quota or fills its disk. ' +
        'Otherwise, or if one reports CORRUPT, stop here.',
    },
    saveSnapshot: {
      text:
        'Save a snapshot as your way back. It needs disk space, and a few hundred MB of free ' +
        'memory on the member that sends it.',
      expect: 'It prints `Snapshot saved` and the file’s name. Otherwise, stop here.',
    },
    dropForceFlag: {
      text:
        'Remove any `--force-new-cluster` or `ETCD_FORCE_NEW_CLUSTER` from the settings of ' +
        'every member, including healthy ones. It expels all other members at each start.',
      expect:
        'No member will restart with it. If the member is running, that takes reloading its ' +
        'unit or recreating its container.',
      warning:
        'Editing a static pod or recreating a container restarts the member, and the cluster ' +
        'may have no quorum until it is back. Leave members without the flag alone.',
    },
    stopClients: 'Stop the applications that write to etcd.',
    restartClients:
      'Restart your applications, including all that cache keys, such as Kubernetes API ' +
      'servers.',
    saveOtherCluster:
      'Point all clients at the cluster that you keep. If the member that must move responded ' +
      'in step 1, save its data. Otherwise, skip this command, which would hang.',
    copyWal: 'Copy the separate WAL directory, if the member has one.',
    copyData:
      'Copy the data directory, if there is one. Keep the copy until your applications ' +
      'have confirmed their keys, because it may have some that no other member has.',
    stopPod:
      'Stop the static pod by moving its manifest away, even if it keeps crashing. ' +
      'Otherwise, the kubelet restarts it.',
    confirmPodStopped: {
      text: 'Wait at least 20 seconds for the kubelet to notice.',
      expect: 'No container is listed.',
    },
    startPod: 'Put the manifest back, so that the kubelet starts etcd.',
    stopUnit: 'Stop the service, even if it keeps crashing. Continue only if this succeeds.',
    startUnit: 'Start the service.',
    stopService: 'Stop the container, even if it keeps crashing.',
    startService: 'Start the container with its current settings.',
    stopByHand:
      'Stop etcd so that nothing restarts it, even if it keeps crashing. Stop its service ' +
      'or container. For a static pod, move its manifest out of ' +
      '`/etc/kubernetes/manifests`.',
    confirmStopped: {
      text: 'Wait for etcd to exit.',
      expect: 'The member is no longer listed.',
    },
    askHistory:
      'Was any other member restored from a backup, rolled back or started without its ' +
      'data, or was any member started with `--force-new-cluster`? If not, continue. If ' +
      'so, or if you are not sure, do the comparison below before you continue: the cluster ' +
      'may lack this member’s writes.',
    makeScratch: {
      text:
        'Create a directory for the comparison on the stopped member’s machine. If that has ' +
        'too little memory, or runs a working member that a shortage could kill, use another ' +
        'machine. Bring two things: the snapshot or database that you keep, and the copy of ' +
        'the data directory with its WAL. In the comparison’s commands, use the paths of those ' +
        'copies.',
      warning: SCRATCH_NEEDS,
    },
    unpackOwn: {
      text:
        'Unpack the member’s database there. If it has no `member` directory, it has nothing ' +
        'to lose: skip to “Act on the result”, and continue from there.',
      expect: 'It prints `Unpacked`.' + OWN_FAILED,
    },
    listOwn: {
      text:
        'List the member’s keys. This Bash command briefly runs `etcd` on the copy, with ' +
        'no network ports. Use the member’s release. Add neither TLS flags nor `--user`: ' +
        'the command asks for the root password if it needs it.',
      expect: 'It prints a `Count`.' + OWN_FAILED,
    },
    unpackDatabase: {
      text:
        'Unpack the chosen database too. If it is this member’s own, the comparison cannot show ' +
        'which writes it lacks.',
      expect: UNPACKED + ' and choose a different file.',
    },
    unpackSnapshot: {
      text: 'Unpack the chosen backup too.',
      expect: UNPACKED + ' and choose a different file.',
    },
    unpackSaved: {
      text: 'Unpack the snapshot that you saved, which is `<saved-snapshot>`.',
      expect: UNPACKED + ' and save a new snapshot.',
    },
    listChosen: {
      text: 'List that file’s keys in the same way.',
      expect:
        'It prints a `Count`. Otherwise, check `etcd-compare/kept.log`, memory and disk space.',
    },
    compareKeys: {
      text: 'Compare the two key lists. `etcd-compare/result.txt` gets the full output.',
      expect:
        '`missing` marks keys that only the member has, `differs` keys with different values, ' +
        'and `extra` keys that the member deleted or never had. `Only in the member` counts the ' +
        '`missing` and `differs` lines. `Only in the kept data` counts the keys that you would ' +
        'lose by giving up that data with its later writes. After a compaction, the member’s ' +
        'leased and rewritten keys are neither listed nor counted, even if they were lost. The ' +
        'last line is the result. No output means that a list is missing.',
    },
    findLastInSaved: {
      text:
        'Look for `<last-key>`, because the lists omit writes that are only in the member’s ' +
        'WAL. It is the last key that you know was created before the failure, and not deleted ' +
        'or recreated.' +
        KEY_SOURCE +
        ' If you know none, skip this step and rely on the result.',
      expect:
        'The snapshot is listed. If only other files are, the cluster lacks a write that the ' +
        'member has.' +
        ONLY_IN_WAL,
    },
    findLastInSnapshot: {
      text: 'Look for your last key. The lists omit writes that are only in the member’s WAL.',
      expect:
        'The backup is listed. If only other files are, it lacks a write that the member has.' +
        ONLY_IN_WAL,
    },
    acceptCluster: {
      text: 'Act on the result. To continue, go to step {nextStep} of “{procedure}”.',
      outcomes: [
        '`identical` or `later changes`: continue. Newer values and expired leases are ' +
          'normal.',
        '`missing keys`: the listed keys were deleted or lost. After a restore, a ' +
          'rollback, an empty start or a forced start, assume that they were lost, as with ' +
          '`diverged`. Otherwise, continue.',
        '`diverged`: both sides may hold acknowledged writes, so compare the two counts. By ' +
          'default, continue, and keep the member’s copy. Also save `result.txt` and `own.txt`, ' +
          'whose values are escaped, to recreate the keys that you need. Check a `differs` ' +
          'key before you overwrite it.',
        'If keys were lost, you can go back to the member’s data instead. That drops the ' +
          'keys counted as `Only in the kept data`, and every write since the snapshot. If ' +
          'that costs nothing, or you accept the cost, stop here and use ' +
          '`--procedure rebuild-from-member`.',
        'The database cannot be opened: continue, because nothing can be rebuilt from it.',
      ],
      expect: NOT_COMPARED,
      warning:
        'If you continue, the keys counted as `Only in the member`, and any writes that ' +
        'are only in its WAL, remain only in its copy.',
    },
    acceptChosen: {
      text: 'Act on the results of all members.',
      outcomes: [
        'If some members were still accepting writes, continuing drops the keys in their ' +
          '`Only in the member` count. Unless it is 0, or you choose to give them up, stop ' +
          'here. Start those members and your applications again, and use ' +
          '`--procedure replace-member` for the others. This does not apply if different ' +
          'hashes sent you here, because a replaced member could differ again.',
        'If the chosen file lacks keys that were written before the failure, and another ' +
          'database has them, take that database to the ' +
          'step of `--procedure rebuild-from-member` that chooses one.',
        'Otherwise, continue. A database that cannot be opened offers no alternative.',
      ],
      expect: NOT_COMPARED,
      warning:
        'Both sides may hold acknowledged writes. Continuing drops the keys counted as ' +
        '`Only in the member`. Using that member’s database drops those counted as ' +
        '`Only in the kept data`. Writes that are only in a WAL are not counted. Keep all copies.',
    },
    startByHand: 'Start etcd again. For a static pod, put its manifest back.',
    removeMember: {
      text: 'Remove the member, if it is still listed.',
      expect:
        'etcd reports the removal. After an election or "unhealthy cluster", try again in a ' +
        'few seconds. If it keeps failing, stop here.',
      warning:
        'A removed member can never rejoin with its old data. Never remove the ID of a ' +
        'healthy member.',
    },
    removeIfListed: {
      text:
        'If the cluster that you keep lists the peer URL of the member that must move, ' +
        'remove that entry. Use the ID in that list. If this keeps failing, stop here.',
      warning:
        'Keys that exist only in the other cluster do not reach the one that you keep. They ' +
        'remain in the member’s copy.',
    },
    addLearner: {
      text: 'Add the member as a learner, so that a failed start cannot cost the quorum.',
      expect:
        'It prints `<new-member-id>` and the member’s settings. If "unhealthy cluster" or "too ' +
        'many learner members" persists, first repair or promote the other member that is down ' +
        'or a learner.',
    },
    addVoter: {
      text: 'Add the member.',
      expect:
        'It prints the member’s settings. If "unhealthy cluster" persists, another member is ' +
        'down: repair that one, and then repeat this step.',
      warning: 'The new member counts toward the quorum at once, so continue promptly.',
    },
    configurePod: {
      text:
        'In `/etc/kubernetes/etcd.yaml`, set `--initial-cluster` to the printed value, with ' +
        '`--initial-cluster-state=existing`.',
      expect: NAMES_ONCE,
      warning: 'With its old settings, the member could start an empty cluster.',
    },
    configure: {
      text:
        'In the member’s settings, set `--initial-cluster` to the printed value, with ' +
        '`--initial-cluster-state=existing` and no discovery flags.',
      expect: NAMES_ONCE,
      warning: 'With its old settings, the member could start an empty cluster.',
    },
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
    promote: {
      text:
        'Promote the learner to a voting member. If authentication is on, use the leader’s ' +
        'endpoint.',
      expect:
        'etcd reports the promotion. This fails until the learner has caught up, so repeat it.',
    },
    updatePeerUrl: {
      text: 'Record the URL at which the other members can reach it.',
      warning:
        'A wrong ID or URL cuts off a working member, which can cost the cluster its quorum.',
    },
    useNewPeerUrl:
      'Make `--listen-peer-urls`, `--initial-advertise-peer-urls` and the member’s entry ' +
      'in its `--initial-cluster` match the URL, and restart it with its data.',
    proveVoter: {
      text: 'Transfer leadership to the member, which proves that it votes.',
      expect:
        'etcd reports the transfer. If this keeps failing, stop the member and use ' +
        '`--procedure replace-member`.',
    },
    chooseDatabase: {
      text:
        'Choose one database, by checking `member/snap/db` in each copy or old data ' +
        'directory as `<database-copy>`. If you had to use an earlier key, check your latest ' +
        'backup too.',
      expect:
        'A file without your key prints 0. ' +
        'An undamaged one with it prints a table. Unless a comparison has already ' +
        'decided, choose the highest revision among those. If that is the backup, or if no ' +
        'file prints a table even for an earlier key, use `--procedure restore-backup`.',
      warning:
        'Check your keys afterward. After a crash, a file can match a key that it never ' +
        'finished saving. A member that ran alongside an empty or older majority may have a ' +
        'mix of both histories.',
    },
    chooseSnapshot: {
      text:
        'Choose your latest good backup as `<snapshot-file>`. To undo an upgrade, it must be ' +
        'from before the upgrade.',
      expect: 'It prints a table with the backup’s revision.' + NO_BACKUP,
    },
    shareChosen: 'Copy the chosen file to every member’s machine.',
    restoreDatabase: {
      text:
        'Restore the file. `<initial-cluster>` lists `name=peer-url` for each member that you ' +
        'restore, separated by commas. Use one new token for all of them.',
      expect: 'It creates `restored/member`. If it rejects a flag, use a newer patch release.',
      warning: 'Writes that are not in this file are lost. They remain only in the copies.',
    },
    restoreSnapshot: {
      text:
        'Restore the snapshot. `<initial-cluster>` lists `name=peer-url` for each member that ' +
        'you restore, separated by commas. Use one new token for all of them.',
      expect: 'It creates `restored/member`. If it rejects a flag, use a newer patch release.',
      warning: 'Every write made after the snapshot is lost.',
    },
    useRestored: {
      text: 'Put the restored data in place.',
      expect:
        'It prints nothing. Otherwise, stop here: without data, etcd would start an empty ' +
        'cluster.',
    },
    checkRoom: {
      text: 'Compare each DB SIZE with the quota, which is 2 GiB by default.',
      expect:
        'Each is below 80% of the quota. Otherwise, current keys fill the database, and the ' +
        'alarm will return. First raise etcd’s `quota-backend-bytes` and restart one member at ' +
        'a time, or delete keys and start over.' +
        KEEP_QUORUM,
    },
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
    listAlarms: {
      text: 'List the alarms.',
      expect: 'None is CORRUPT. Otherwise, stop here and diagnose it first.',
    },
    disarm: {
      text: 'Clear the alarms.',
      warning:
        'This clears every alarm. While the hashes of the members differ, clients would read ' +
        'wrong data and write it back.',
    },
    compareHashes: {
      text: 'Check that all members have the same data.' + IF_COMPACTED,
      expect: 'Every member is listed with the same hash.',
    },
    writeTestKey: {
      text:
        'Start the hash check once the member has rejoined. Write a test key, so that even an ' +
        'idle cluster has a new revision to compare.',
      expect: 'The lowest `revision` of the running members is `<revision>`.',
      warning: 'This writes and deletes the key `etcd-repair-test`.',
    },
    checkSameData: {
      text:
        'Compare the hashes, because a restore or a forced start can leave members that differ.' +
        IF_COMPACTED,
      outcomes: [
        'Every running member has the same `hash`: the check has passed. Skip the compaction below.',
        'An error, or a different `compact_revision`: the data is unverified, and a member may ' +
          'lack keys. Repeat the previous step and this one. If `compact_revision` still differs, ' +
          'take the next step. If an error persists, leave the cluster running, and keep all ' +
          'copies until this check passes.',
        'Members with the same `compact_revision` have different hashes: stop here. Use ' +
          '`--procedure rebuild-from-member`, with the database of a member that you kept.',
      ],
    },
    repeatCompaction: {
      text:
        'Only if `compact_revision` keeps differing, compact again, with the highest one as ' +
        '`<compact-revision>`. Then repeat the previous two steps.',
      expect:
        'The error "has been compacted" is normal here. Afterward, all members have the same ' +
        '`compact_revision`. If a member’s `revision` stays below `<compact-revision>` although ' +
        'it has the same `raftAppliedIndex` as the others, it lacks writes. Treat that as ' +
        'different hashes, and use `--procedure rebuild-from-member`.',
      warning:
        'Members that missed this compaction discard the history before that revision, and ' +
        'watchers that still need it must start over. Current values are kept.',
    },
    checkRestored: {
      text: 'Check that the members form one cluster.',
      expect:
        'All have the same `cluster_id` and leader, and a `revision` at least as high as in ' +
        'the data that you kept. Any of them is `<healthy-endpoint>`.',
    },
    checkTolerance: {
      text: 'Check the members.',
      expect:
        'Each is started and healthy, has the right peer URL and is not a learner. Only then ' +
        'does a cluster of three or more survive the loss of one.',
    },
    ...managedSteps,
  },
};
