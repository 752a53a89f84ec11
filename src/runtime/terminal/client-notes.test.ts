import { describe, expect, it } from 'vitest';
import type { NoteId } from '#base/notes/terminal-note.ts';
import { TerminalUser } from '#runtime/testing/terminal-user.ts';

const AUTH = 'etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable';

/** A command, its note, the output after following the note, and any further step. */
const HINTS: readonly (readonly [string, NoteId, string, string?])[] = [
  ['etcdctl --endpoints 192.0.2.10:2379 snapshot save a.db', 'unknown-address', 'Snapshot saved'],
  ['export ETCDCTL_ENDPOINTS=db:22379; x=$(etcdctl get zone 2>&1)', 'unknown-address', 'north'],
  ['etcdctl --endpoints=localhost:2379,db:2379 get zone', 'unknown-address', 'north'],
  ['for i in 1 2; do curl -s localhost:4001/version | cat; done', 'unknown-address', 'etcdserver'],
  ['etcdctl -C localhost:2479 get zone | tr a-z A-Z', 'v2-command', 'NORTH'],
  ['echo east | etcdctl --endpoints=db:2379 put a', 'unknown-address', 'east', 'etcdctl get a'],
  ['etcdctl set a <<END | cat\neast\nEND', 'v2-command', 'east', 'etcdctl get a'],
  ['curl -s db:2379/version >v 2>&1', 'unknown-address', 'ETCDSERVER', 'tr a-z A-Z <v'],
  ['wget -qO- http://db:2379/version', 'unknown-address', 'etcdserver'],
  ['http db:2379/version', 'unknown-address', 'etcdserver'],
  ...['=$ENDPOINTS', ' $ENDPOINTS', '=$HOST:2379'].map((value) => {
    const command = `etcdctl --endpoints${value} get zone`;
    return [command, 'empty-address-variable', 'north', command] as const;
  }),
  ['play kill etcd-1; etcdctl snapshot save a.db', 'member-unavailable', 'Snapshot saved'],
  ['play kill all; etcdctl watch a', 'all-members-stopped', 'north', 'etcdctl get zone'],
  ['play new --empty\netcdctl get a', 'no-cluster', 'OK', 'etcdctl put a 1'],
  ['play partition etcd-1,etcd-2 etcd-3', 'nothing-split', 'etcd-1,etcd-2 / etcd-3', 'play status'],
  ['play kill 2 3; etcdctl lock a', 'waits-for-leader', 'etcd-2'],
  ['etcdctl lock a & sleep 0.2; etcdctl lock a', 'still-waiting', 'etcd-2'],
  [
    'etcdctl --endpoints=https://127.0.0.1:2379 snapshot save a',
    'member-has-no-tls',
    'Snapshot saved',
  ],
  ['etcdctl set zone south', 'v2-command', 'south', 'etcdctl get zone'],
  ['etcdctl --ca-file ca.pem ls -r', 'v2-command', 'zone'],
  ['etcdctl -C localhost:2479 get zone', 'v2-command', 'north'],
  ['etcdctl put zone/a 1; etcdctl rm -r zone', 'v2-command', '1\nzone\nnorth', 'etcdctl get zone'],
  ['etcdctl backup --data-dir a --backup-dir b', 'v2-command', 'Snapshot saved'],
  ['export ETCDCTL_API=2; etcdctl cluster-health', 'v2-command', 'is healthy'],
  ['etcdctl mkdir /dir', 'v2-disabled', '/dir', 'sleep 3; etcdctl mkdir /dir; etcdctl ls'],
  ['curl localhost:2379/v2/keys', 'v2-disabled', 'action', 'sleep 3; curl localhost:2379/v2/keys'],
  ['play new --enable-v2\nsleep 3; etcdctl set a south', 'v2-not-selected', 'south'],
  ['export ETCDCTL_API=2; etcdctl put a 1', 'v3-command', 'OK'],
  [`curl localhost:2379/v3alpha/kv/range -d '{"key":"em9uZQ=="}'`, 'old-gateway-path', 'kvs'],
  ['etcdctl lease grant 99; etcdctl put a 1 --lease=12', 'unknown-lease', 'found 1 leases'],
  [
    'play new --profile 3.6\nsleep 3; etcdctl snapshot save a; etcdctl --cacert ca snapshot restore a --data-dir d',
    'moved-to-etcdutl',
    'restored snapshot',
  ],
  [
    'play new --empty\netcd --{listen,advertise}-client-urls=http://127.0.0.1:3379 & etcdctl put a 1',
    'unknown-address',
    'OK',
  ],
  ['etcdctl member remove 12', 'unknown-member-id', 'etcd-3'],
  ['etcdctl get zone --rev=99', 'future-revision', '"Revision" : 2'],
  ['etcdutl snapshot status /a/b.db', 'missing-snapshot', 'Snapshot saved'],
  [
    'etcdctl snapshot save /root/a.db',
    'missing-directory',
    'saved',
    'etcdctl snapshot save /root/a.db',
  ],
  ['etcdctl get /registry --prefix', 'no-kubernetes-keys', 'zone'],
  [`${AUTH}; etcdctl get zone`, 'needs-user', 'north', 'pw'],
];

