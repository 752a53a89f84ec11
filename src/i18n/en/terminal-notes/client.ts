import type { ClientNoteId } from '#base/notes/client-notes.ts';

export const clientNotes: Readonly<Record<ClientNoteId, string>> = {
  'unknown-address':
    'No member listens at `{address}`. The running members are at {addresses}. Press Ctrl-C ' +
    'if the command is still waiting, then run:',
  'empty-address-variable':
    'The variable `{name}` is empty. The running members are at {addresses}. Set it, then ' +
    'repeat the command:',
  'member-unavailable':
    '`{address}` belongs to {name}, which is stopped or frozen. To use a running member, ' +
    'press Ctrl-C if the command is still waiting, then run:',
  'all-members-stopped':
    'No member is running. Press Ctrl-C if the command is still waiting. To start the members' +
    ' with their previous data, run:',
  'no-cluster':
    'No member is running. Press Ctrl-C if the command is still waiting. Start etcd, or start' +
    ' over with a new cluster:',
  'first-endpoint-leaderless':
    '{name}, the first endpoint, has no leader. Real etcdctl picks such a member only some of the ' +
    'time, and never if it has had no leader since it started. To use the others, run:',
  'member-needs-tls':
    '{name} uses TLS. Connect with an `https://` address and the certificate of its CA.',
  'member-has-no-tls':
    '{name} does not use TLS. Press Ctrl-C if the command is still waiting, then run:',
  'used-plain-http': 'Changed the endpoint to `{address}`, because this member does not use TLS.',
  'waits-for-leader':
    'The cluster has no leader. Electing one needs a quorum (a majority of voting members). ' +
    'Press Ctrl-C to stop waiting, then check the members:',
  'still-waiting':
    'This command has not finished. It may still be working, or waiting for another client or an ' +
    'unreachable member. Ctrl-C stops it. To check the members, run:',
  'keeps-running':
    'This command keeps running. Press Ctrl-C to stop it, or open a new terminal for other ' +
    'commands.',
  'still-running': 'Reconnected to this command (Ctrl-C stops it):',
  'script-ended': 'Time travel ended the loop or script. Only its recorded commands replay.',
  'reads-keyboard':
    'This command is waiting for input. Type it and finish with Ctrl-D, or press Ctrl-C to ' +
    'cancel.',
  'v2-command': 'This is etcdctl’s v2 syntax. The closest v3 command is:',
  'v2-disabled':
    'The original command needs the v2 API, which is not served here. To start over with an ' +
    'empty cluster that serves it, run:',
  'v2-not-selected': 'This is a v2 command. Switch etcdctl to the v2 API:',
  'v3-command': 'This is a v3 command, but `ETCDCTL_API` selects v2. Switch back:',
  'old-gateway-path': 'etcd 3.4 and later use `/v3` instead of `/v3alpha`:',
  'unknown-lease':
    'This lease has ended or never existed here. If its ID comes from a tutorial, replace it ' +
    'with one of yours:',
  'lease-not-renewed':
    'This lease still exists. etcdctl also prints “expired or revoked” when no member renews ' +
    'the lease in time.',
  'learner-cannot-lead':
    'This member is a learner, so it cannot become the leader. Once it has caught up, promote it:',
  'member-behind':
    '{name} is behind the rest of the cluster, and responded from its older data. To check the ' +
    'members, run:',
  'unknown-member-id':
    'Member IDs differ between clusters. Yours are in the first column of this command’s ' +
    'output:',
  'future-revision':
    'This cluster has not reached that revision. To see its current revision, run:',
  'missing-snapshot':
    '`{file}` does not exist here. To save a snapshot of this cluster under that name, run:',
  'missing-directory': '`{path}` does not exist here. Create it, then repeat the command:',
  'no-kubernetes-keys':
    'No keys match. Kubernetes does not run here, so it has stored nothing under `/registry`.' +
    ' To list the existing keys, run:',
  'needs-user':
    'Authentication is enabled. Name a user, and enter the password that you set (in a ' +
    'pipeline, write `--user=root:PASSWORD`):',
  'needs-token':
    'Authentication is enabled, so this request needs a token in its `Authorization` header.',
  'moved-to-etcdutl': 'Since etcd 3.6, only etcdutl has this command:',
  'nothing-split':
    'The network is not split, because all members are on the same side. Separate the sides with a ' +
    'slash, for example:',
  'partial-command':
    'This corrects only one command. Keep the rest of your line, such as pipes and redirections.',
  'pipe-overflowed': 'Data was lost, because a pipe holds at most {mebibytes} MiB at once here.',
  'variable-truncated':
    '`{name}` was truncated, because a variable holds at most {limit} characters here.',
  'files-full':
    'The playground stores at most {files} files and directories, with {mebibytes} MiB in ' +
    'total.',
  'device-ended':
    '`{path}` ends after {mebibytes} MiB here, so the command received no more than that.',
};
