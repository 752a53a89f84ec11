import { describe, expect, it } from 'vitest';
import type { NoteId } from '#base/notes/terminal-note.ts';
import { TerminalUser, type Shown } from '#runtime/testing/terminal-user.ts';

const idsOf = ({ notes }: Shown): NoteId[] => notes.map(({ id }) => id);

/** Pastes the commands of the last note with this ID. */
function follow(user: TerminalUser, shown: Shown, id: NoteId): Promise<Shown> {
  expect(idsOf(shown), shown.output.slice(-500)).toContain(id);
  return user.paste(shown.notes.findLast((note) => note.id === id)?.lines?.join('\n') ?? '');
}

const outputOf = async (user: TerminalUser, text: string): Promise<string> =>
  (await user.paste(text)).output;
const membersOf = (user: TerminalUser): string[] => user.page.frame.members.map(({ name }) => name);

describe('following the note for a missing tool', () => {
  const COUNT = 'pgrep -c etcd';
  const HINTS: readonly (readonly [paste: string, id: NoteId, goal: RegExp, check?: string])[] = [
    ['ssh node2', 'one-machine', /:2479/],
    ['ss -ltn', 'list-addresses', /:2579/],
    ['systemctl status etcd', 'list-members', /leader/],
    ['docker ps', 'no-containers', /leader/],
    ['kubectl -n kube-system describe pod etcd-cp', 'no-kubernetes', /--data-dir/],
    ['helm install store x/etcd\nminikube start', 'no-kubernetes', /leader/],
    ['grep data-dir /etc/kubernetes/manifests/etcd.yaml', 'no-manifest', /--data-dir/],
    ['sudo vi /etc/kubernetes/manifests/etcd.yaml', 'no-manifest', /--data-dir/],
    ['mv /var/lib/etcd /tmp/old', 'no-data-directory', /^\/home\/you\/etcd-3.etcd$/m],
    ['docker-compose up -d', 'already-running', /--name etcd-3/],
    ['cfssl gencert', 'make-certificates', /BEGIN CERT/, 'cat ca.pem'],
    ['grpcurl list', 'no-grpc-tools', /dbSize/],
    ['etcdctl put tree oak; etcdkeeper', 'no-other-ui', /oak/],
    ['crontab -e', 'no-cron', /Snapshot saved/, 'sleep 1; kill %1'],
    ['docker exec -it etcd-2 sh', 'container-shell', /^127.0.0.1:2479, /],
    ['docker stop etcd-3', 'stop-members', /^2$/m, COUNT],
    ['kubectl exec etcd-3 -- etcdctl endpoint health', 'container-stopped', /^3$/m, COUNT],
    ['goreman run stop etcd2', 'stop-members', /^2$/m, COUNT],
    ['docker compose start etcd-2', 'start-members', /^3$/m, COUNT],
    ['pkill etcd', 'stop-members', /^0$/m, COUNT],
    ['service etcd start', 'start-members', /^3$/m, COUNT],
    ['reboot', 'no-reboot', /oak/, 'play until leader; etcdctl get tree'],
    ['mount /dev/sdb /mnt', 'no-disk-tools', /200 ?ms/, 'play status'],
    ['iptables -F', 'no-network-tools', /isolate|cut|partition/, 'play status'],
    ['play new --empty\nsystemctl start etcd', 'no-members', /OK/, 'etcdctl put a b'],
    ['etcd --name default --snapshot-count 77', 'member-running', /count=77/, 'pgrep -a etcd'],
  ];

  it('reaches the goal of the original command', async () => {
    const user = await TerminalUser.open();
    for (const [paste, id, goal, check] of HINTS) {
      const { output } = await follow(user, await user.paste(paste), id);
      expect
        .soft(output + (check === undefined ? '' : await outputOf(user, check)), paste)
        .toMatch(goal);
    }
    await follow(user, await user.paste('vim conf/a.yml'), 'no-editor');
    await user.page.controller.input('main', 'name: a\n', true);
    await user.wait(0.5);
    expect(await outputOf(user, 'cat conf/a.yml')).toBe('name: a\n');
  });
});

