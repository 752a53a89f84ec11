/** Checks that a note states a fact about the cluster only when the fact is true. */

import { describe, expect, it } from 'vitest';
import type { NoteId } from '#base/notes/terminal-note.ts';
import { TerminalUser } from '#runtime/testing/terminal-user.ts';

/** A paste, optionally after a setup whose notes are ignored. Ctrl-C ends it if it still runs. */
type Situation = string | readonly [setup: string, paste: string];

interface Fact {
  /** The symptom, which every situation must print. */
  readonly output: RegExp;
  readonly holds: Situation;
  /**
   * Other causes of the same output, each with the note that gives the real cause, if there is one.
   * A string says why no other cause exists.
   */
  readonly otherCauses: readonly (readonly [Situation, NoteId?])[] | string;
}

/** The note is about the playground, the shell, the user's text or etcd in general. */
const NO_FACT = undefined;

const SILENT = /^$/;
const TIMEOUT = /deadline exceeded/;
const CTL = 'etcdctl --command-timeout=100ms --dial-timeout=100ms';
const at = (member: number): string => `${CTL} --endpoints=127.0.0.1:2${member + 2}79`;
const LEASE = "L=$(etcdctl lease grant 300 | cut -d' ' -f2)";
const AUTH = 'etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable';
const EMPTY = 'play new --empty';
const ONE = 'play new --seed 1 --nodes 1\nplay until leader';
const V2 = 'play new --seed 1 --nodes 1 --enable-v2\nplay until leader';
const TLS = `${EMPTY}\nplay certs; etcd --cert-file=server.pem --key-file=server-key.pem --{listen,advertise}-client-urls=https://127.0.0.1:2379 2>log & play until leader`;
const endpointWhere = (isLeader: boolean): string =>
  `$(etcdctl endpoint status --cluster | awk -F', ' '$5 == "${isLeader}" {print $1; exit}')`;
const LEADER = `LEADER=${endpointWhere(true)}`;
const STALE_LEADER = `play new --seed 1 --check-quorum=false
play until leader; ${LEADER}; OTHER=${endpointWhere(false)}; play isolate leader; sleep 3`;
const LEARNER = `${ONE}; ID=$(etcdctl member add new --learner --peer-urls=http://127.0.0.1:2680 | awk '/^Member/ {print $2}')`;
const MOVE_TO = 'etcdctl move-leader';
/** etcd-2 is a follower, so the write needs no election. */
const LAGGING = 'play isolate etcd-2; etcdctl put /registry/a 1';
const post = (path: string, body: string): string =>
  `curl -s localhost:2379/v3/${path} -d '${body}'`;
const server = (name: string, host: number): string =>
  `etcd --name ${name} --{listen,advertise}-client-urls=http://192.0.2.${host}:2379 ` +
  `--{listen,initial-advertise}-peer-urls=http://192.0.2.${host}:2380`;
const BOX = `docker run -d --name box example.test/${server('mine', 1)}`;
/** Fails, because etcd-1 has the default addresses. */
const BAD_BOX = 'docker run -d --name box example.test/etcd';
const SAVE = 'etcdctl snapshot save a.db';
const RESTORE = 'etcdutl snapshot restore a.db --data-dir new';
const restoreAs = (host: number, hosts = [1, 2]): string =>
  `${RESTORE}${host} --name n${host} --initial-advertise-peer-urls http://192.0.2.${host}:2380 ` +
  `--initial-cluster ${hosts.map((one) => `n${one}=http://192.0.2.${one}:2380`).join(',')}`;
const BAD_FLAG = 'etcd --nonsense 2>log';
const REFUSED = /failed to start etcd|"fatal"/;
/** Prints a refused start's log, which would otherwise hide behind the background job. */
const start = (command: string): string => `${command} 2>log & sleep 0.2; cat log`;

