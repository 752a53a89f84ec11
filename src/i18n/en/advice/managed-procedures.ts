/** The sentences of the steps in `findings/procedures/managed-steps.ts`. */

export const managedSteps = {
  confirmWorkloads:
    'Confirm that your own namespaces are listed, with their original ages. Otherwise, ' +
    'the other members may have started empty: stop here, and rebuild the cluster from ' +
    'the member that has your data.',
  confirmWorkloadsLost:
    'Try this on each control plane node. If it lists your own namespaces on most of ' +
    'them, the cluster works: stop here, unless you want to roll it back.',
  saveOnRancher: 'On a healthy server, save a snapshot. Continue only if this succeeds.',
  stopOnRancher: 'Stop the server that you repair, including its etcd.',
  copyOnRancher: 'Copy its data and token. Keep the copy until you have confirmed your workloads.',
  deleteNode: {
    text:
      'On a healthy server, delete the stopped server’s node, which removes its etcd ' + 'member.',
    warning: 'A removed member can never rejoin with its old data. Replace one server at a time.',
  },
  setServer:
    'In the stopped server’s settings, remove `cluster-init`, and set `server` and ' +
    '`token` to the URL and token of a healthy server. Otherwise, it starts an empty ' +
    'cluster.',
  moveAsideOnRancher: {
    text: 'Move its database aside.',
    warning: 'Its local snapshots move with it.',
  },
  startOnRancher: 'Start the server, which then joins the cluster.',
  rebuildOnRancher: {
    text:
      'Follow this page for only one server, the one with your data. Use `--cluster-reset` ' +
      'without a restore path. The other servers then join it again without their ' +
      'databases.',
    warning: 'Every write that the chosen server lacks is lost.',
  },
  restoreOnRancher: {
    text:
      'Follow this page to restore a snapshot on only one server, with ' +
      '`--cluster-reset-restore-path`. The other servers then join it again without their ' +
      'databases.',
    warning: 'Every write made after the snapshot is lost.',
  },
  confirmOnTalos:
    'Confirm that this member is missing or has errors, and that a majority responds ' +
    'without it and has a leader. Otherwise, stop here. Separate the addresses of all ' +
    'control plane nodes with commas.',
  confirmFullOnTalos:
    'Confirm that a database is close to its quota, or reports NOSPACE. Otherwise, stop ' +
    'here. Separate the addresses of all control plane nodes with commas. Any that ' +
    'responds is `<healthy-node>`.',
  findOnTalos:
    'From a node of the majority, read the ID of the member that you repair. The address ' +
    'of that member is `<node-to-repair>`.',
  saveOnTalos: 'Save a snapshot. Continue only if this succeeds.',
  copyOnTalos:
    'Copy the etcd data of the node that you repair. Keep the copy until you have ' +
    'confirmed your workloads.',
  removeOnTalos: {
    text: 'Remove the member, if it is listed.',
    warning:
      'A removed member can never rejoin with its old data. Never remove the ID of a ' +
      'healthy member.',
  },
  resetOnTalos: {
    text:
      'Reset the node, which then reboots and joins. Do not bootstrap it, because that ' +
      'creates an empty cluster.',
    warning:
      'This wipes everything under `/var`, including local volumes. Without these flags, ' +
      'it erases the disk and powers the machine off.',
  },
  rebuildOnTalos: {
    text:
      'Follow this page with `member/snap/db` from the copy that has your data. It resets ' +
      'the control plane nodes, and bootstraps only one with `--recover-skip-hash-check`.',
    warning:
      'Every write that this file lacks is lost, and so is everything else under `/var` on ' +
      'those nodes.',
  },
  restoreOnTalos: {
    text:
      'Follow this page with your latest snapshot. It resets the control plane nodes, and ' +
      'bootstraps only one.',
    warning:
      'Every write made after the snapshot is lost, and so is everything else under `/var` ' +
      'on those nodes.',
  },
  reclaimOnTalos: 'Follow this page, which defragments the members and clears the alarm.',
  checkTalos:
    'Check that each listed member reports the same leader and no errors, and is not a ' +
    'learner. Only then does a cluster of three or more survive the loss of one.',
  confirmOnOpenShift:
    'Confirm that this names the member as unhealthy, and that the others are available. ' +
    'Otherwise, stop here.',
  saveOnOpenShift: 'As root on a healthy control plane node, save a backup to a new directory.',
  copyOnOpenShift:
    'As root on the node that you repair, copy its etcd data. Keep the copy until you ' +
    'have confirmed your workloads.',
  replaceOnOpenShift: {
    text: 'Follow this page, in the version for your release.',
    warning: 'The member loses its copy of the data. Replace one member at a time.',
  },
  rebuildOnOpenShift: {
    text:
      'Follow the quorum restoration on this page for the node with your data, if your ' +
      'release supports it.',
    warning: 'Every write that the chosen node lacks is lost.',
  },
  restoreOnOpenShift: {
    text:
      'Follow this page to restore a previous cluster state, in the version for your ' + 'release.',
    warning: 'Every write made after the backup is lost.',
  },
  reclaimOnOpenShift: 'Follow this page, in the version for your release.',
  checkOpenShift:
    'Check that all members are available, and none is unhealthy. Only then does the ' +
    'cluster survive the loss of one.',
  confirmWithController:
    'See which members respond. If all are healthy, stop here. If a majority has a ' +
    'leader, you need no restore. Any member that responds is `<healthy-endpoint>`.',
  saveVolumes:
    'Back up the volume of every member. Keep the copies until your applications have ' +
    'confirmed their keys.',
  followController: {
    text:
      'Follow the documentation of your chart, operator or distribution. If it is ' +
      'Bitnami’s chart, use this page. Do not change cluster flags by hand, which can ' +
      'start an empty cluster.',
    warning:
      'A member loses its data with its volume, and a restore loses every write made after ' +
      'the snapshot.',
  },
};
