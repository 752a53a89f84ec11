import type { ServerNoteId } from '#base/notes/server-notes.ts';

export const serverNotes: Readonly<Record<ServerNoteId, string>> = {
  'already-installed':
    'Skip this step: `etcd`, `etcdctl` and `etcdutl` are already installed, and nothing else ' +
    'can be downloaded or installed.',
  'no-named-pipes': 'Named pipes are not supported. Use `|`, `<( )` or a file.',
  'only-gzip': '`{command}` is not available. Use `gzip` instead.',
  'no-permissions': 'Skip `{command}`: there is only one user, who can read and run every file.',
  'no-languages':
    '`{command}` is not available, because this terminal runs only shell scripts. etcd is ' +
    'already installed, and you can send it requests with `etcdctl` or `curl`.',
  'no-editor':
    'There is no editor. To write the file, run this command, paste the contents, and press ' +
    'Ctrl-D:',
  'one-machine':
    '`{command}` did nothing, because all members share this machine and its files. Run the ' +
    'commands here, and select a member with `--endpoints`. To list the addresses:',
  'no-network-tools':
    '`{command}` has no effect on the simulated network, where all ports are open. To ' +
    'disconnect a member until you run `play heal`:',
  'list-addresses': '`{command}` is not available. To list the members’ addresses:',
  'list-members':
    '`{command}` is not available, because the playground runs the members itself. To see their' +
    ' status:',
  'make-certificates':
    '`{command}` is not available. To create a CA with server and client certificates:',
  'no-cron': 'There is no cron. Repeat a command with a background loop, for example:',
  'no-disk-tools': '`{command}` has no effect on the simulated disks. To slow one down:',
  'no-grpc-tools':
    '`{command}` is not available. You can make the same calls through etcd’s HTTP gateway, for' +
    ' example:',
  'no-other-ui':
    '`{command}` is not available. This page shows the stored keys, and you can also list them ' +
    'here:',
  'no-reboot': '`{command}` did nothing. To power the members off and on again:',
  'no-multiplexer': '`{command}` is not available. Open another terminal tab instead.',
  'no-kubernetes':
    '`{command}` did nothing, because there is no Kubernetes here, only etcd. Use `etcdctl` to ' +
    'create and read test data. To see the members and their flags:',
  'no-containers':
    '`{command}` did nothing, because there are no containers here. You can use `etcdctl` ' +
    'directly. To see the members:',
  'no-manifest':
    'There is no Kubernetes here, so manifests do not control etcd. To see each member’s ' +
    'addresses, data directory and other flags:',
  'no-service':
    'Skip this step: there is no systemd here, so unit files and other services have no effect.',
  'no-data-directory':
    'No member keeps its data in `{path}`, so you can skip moving or removing it. To list the ' +
    'actual data directories:',
  'member-logs':
    '`{command}` is not available. Select a member in the cluster view, and find “Process log” ' +
    'in its details.',
  'container-logs': '`{command}` is not available. This member’s log is in a file:',
  'stop-members': '`{command}` has no effect here. To stop {members}:',
  'start-members':
    '`{command}` has no effect here. To restart {members} with the same flags and data:',
  'already-running':
    '`{command}` has no effect here. etcd is already running, and its flags have not changed. ' +
    'To see them:',
  'no-members': 'There are no members yet, and `{command}` cannot start one here. To start one:',
  'unknown-container':
    'No member is named `{container}`, so this command runs in your shell, where {member} has ' +
    'the default address. The members are {members}.',
  'container-stopped': 'The command did not run, because {member} is not running. To start it:',
  'container-failed':
    'The command did not run, because the etcd in `{container}` has not started. Repeat its ' +
    '`docker run` command, and follow the note below it.',
  'no-internet':
    'This terminal cannot reach `{host}` or the rest of the internet. etcd is already installed.',
  'no-public-discovery':
    'This terminal cannot reach `{host}`. Instead of `--discovery`, give each member ' +
    '`--initial-cluster` with every member’s `name=peer-url`.',
  'container-shell':
    'There are no containers, so you are still in the same shell. To send a command to ' +
    '{member}, add a prefix:',
  'container-run':
    'There are no containers, so this command starts etcd directly. Port mappings, volumes, ' +
    '`--env-file` and the image’s own scripts are ignored.',
  'etcd-failed': 'etcd exited with an error: `{reason}`',
  'old-cluster-answers':
    'Commands for the default address still reach {member}, which was already running.',
  'replace-cluster':
    'Your etcd did not start, because {member} already has its address, name or data directory.' +
    ' The old cluster is still in place. To discard that cluster and keep your variables and' +
    ' files, run the following, and then repeat this step:',
  'stop-cluster':
    'Your etcd did not start, because {member} already has its address, name or data directory.' +
    ' The old cluster is still in place. `play new --empty` would remove that cluster, but ' +
    'also your files. To keep the files, run the following, and then repeat this step:',
  'member-running':
    'etcd did not start, because {member} is already running on that data directory. To restart' +
    ' it with these flags:',
  'shared-machine':
    '{name} conflicts with {member}. All members share one machine here, so each needs its own ' +
    'data directory and addresses. Run this instead:',
  'separate-cluster':
    '{name} is in a separate cluster from {member}, which still answers at the default address.' +
    ' Once your members are running, reach them with `--endpoints`:',
  'etcd-foreground':
    'etcd occupies this terminal while it runs. Continue in a new terminal, or keep your ' +
    'variables by pressing Ctrl-C and starting it in the background:',
  'etcd-interrupted': 'Member {name} has stopped. To run it in the background:',
  'start-restored':
    'No member uses the restored data in `{path}` yet, and services and manifests have no ' +
    'effect here. To replace the old cluster with the restored one, which has ' +
    '{count|member|members}:',
  'restore-others':
    'The restored cluster has {count} members. Before you start it, repeat the restore for ' +
    '{peers}, each with its own `--name`, `--initial-advertise-peer-urls` and `--data-dir`.',
};