describe('notes about clients', () => {
  it.for(HINTS)('lead to the goal after %s', async ([command, id, goal, next]) => {
    const user = await TerminalUser.open();
    await user.paste('etcdctl put zone north');
    const shown = await user.paste(command, { seconds: 5 });
    const notes = shown.notes.filter((note) => note.id === id);
    expect(notes, shown.output).toHaveLength(1);
    if (shown.code === undefined) await user.interrupt();
    let { output } = await user.paste(notes.flatMap(({ lines = [] }) => lines).join('\n'));
    if (next !== undefined) output += (await user.paste(next)).output;
    expect(output).toContain(goal);
  });

  it.each<readonly [string, readonly NoteId[]]>([
    ['etcdctl put key', ['reads-keyboard']],
    ['etcdctl ls | cat', ['v2-command', 'v2-disabled']],
    ['etcdctl set a "|"; true', ['v2-command', 'v2-disabled']],
    ['v=$(curl -s db:2379/version)', ['unknown-address', 'partial-command']],
    ['echo a | xargs etcdctl rm | cat', ['v2-command', 'partial-command', 'v2-disabled']],
    ['etcdctl get a | etcdctl set b', ['v2-command', 'partial-command', 'v2-disabled']],
    ['etcdctl member remove 12 | cat', ['unknown-member-id']],
    ['etcdctl txn', ['reads-keyboard']],
    ['for i in 1 2; do play partition all; done', ['nothing-split']],
    ['play partition 1 / 2; play partition leader followers', ['nothing-split']],
    ['play partition 1,2 / 3; play partition 1 2; play partition 3', []],
    ['play partition 1 2 9', []],
    [
      'v=$(head -c 5000000 /dev/zero); echo "$v" "$v" "$v" "$v" | wc -c',
      ['variable-truncated', 'pipe-overflowed'],
    ],
    ['for i in 1 2; do cat /dev/zero >/dev/null; done', ['device-ended']],
    ['head -c 16777216 /dev/zero | wc -c', []],
    ['etcdctl -u root:pw role grant a -path /b -write', ['v2-disabled']],
    ['etcdctl role remove guest', ['v2-disabled']],
    ['curl -L https://example.com/etcd.tgz', ['no-internet']],
    ['curl https://discovery.example.com/new?size=3', ['no-public-discovery']],
    ['play new --empty\netcd --discovery https://discovery.example.com/a', ['no-public-discovery']],
    ['docker stop etcd-2\netcdctl put a 1', ['stop-members', 'paste-dropped']],
    ['etcdctl watch a', ['keeps-running']],
    ['etcdctl put a 1; etcdctl watch a --rev=1', []],
    ['cat', ['reads-keyboard']],
    ['head -c 20000000 /dev/zero | wc -c', ['device-ended']],
    ['mkdir -p {1..11}/$(seq -s/ 100)', ['files-full']],
    ['etcdctl put a "member not found"; etcdctl get a | cat; curl localhost:2379/health', []],
    ['etcdctl --endpoints=db:2379 version; etcdctl watch a & sleep 1', []],
  ])('after %s are %j', async (command, ids) => {
    const { notes } = await (await TerminalUser.open()).paste(command, { seconds: 2 });
    expect(notes.map(({ id }) => id)).toEqual(ids);
  });

  it('leave the output and exit code of a partition that splits nothing', async () => {
    const user = await TerminalUser.open();
    const { output, notes } = await user.paste(
      'play partition 1,2 3 2>&1 | wc -c; play partition all; echo $?',
    );
    expect(output).toBe('0\n0\n');
    expect(notes.map(({ id }) => id)).toEqual(['nothing-split']);
  });

  it.each(['http', 'https'])('accept a bracketed IPv4 address with %s', async (scheme) => {
    const user = await TerminalUser.open();
    const { output, notes } = await user.paste(
      `etcdctl --endpoints=${scheme}://[127.0.0.1]:2379 snapshot save /opt/a.db`,
    );
    expect(output).toContain('Snapshot saved');
    expect(notes.map(({ id }) => id)).toEqual(scheme === 'https' ? ['used-plain-http'] : []);
  });
});