const NOTES: Readonly<Record<NoteId, Fact | typeof NO_FACT>> = {
  'unknown-address': {
    output: TIMEOUT,
    holds: `${CTL} --endpoints=db:2379 get a`,
    otherCauses: [[['play kill etcd-3', `${at(3)} get a`], 'member-unavailable']],
  },
  'empty-address-variable': {
    output: /Error/,
    holds: `${CTL} --endpoints=$HOST:9 get a`,
    otherCauses: [[`(HOST=db; ${CTL} --endpoints=$HOST get a)`, 'unknown-address']],
  },
  'member-unavailable': {
    output: TIMEOUT,
    holds: ['play freeze etcd-3', `${at(3)} get a`],
    otherCauses: [[['play isolate etcd-3', `${at(3)} get a`]]],
  },
  'first-endpoint-leaderless': {
    output: TIMEOUT,
    holds: ['play isolate etcd-2; sleep 3', `${at(2)},127.0.0.1:2379,127.0.0.1:2579 get a`],
    otherCauses: [
      [['play partition 1 / 2 / 3; sleep 3', `${at(2)},127.0.0.1:2379 get a`]],
      [['play disk all --latency 1s', `${at(2)},127.0.0.1:2379 put a 1`]],
    ],
  },
  'all-members-stopped': {
    output: TIMEOUT,
    holds: ['play kill all', `${CTL} get a`],
    otherCauses: [[['play freeze all', `${CTL} get a`]]],
  },
  'no-cluster': {
    output: TIMEOUT,
    holds: ['play kill all; play wipe all', `${CTL} get a`],
    otherCauses: [[['play kill all', `${CTL} get a`], 'all-members-stopped']],
  },
  'member-needs-tls': {
    output: SILENT,
    holds: [TLS, 'etcdctl watch a'],
    otherCauses: [
      [[TLS, `curl -sk https://localhost:2379/v3/watch -d '{"create_request":{}}' >out`]],
    ],
  },
  'member-has-no-tls': {
    output: TIMEOUT,
    holds: `${CTL} --endpoints=https://127.0.0.1:2379 get a`,
    otherCauses: [[[TLS, `${CTL} --endpoints=https://127.0.0.1:2379 get a`], 'member-needs-tls']],
  },
  'used-plain-http': {
    output: /OK/,
    holds: 'etcdctl --endpoints=https://[127.0.0.1]:2379 put a 1',
    otherCauses: [[[TLS, 'etcdctl --endpoints=https://[127.0.0.1]:2379 --cacert ca.pem put a 1']]],
  },
  'waits-for-leader': {
    output: SILENT,
    holds: ['play kill 2 3', 'etcdctl lock a'],
    otherCauses: [
      [['play isolate etcd-1', 'etcdctl lock a'], 'still-waiting'],
      [[`${ONE}; play freeze all`, 'etcdctl lock a'], 'still-waiting'],
    ],
  },
  'v2-disabled': {
    output: /unknown command/,
    holds: 'etcdctl mkdir /a',
    otherCauses: [[[V2, 'etcdctl --endpoints=db:2379 mkdir /a'], 'v2-not-selected']],
  },
  'unknown-lease': {
    output: /expired/,
    holds: [`${LEASE}; etcdctl lease revoke $L`, 'etcdctl lease keep-alive $L'],
    otherCauses: [
      [[`${LEASE}; play kill etcd-3`, `${at(3)} lease keep-alive $L`], 'lease-not-renewed'],
      [[`${LEASE}; play kill all`, `${CTL} lease keep-alive $L`], 'all-members-stopped'],
      [
        [
          `${STALE_LEADER}; ${LEASE.replace('etcdctl', 'etcdctl --endpoints=$OTHER')}`,
          'etcdctl --endpoints=$LEADER lease timetolive $L',
        ],
        'member-behind',
      ],
    ],
  },
  'lease-not-renewed': {
    output: /expired or revoked/,
    holds: [`${LEASE}; play isolate etcd-2`, `${at(2)} lease keep-alive $L`],
    otherCauses: [[['play kill etcd-3', `${at(3)} lease keep-alive 12`], 'unknown-lease']],
  },
  'unknown-member-id': {
    output: /bad leader transferee|member not found/,
    holds: [ONE, `${MOVE_TO} 12`],
    otherCauses: [
      [[LEARNER, `${MOVE_TO} $ID`], 'learner-cannot-lead'],
      [
        [
          `sleep 5; ID=$(etcdctl member list | awk -F, '/etcd-2/ {print $1}'); etcdctl member remove $ID`,
          'etcdctl member remove $ID',
        ],
      ],
    ],
  },
  'learner-cannot-lead': {
    output: /bad leader transferee/,
    holds: [LEARNER, `${MOVE_TO} $ID`],
    otherCauses: [[[LEARNER, `${MOVE_TO} 12`], 'unknown-member-id']],
  },
  'future-revision': {
    output: /future revision/,
    holds: post('kv/range', '{"key":"YQ==","revision":9}'),
    otherCauses: [[[LAGGING, `${at(2)} get a --rev=2 --consistency=s`], 'member-behind']],
  },
  'member-behind': {
    output: /future revision/,
    holds: [LAGGING, `${at(2)} endpoint hashkv --rev=2`],
    otherCauses: [[[LAGGING, `${at(2)} get a --rev=9 --consistency=s`], 'future-revision']],
  },
  'no-kubernetes-keys': {
    output: SILENT,
    holds: 'etcdctl get /registry --prefix',
    otherCauses: [
      [['etcdctl put /registry/a 1', 'etcdctl get /registry']],
      [[LAGGING, `${at(2)} get /registry --prefix --consistency=s`]],
    ],
  },
  'needs-user': {
    output: /user name is empty/,
    holds: [AUTH, 'etcdctl get a'],
    otherCauses: [
      ["etcdctl user add '' --no-password"],
      [[AUTH, "etcdctl --user=root:pw user add '' --no-password"]],
    ],
  },
  'needs-token': {
    output: /user name is empty/,
    holds: [AUTH, post('kv/range', '{"key":"YQ=="}')],
    otherCauses: [[post('auth/user/add', '{"password":"pw"}')]],
  },
  'no-internet': {
    output: /curl: /,
    holds: 'curl http://db.example.com/version',
    otherCauses: [
      [
        [
          `${EMPTY}\netcd --advertise-client-urls=http://db.example.com:2379 --listen-client-urls=http://0.0.0.0:2379 2>log & sleep 0.2`,
          'curl http://db.example.com/version',
        ],
        'unknown-address',
      ],
    ],
  },
  'no-data-directory': {
    output: /No such file/,
    holds: 'mv /var/lib/etcd/a /tmp',
    otherCauses: [
      [[`${EMPTY}\netcd --data-dir /var/lib/etcd 2>log & sleep 0.2`, 'mv /var/lib/etcd/a /tmp']],
    ],
  },
  'stop-members': {
    output: SILENT,
    holds: 'docker stop etcd-3',
    otherCauses: [[['play kill etcd-3', 'docker stop etcd-3'], 'list-members']],
  },
  'start-members': {
    output: SILENT,
    holds: ['play kill etcd-3', 'docker start etcd-3'],
    otherCauses: [[['play wipe etcd-3', 'docker start etcd-3'], 'list-members']],
  },
  'already-running': {
    output: SILENT,
    holds: 'systemctl start etcd',
    otherCauses: [[['play kill etcd-3', 'systemctl start etcd'], 'start-members']],
  },
  'no-members': {
    output: SILENT,
    holds: [EMPTY, 'systemctl start etcd'],
    otherCauses: [[['play kill all', 'systemctl start etcd'], 'start-members']],
  },
  'unknown-container': {
    output: /OK/,
    holds: 'docker exec box etcdctl put a 1',
    otherCauses: [[[BOX, 'docker exec box etcdctl put a 1']]],
  },
  'container-stopped': {
    output: SILENT,
    holds: ['play kill etcd-3', 'docker exec etcd-3 true'],
    otherCauses: [[[BAD_BOX, 'docker exec box true'], 'container-failed']],
  },
  'container-failed': {
    output: SILENT,
    holds: [BAD_BOX, 'docker exec box true'],
    otherCauses: [[[`${BOX}; ${BAD_BOX}`, 'docker exec box true']]],
  },
  'etcd-failed': {
    output: SILENT,
    holds: BAD_FLAG,
    otherCauses: [[[EMPTY, 'etcd 2>log']]],
  },
  'old-cluster-answers': {
    output: SILENT,
    holds: BAD_FLAG,
    otherCauses: [[['play freeze etcd-1', BAD_FLAG], 'etcd-failed']],
  },
  'replace-cluster': {
    output: REFUSED,
    holds: start('etcd'),
    otherCauses: [[start('etcd --name etcd-1'), 'member-running']],
  },
  'stop-cluster': {
    output: REFUSED,
    holds: [SAVE, start('etcd')],
    otherCauses: [[[SAVE, start('etcd --name etcd-1')], 'member-running']],
  },
  'member-running': {
    output: REFUSED,
    holds: start('etcd --name etcd-1'),
    otherCauses: [
      [
        [
          `${EMPTY}\netcd --data-dir a 2>log & sleep 0.2; play kill all; etcd --data-dir b 2>log & sleep 0.2`,
          start('etcd --data-dir a'),
        ],
        'stop-cluster',
      ],
    ],
  },
  'shared-machine': {
    output: REFUSED,
    holds: start(
      'etcd --name new --initial-advertise-peer-urls http://127.0.0.1:2680 --listen-peer-urls http://127.0.0.1:2680 ' +
        '--initial-cluster etcd-1=http://127.0.0.1:2380,new=http://127.0.0.1:2680',
    ),
    otherCauses: [[start('etcd --name new'), 'replace-cluster']],
  },
  'separate-cluster': {
    output: /^(\[1] \d+\n)?$/,
    holds: `${server('new', 1)} 2>log & sleep 0.2`,
    otherCauses: [
      [['play freeze etcd-1', `${server('new', 1)} 2>log & sleep 0.2`]],
      [
        [
          `${ONE}; etcdctl member add new --learner --peer-urls=http://192.0.2.1:2380`,
          `${server('new', 1)} --initial-cluster-state existing ` +
            '--initial-cluster old=http://localhost:2380,new=http://192.0.2.1:2380 2>log & sleep 0.2',
        ],
      ],
    ],
  },
  'etcd-interrupted': {
    output: SILENT,
    holds: [EMPTY, 'etcd 2>log'],
    otherCauses: 'It follows the exit of the member’s own process, and does not read any output.',
  },
  'start-restored': {
    output: SILENT,
    holds: [`${SAVE}; ${RESTORE}`, 'systemctl restart etcd'],
    otherCauses: [
      [
        [
          `${SAVE}; ${RESTORE}; play kill all; etcd --data-dir new 2>log & sleep 0.2`,
          'systemctl restart etcd',
        ],
        'start-members',
      ],
    ],
  },
  'restore-others': {
    output: /restored snapshot/,
    holds: [SAVE, restoreAs(1)],
    otherCauses: [[[`${SAVE}; ${restoreAs(2)}`, restoreAs(1)], 'start-restored']],
  },
  'nothing-split': {
    output: SILENT,
    holds: 'play partition etcd-1,etcd-2 etcd-3',
    otherCauses: [['play partition etcd-1,etcd-2 / etcd-3'], ['play partition etcd-1 etcd-2']],
  },
  'still-waiting': NO_FACT,
  'keeps-running': NO_FACT,
  'still-running': NO_FACT,
  'script-ended': NO_FACT,
  'reads-keyboard': NO_FACT,
  'v2-command': NO_FACT,
  'v2-not-selected': NO_FACT,
  'v3-command': NO_FACT,
  'old-gateway-path': NO_FACT,
  'missing-snapshot': NO_FACT,
  'missing-directory': NO_FACT,
  'moved-to-etcdutl': NO_FACT,
  'partial-command': NO_FACT,
  'pipe-overflowed': NO_FACT,
  'variable-truncated': NO_FACT,
  'files-full': NO_FACT,
  'device-ended': NO_FACT,
  'already-installed': NO_FACT,
  'no-named-pipes': NO_FACT,
  'only-gzip': NO_FACT,
  'no-permissions': NO_FACT,
  'no-languages': NO_FACT,
  'no-editor': NO_FACT,
  'one-machine': NO_FACT,
  'no-network-tools': NO_FACT,
  'list-addresses': NO_FACT,
  'list-members': NO_FACT,
  'make-certificates': NO_FACT,
  'no-cron': NO_FACT,
  'no-disk-tools': NO_FACT,
  'no-grpc-tools': NO_FACT,
  'no-other-ui': NO_FACT,
  'no-reboot': NO_FACT,
  'no-multiplexer': NO_FACT,
  'no-kubernetes': NO_FACT,
  'no-containers': NO_FACT,
  'no-manifest': NO_FACT,
  'no-service': NO_FACT,
  'member-logs': NO_FACT,
  'container-logs': NO_FACT,
  'no-public-discovery': NO_FACT,
  'container-shell': NO_FACT,
  'container-run': NO_FACT,
  'etcd-foreground': NO_FACT,
  'fixed-dashes': NO_FACT,
  'fixed-quotes': NO_FACT,
  'fixed-continuation': NO_FACT,
  'fixed-comment': NO_FACT,
  'fixed-variable': NO_FACT,
  'repair-not-run': NO_FACT,
  placeholder: NO_FACT,
  'skipped-options': NO_FACT,
  'skipped-comments': NO_FACT,
  'skipped-text': NO_FACT,
  'skipped-unprompted': NO_FACT,
  'not-commands': NO_FACT,
  'removed-root-prompt': NO_FACT,
  'kept-root-prompt': NO_FACT,
  'incomplete-paste': NO_FACT,
  'paste-too-long': NO_FACT,
  'paste-waits': NO_FACT,
  'paste-dropped': NO_FACT,
};