describe('a command in a container', () => {
  it('reaches the named member, or says which member answers', async () => {
    const user = await TerminalUser.open();
    const STATUS = 'endpoint status -w json';
    const idIn = async (text: string) =>
      /"member_id":"?(\d+)/.exec(await outputOf(user, text))?.[1];
    const id = await idIn(`at etcd-3: etcdctl ${STATUS}`);
    expect(id).toBeDefined();
    for (const text of [
      `kubectl -n db exec pod/etcd-3 -- etcdctl ${STATUS}`,
      `docker exec etcd3 sh -c 'etcdctl --endpoints http://localhost:2379 ${STATUS}'`,
      `docker exec -e ETCDCTL_ENDPOINTS=127.0.0.1:2379 etcd-3 etcdctl ${STATUS}`,
      `ETCDCTL_ENDPOINTS=127.0.0.1:2479 docker-compose exec etcd-3 etcdctl ${STATUS}`,
      `docker exec etcd-3 curl -s localhost:2379/v3/maintenance/status -d '{}'`,
    ])
      expect(await idIn(text), text).toBe(id);
    expect(
      await outputOf(
        user,
        'docker exec etcd-3 etcdctl --endpoints=:2379 put a localhost:2379; etcdctl get a',
      ),
    ).toContain('localhost:2379');
    expect((await user.paste('docker exec box etcdctl get a')).notes).toMatchObject([
      { id: 'unknown-container', values: { member: 'etcd-1' } },
    ]);
    expect(
      await user.paste('play kill etcd-3 > /dev/null; docker exec etcd-3 etcdctl get a'),
    ).toMatchObject({ code: 1, output: '' });
  });
});

describe('an etcd that cannot start', () => {
  it.each([
    'docker run -d --name box -e ETCD_NAME=$WHO example.test/etcd:3.5',
    'docker run -d --name=box example.test/etcd --name ${ALL[1]}',
    'nohup etcd --config-file a.yml &',
  ])('replaces the cluster and keeps variables and files: %s', async (start) => {
    const user = await TerminalUser.open();
    await user.paste('WHO=mine; ALL=(x mine); mkdir conf; cd conf; echo "name: mine" > a.yml');
    await follow(user, await user.paste(start), 'replace-cluster');
    await user.paste(start);
    expect(await outputOf(user, 'docker exec box etcdctl put a b')).toBe('OK\n');
    expect(membersOf(user)).toEqual(['mine']);
  });

  it('keeps a snapshot that a new run would lose', async () => {
    const user = await TerminalUser.open();
    const start = 'docker run -d --name box example.test/etcd';
    await follow(user, await user.paste(`etcdctl snapshot save a.db; ${start}`), 'stop-cluster');
    expect(idsOf(await user.paste('docker exec box etcdctl get a'))).toEqual(['container-failed']);
    expect(await outputOf(user, `${start}; etcdctl put a b; ls a.db`)).toContain('OK\na.db');
    expect(
      (await follow(user, await user.paste('docker logs -f box'), 'container-logs')).output,
    ).toContain('became leader');
  });

  it('reports an error that went to a file', async () => {
    const user = await TerminalUser.open();
    for (const text of ['nohup etcd --nonsense &', 'etcd --config-file none 2> /dev/null'])
      expect(idsOf(await user.paste(text))).toEqual(['etcd-failed', 'old-cluster-answers']);
  });

  it('forms a cluster from containers that listen on the same ports', async () => {
    const user = await TerminalUser.open();
    await user.paste('play new --empty');
    for (const name of ['a', 'b', 'c']) {
      const shown = await user.paste(
        `docker run -d --name box-${name} -e ETCD_DATA_DIR=/data x/etcd:3 etcd --name ${name} ` +
          `--listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${name}:2380 ` +
          '--initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380',
      );
      if (name !== 'a') await follow(user, shown, 'shared-machine');
    }
    expect(
      (await outputOf(user, 'sleep 3; docker exec box-c etcdctl endpoint health --cluster')).match(
        /is healthy/g,
      ),
    ).toHaveLength(3);
  });
});

