/** The sentences of the steps in `findings/procedures/managed-steps.ts`. */

import {
  KEEP_QUORUM,
  NO_BACKUP,
  SCRATCH_NEEDS,
  SNAPSHOT_MEMORY,
} from '#i18n/en/advice/cautions.ts';

export const managedSteps = {
  confirmWorkloads: {
    text: 'List the namespaces.',
    expect:
      'Yours are listed with their original ages. Otherwise, the other members may have ' +
      'started empty: stop here, and use `--procedure rebuild-from-member`, unless you have ' +
      'chosen to keep their data. Old namespaces do not prove that the latest writes survived.',
  },
  confirmWorkloadsLost: {
    text: 'On each control plane node, list the namespaces.',
    expect:
      'The command fails, or yours are missing. If most nodes list them, the cluster works: ' +
      'stop here, unless you have chosen to replace its data.',
  },
  gatherCopies: {
    text:
      'Bring each copy to one machine outside the control plane, where a memory shortage ' +
      'cannot kill a member. It needs Bash, and etcd, etcdctl and etcdutl from your etcd ' +
      'release. Run the comparison there, once per copy.',
    expect: 'In each copy, the directory that contains `member` is `<member-data-dir>`.',
  },
  takeSavedSnapshot: {
    text: 'Bring the snapshot that you just saved there too. It has the data that you keep.',
    expect: 'The uncompressed file is `<snapshot-file>`.',
  },
  makeScratchThere: {
    text: 'Create a directory for the comparison there.',
    warning: SCRATCH_NEEDS,
  },
  chooseNode: {
    text:
      'Choose the node whose data you keep. Prefer one that served last, and was not restored, ' +
      'reset or rolled back.',
    expect:
      '`member/snap/db` in its copy is `<database-copy>`. If no node has an undamaged database, ' +
      'use `--procedure restore-backup`.',
  },
  chooseBackup: {
    text: 'Choose your latest good snapshot, and one node on which to restore it.',
    expect: 'The uncompressed file is `<snapshot-file>`.' + NO_BACKUP,
  },
  saveOnRancher: {
    text: 'On a healthy server, save a snapshot.' + SNAPSHOT_MEMORY,
    expect: 'The snapshot is reported as saved. Otherwise, stop here.',
  },
  stopOnK3s: {
    text: 'Stop the server that you repair, including its etcd.',
    expect: 'The command prints nothing.',
  },
  stopOnRke2: {
    text: 'Stop the service on the server that you repair.',
    expect: 'The command prints nothing.',
    warning:
      'The etcd pod may keep running, and a copy made while it writes may be unusable. ' +
      '`rke2-killall.sh` stops it, but also kills every other pod on the node, which can ' +
      'lose their data.',
  },
  copyOnRancher: {
    text: 'Copy its data and token. Keep the copy until you have confirmed your workloads.',
    expect: 'The command prints nothing.',
  },
  deleteNode: {
    text: 'On a healthy server, delete the stopped server’s node, which removes its etcd member.',
    expect: 'The node is reported as deleted.',
    warning: 'A removed member can never rejoin with its old data. Replace one server at a time.',
  },
  resetOnRancher: {
    text:
      'Follow this page to uninstall the stopped server, unless you replace it with a new ' +
      'machine.',
    expect: 'The machine that will join has no etcd data.',
    warning:
      'Uninstalling kills the node’s pods, and deletes its configuration, snapshots and ' +
      'local volumes. Your copy includes neither the volumes nor `/etc/rancher`, so save ' +
      'those first.',
  },
  joinOnRancher: {
    text: 'Follow this page to join the machine as an additional server.',
    expect: 'Its node becomes Ready.',
    warning:
      'Without `server` in its settings, it starts an empty cluster. This also applies to ' +
      'the former first server.',
  },
  unsetServer: {
    text: 'On the chosen server only, remove `server` from the settings.',
    expect:
      'Neither its configuration nor its environment sets it. Otherwise, the reset is ' +
      'refused.',
  },
  setServer: {
    text:
      'On every other server, set `server` and `token` to the URL and token of the chosen ' +
      'one.',
    expect: 'Each has both settings, and no `cluster-init`.',
    warning:
      'The first server usually has no `server`, and would start an empty cluster once its ' +
      'database is gone.',
  },
  rebuildOnRancher: {
    text:
      'Follow this page to reset the cluster on the chosen server, without restoring a ' +
      'snapshot.',
    expect: 'The Kubernetes API responds again.',
    warning: 'Every write that the chosen server lacks is lost.',
  },
  restoreOnRancher: {
    text: 'Follow this page to restore the snapshot on the chosen server.',
    expect: 'The Kubernetes API responds again.',
    warning: 'Every write made after the snapshot is lost.',
  },
  confirmOnTalos: {
    text: 'Read the status of all control plane nodes. Separate their addresses with commas.',
    expect:
      'This member is missing or has errors, and a majority responds without it and has a ' +
      'leader. Otherwise, stop here. If no such majority can be started, use ' +
      '`--procedure rebuild-from-member`.',
  },
  confirmFullOnTalos: {
    text: 'Read the status of all control plane nodes. Separate their addresses with commas.',
    expect:
      'A database is close to its quota, or reports NOSPACE. Otherwise, stop here. Any node ' +
      'that responds is `<healthy-node>`.',
  },
  findOnTalos: {
    text: 'List the members from a node of the majority.',
    expect:
      'The row of the member that you repair shows its ID. The address in its peer URL is ' +
      '`<node-to-repair>`.',
  },
  saveOnTalos: {
    text: 'Save a snapshot.' + SNAPSHOT_MEMORY,
    expect: 'The snapshot is reported as saved. Otherwise, stop here.',
  },
  copyOnTalos: {
    text:
      'Copy the etcd data of the node that you repair. Keep the copy until you have ' +
      'confirmed your workloads.',
    expect: 'The copy contains `member/snap/db`, unless the node has lost its data.',
  },
  removeOnTalos: {
    text: 'Remove the member, if it is listed.',
    expect: 'The command prints nothing.',
    warning:
      'A removed member can never rejoin with its old data. Never remove the ID of a healthy ' +
      'member.',
  },
  resetOnTalos: {
    text:
      'On this page, in the version for your release, find “Prepare control plane nodes”. ' +
      'Run only its `talosctl reset` command, and only for `<node-to-repair>`. The other ' +
      'steps are for restoring a whole cluster.',
    expect:
      'The node joins after a reboot. Do not bootstrap it, because that creates an empty ' +
      'cluster.',
    warning:
      'Keep all of its flags, or the reset erases the disk. Never wipe `STATE`, which ' +
      'holds the machine’s configuration. Wiping `EPHEMERAL` deletes local volumes. If a ' +
      'node has an `ETCD` partition (Talos 1.14 or later), etcd’s data is there instead.',
  },
  rebuildOnTalos: {
    text:
      'Follow this page, in the version for your release, with `member/snap/db` from the ' +
      'chosen node’s copy.',
    expect: 'The Kubernetes API responds again.',
    warning:
      'Every write that this file lacks is lost. Wiping `EPHEMERAL` deletes local volumes. ' +
      'If a node has an `ETCD` partition (Talos 1.14 or later), etcd’s data is there instead.',
  },
  restoreOnTalos: {
    text: 'Follow this page, in the version for your release, with the snapshot.',
    expect: 'The Kubernetes API responds again.',
    warning:
      'Every write made after the snapshot is lost. Wiping `EPHEMERAL` deletes local ' +
      'volumes. If a node has an `ETCD` partition (Talos 1.14 or later), etcd’s data is ' +
      'there instead.',
  },
  reclaimOnTalos: {
    text: 'Follow this page, which defragments the members and clears the alarm.' + KEEP_QUORUM,
    expect: 'Each database is well below its quota. Otherwise, the alarm will return.',
  },
  checkTalos: {
    text: 'Check the members.',
    expect:
      'Each listed member reports the same leader and no errors, and is not a learner. Only ' +
      'then does a cluster of three or more survive the loss of one.',
  },
  confirmOnOpenShift: {
    text: 'Read the state of the members.',
    expect:
      'This member is unhealthy, and the others are available. Otherwise, stop here. Without ' +
      'a quorum, `oc` does not respond, and you need `--procedure rebuild-from-member`.',
  },
  saveOnOpenShift: {
    text:
      'As root on a healthy control plane node, save a backup to a new directory.' +
      SNAPSHOT_MEMORY,
    expect:
      'The backup is reported as saved. If the script aborts because an operator is ' +
      'progressing, put `--force` before the directory. The backup’s static pod resources ' +
      'may then be inconsistent.',
  },
  copyOnOpenShift: {
    text:
      'As root on the node that you repair, copy its etcd data. Keep the copy until you have ' +
      'confirmed your workloads.',
    expect: 'The command prints nothing.',
  },
  replaceOnOpenShift: {
    text: 'Follow this page, in the version for your release.',
    expect: 'The node runs a new etcd pod.',
    warning: 'The member loses its copy of the data. Replace one member at a time.',
  },
  rebuildOnOpenShift: {
    text:
      'Follow the quorum restoration on this page for the chosen node, if your release ' +
      'supports it.',
    expect: 'The Kubernetes API responds again.',
    warning: 'Every write that the chosen node lacks is lost.',
  },
  restoreOnOpenShift: {
    text: 'Follow this page to restore a previous cluster state, in the version for your release.',
    expect: 'The Kubernetes API responds again.',
    warning: 'Every write made after the backup is lost.',
  },
  reclaimOnOpenShift: {
    text: 'Follow this page, in the version for your release.' + KEEP_QUORUM,
    expect: 'Each database is well below its quota. Otherwise, the alarm will return.',
  },
  checkOpenShift: {
    text: 'Check the members.',
    expect:
      'All are available, and none is unhealthy. Only then does the cluster survive the loss ' +
      'of one.',
  },
  confirmWithController: {
    text: 'See which members respond. Any that does is `<healthy-endpoint>`.',
    expect:
      'At least one fails. If all are healthy, stop here. If a majority has a leader, you ' +
      'need no restore.',
  },
  saveVolumes: {
    text:
      'Back up the volume of every member. Keep the copies until your applications have ' +
      'confirmed their keys.',
    expect: 'You have one copy per member, outside its volume.',
  },
  followController: {
    text:
      'Follow the documentation of your chart, operator or distribution. If it is Bitnami’s ' +
      'chart, use this page. Do not change cluster flags by hand, which can start an empty ' +
      'cluster.',
    expect: 'Every member runs again.',
    warning:
      'The members’ data has not been compared. Deleting a volume loses every write that ' +
      'only this member has, and a restore loses every write made after the snapshot.',
  },
};