async function notesIn(situation: Situation, symptom: RegExp): Promise<readonly NoteId[]> {
  const [setup, paste] = typeof situation === 'string' ? ['', situation] : situation;
  const user = await TerminalUser.open();
  if (setup !== '') expect((await user.paste(setup)).code, setup).toBeDefined();
  const { output, notes, code } = await user.paste(paste, { seconds: 4.5 });
  expect(output, paste).toMatch(symptom);
  const last = code === undefined ? (await user.interrupt()).notes : [];
  return [...notes, ...last].map(({ id }) => id);
}

const FACTS = Object.entries(NOTES).flatMap(([id, fact]) => (fact ? [{ id, ...fact }] : []));

describe.for(FACTS)('the note $id', ({ id, output, holds, otherCauses }) => {
  it('appears when it is true', async () => {
    expect(await notesIn(holds, output)).toContain(id);
  });

  for (const [situation, cause] of typeof otherCauses === 'string' ? [] : otherCauses)
    it(`does not appear after ${[situation].flat().join('; ')}`, async () => {
      const ids = await notesIn(situation, output);
      expect(ids).not.toContain(id);
      if (cause !== undefined) expect(ids).toContain(cause);
    });
});

it('does not ask to restore a member that already runs on restored data', async () => {
  const user = await TerminalUser.open();
  const restores = [1, 2].map((host) => restoreAs(host, [1, 2, 3])).join('; ');
  await user.paste(`${SAVE}; ${restores}; sleep 1; ${server('n1', 1)} --data-dir new1 2>log &`);
  expect((await user.paste('sleep 1; systemctl restart etcd')).notes).toMatchObject([
    { id: 'restore-others', values: { peers: 'http://192.0.2.3:2380' } },
  ]);
});