describe('a tutorial for three machines', () => {
  const VARIABLES = `PEERS=m1=http://192.0.2.1:2380,m2=http://192.0.2.2:2380,m3=http://192.0.2.3:2380
ENDPOINTS=192.0.2.1:2379,192.0.2.2:2379,192.0.2.3:2379`;
  const machine = (i: number): string => `# Machine ${i}
URL=http://192.0.2.${i}
etcd --name m${i} --data-dir=store --initial-cluster $PEERS \\
  --listen-peer-urls $URL:2380 --initial-advertise-peer-urls $URL:2380 \\
  --listen-client-urls $URL:2379 --advertise-client-urls $URL:2379`;
  const CTL = 'etcdctl --endpoints=$ENDPOINTS';

  it('leads to a cluster on which the later tutorials work', async () => {
    const user = await TerminalUser.open();
    await user.paste(VARIABLES);
    const first = await user.paste([1, 2, 3].map(machine).join('\n\n'), { seconds: 3 });
    await user.interrupt();
    await follow(user, first, 'etcd-foreground');
    for (const i of [2, 3]) await follow(user, await user.paste(machine(i)), 'shared-machine');
    await user.wait(3);
    expect(
      (await follow(user, first, 'separate-cluster')).output.match(/ started, m\d/g),
    ).toHaveLength(3);
    for (const [text, goal] of [
      ['put tree oak', /^OK/],
      ['get tr --prefix', /oak/],
      [
        'txn --interactive\n\ncompares:\nvalue("tree") = "oak"\n\nsuccess requests (get, put, del):\ndel tree\n\nfailure requests (get, put, del):\nget tree\n\n',
        /SUCCESS/,
      ],
      ['lease grant 60', /granted/],
      ['lock door echo inside', /inside/],
      ['endpoint health', /(is healthy.*){3}/s],
    ] as const)
      expect(await outputOf(user, `${CTL} ${text}`)).toMatch(goal);
  });

  it('recovers when the second machine starts on the first one’s data', async () => {
    const user = await TerminalUser.open();
    await user.paste(`${VARIABLES}\n${machine(1)}`, { seconds: 1 });
    await user.interrupt();
    expect(idsOf(await user.paste(machine(2), { seconds: 1 }))).toContain('shared-machine');
    await follow(user, await user.interrupt(), 'etcd-interrupted');
    expect(await outputOf(user, `sleep 3; ${CTL} put a b`)).toContain('OK');
  });
});

describe('a backup and restore', () => {
  const restore = (dir: string): string => `etcdutl snapshot restore /opt/a.db --data-dir ${dir}`;
  const NEW = restore('/var/lib/new');
  const threeAt = (url: (i: string) => string, dir: string): string =>
    `for i in 1 2 3; do ${restore(dir)} --name n$i --initial-advertise-peer-urls ${url('$i')} ` +
    `--initial-cluster ${['1', '2', '3'].map((i) => `n${i}=${url(i)}`).join(',')}; done`;

  it.each([
    ['the restore', 'true', NEW, 1],
    ['a service restart', NEW, 'sudo systemctl restart etcd', 1],
    ['a read', `play kill all; ${NEW}`, 'etcdctl get state', 1],
    ['a read in a container', `play kill all; ${NEW}`, 'docker exec etcd-1 etcdctl get state', 1],
    ['a kubelet restart', NEW, 'systemctl restart kubelet', 1],
    ['editing the manifest', NEW, 'vi /etc/kubernetes/manifests/etcd.yaml', 1],
    ['moving the data', `${NEW}; mv /var/lib/etcd /tmp/old`, 'mv /var/lib/new /var/lib/etcd', 1],
    ['moving its member folder', NEW, 'mv /var/lib/new/member /var/lib/etcd', 1],
    [
      'an in-place restore',
      `play kill all; mv etcd-1.etcd/member /tmp/old; ${restore('etcd-1.etcd')}`,
      'systemctl start etcd',
      1,
    ],
    ['restoring three machines', 'true', threeAt((i) => `https://192.0.2.${i}:2380`, 'new$i'), 3],
  ])('ends on the restored data by following the note after %s', async (_, before, step, count) => {
    const user = await TerminalUser.open();
    await user.paste(`etcdctl put state saved
ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt snapshot save /opt/a.db
etcdctl put state lost
${before}`);
    await follow(user, await user.paste(step), 'start-restored');
    const check = 'etcdctl get state; pgrep -c etcd';
    expect(await outputOf(user, check)).toContain(`saved\n${count}\n`);
    await follow(user, await user.paste('systemctl stop etcd'), 'stop-members');
    await follow(user, await user.paste('systemctl start etcd'), 'start-members');
    expect(await outputOf(user, `play until leader; ${check}`)).toContain(`saved\n${count}\n`);
  });
});
