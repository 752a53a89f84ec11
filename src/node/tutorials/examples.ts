/**
 * Our own examples of the commands that etcd tutorials teach, in the shapes that people paste: with
 * prompts, line numbers, sample output and typos.
 */

/**
 * `works`: runs, and prints the expected text, if any. `explained`: does not apply here or contains
 * a mistake, and the output or a note says why.
 */
export type ExampleSupport = 'works' | 'explained';

export interface Example {
  readonly id: string;
  /** Text to paste, including prompts and line numbers. */
  readonly paste: string;
  readonly outcome: ExampleSupport;
  /** Strings that the output or the notes must contain. `ID` matches 16 hexadecimal digits. */
  readonly says: readonly string[];
  /** Virtual milliseconds to wait afterward. */
  readonly wait?: number;
  /** Conflicts with running members, so the reader follows the note and pastes it again. */
  readonly conflicts?: true;
  /** Runs until Ctrl-C, and is interrupted at the end of its section. */
  readonly watches?: true;
}

/** Examples that run in order on one cluster. */
export interface TutorialSection {
  readonly title: string;
  readonly nodes: 1 | 3;
  readonly v2?: true;
  readonly examples: readonly Example[];
}

const ok = (id: string, paste: string, ...says: string[]): Example => ({
  id,
  paste,
  outcome: 'works',
  says,
});
const explained = (id: string, paste: string, ...says: string[]): Example => ({
  id,
  paste,
  outcome: 'explained',
  says,
});

/** Virtual ms to wait for a cluster to start. */
const STARTED = 3000;

/** An example that starts servers on the ports of the running members. */
const starts = (id: string, paste: string, ...says: string[]): Example => ({
  ...ok(id, paste, ...says),
  conflicts: true,
  wait: STARTED,
});
const watches = (id: string, paste: string, ...says: string[]): Example => ({
  ...ok(id, paste, ...says),
  watches: true,
});

/** Creates a folder with a config file for each of three members. */
const CONFIG_FILES = [1, 2, 3]
  .map((i) => {
    const [peer, client] = [`http://127.0.0.1:2${i + 2}80`, `http://127.0.0.1:2${i + 2}79`];
    return [
      `mkdir rack${i}; cat > rack${i}/member.yml <<'EOF'`,
      `name: etcd-${i}`,
      'initial-cluster-state: new',
      'initial-cluster-token: etcd-cluster-my',
      'initial-cluster: etcd-1=http://127.0.0.1:2380,etcd-2=http://127.0.0.1:2480,etcd-3=http://127.0.0.1:2580',
      `initial-advertise-peer-urls: ${peer}`,
      `listen-peer-urls: ${peer}`,
      `advertise-client-urls: ${client}`,
      `listen-client-urls: ${client}`,
      'data-dir: state',
      'EOF',
    ].join('\n');
  })
  .join('\n');

const INSTALLED = 'are already installed';
const NO_CONTAINERS = 'there are no containers here';
const NOHUP = "nohup: ignoring input and appending output to 'nohup.out'";
const NO_LEASE = 'Error: etcdserver: requested lease not found';

const IMAGE = 'quay.io/coreos/etcd:v3.5.16';
const IN_CONTAINER = 'docker exec store /usr/local/bin';
const ROOT = 'root@depot:/srv/kv#';
const USER = 'mei@lab-2-41-debian:~$';
const SERVER = 'http://127.0.0.1:2379';
const KEYS = `${SERVER}/v2/keys`;

export const TUTORIAL_SECTIONS: readonly TutorialSection[] = [
  {
    title: 'Docker and a first key',
    nodes: 1,
    examples: [
      explained(
        'docker-prepare',
        `docker volume create store-disk\n\ndocker newtork create shop\n\ndocker image pull ${IMAGE}`,
        NO_CONTAINERS,
      ),
      starts(
        'docker-run',
        [
          'docker container run',
          '  -p 2380:2380',
          '  -p 2379:2379',
          '  -v store-disk:/disk',
          '  --network shop',
          '  --name store',
          '  --privileged',
          `  -d ${IMAGE}`,
          '    /usr/local/bin/etcd',
          '    --listen-client-urls http://0.0.0.0:2379',
          '    --advertise-client-urls http://0.0.0.0:2379',
          '    --data-dir /disk',
          '    --name solo',
        ].join(' \\\n'),
        'starts etcd directly',
      ),
      ok(
        'docker-health',
        `${IN_CONTAINER}/etcdctl endpoint health`,
        'is healthy: successfully committed proposal: took = ',
      ),
      ok(
        'docker-put',
        `${IN_CONTAINER}/etcdctl put fruit fig\n${IN_CONTAINER}/etcdctl get fruit`,
        'OK\nfruit\nfig\n',
      ),
      ok('etcdutl-version', `${IN_CONTAINER}/etcdutl version`, 'etcdutl version: 3.5'),
      ok(
        'etcdctl-version',
        `${IN_CONTAINER}/etcdctl version`,
        'etcdctl version: 3.5',
        'API version: 3.5',
      ),
      ok(
        'etcd-version',
        `${IN_CONTAINER}/etcd --version`,
        'etcd Version: 3.5',
        'Git SHA:',
        'Go Version:',
        'Go OS/Arch:',
      ),
      explained('docker-other', 'docker image pull example/key-browser:2.0', NO_CONTAINERS),
    ],
  },
  {
    title: 'Keys, leases and watches',
    nodes: 1,
    examples: [
      ok('windows-help', './etcdctl.exe h', 'etcdctl', 'put'),
      ok('bash-variable', 'export ETCDCTL_API=3'),
      ok('powershell-variable', '$Env:ETCDCTL_API=3'),
      ok(
        'quoted-session',
        '> $ etcdctl version\n> etcdctl version: 3.4.23\n> API version: 3.4',
        'etcdctl version: ',
      ),
      ok('put', '$ etcdctl put tea mint\nOK', 'OK\n'),
      ok('get', '$ etcdctl get tea', 'tea\nmint\n'),
      ok('get-value', '$ etcdctl get tea --print-value-only', 'mint\n'),
      ok('get-prefix', '$ etcdctl get te --prefix', 'tea\nmint\n'),
      ok('get-hex', '$ etcdctl get tea --hex', '\\x74\\x65\\x61\n\\x6d\\x69\\x6e\\x74\n'),
      ok('del', '$ etcdctl del tea\n1', '1\n'),
      ok('del-prefix', '$ etcdctl del te --prefix', '0\n'),
      ok(
        'put-tree',
        ['/shop', '/shop/till', '/shop/aisle', '/shop/aisle/jam', '/shop/door', '/']
          .map((key) => `$ etcdctl put ${key} open`)
          .join('\n'),
        'OK\n'.repeat(6),
      ),
      ok(
        'list-children',
        '$ etcdctl get /shop/ --keys-only --prefix\n/shop/aisle',
        '/shop/aisle\n\n/shop/aisle/jam\n\n/shop/door\n\n/shop/till\n',
      ),
      ok('list-tree', '$ etcdctl get /shop --keys-only --prefix ', '/shop\n\n/shop/aisle\n'),
      ok(
        'lease-grant',
        '$ etcdctl lease grant 15\nlease 694d7a11c0ffee04 granted with TTL(15s)',
        'lease ID granted with TTL(15s)',
      ),
      ok('lease-last', '$ etcdctl put offer plums --lease=694d7a11c0ffee04', NO_LEASE),
      ok(
        'lease-expiry',
        'LEASE=$(etcdctl lease grant 8 | cut -d" " -f2); etcdctl put offer pears --lease=$LEASE; etcdctl get offer; sleep 12; etcdctl get offer',
        'OK\noffer\npears\n',
      ),
      watches(
        'watch-prefix',
        '$ etcdctl watch /tills/ --prefix',
        'PUT\n/tills/east\nopen\n',
        'DELETE\n/tills/east\n\n',
      ),
      ok(
        'lease-register',
        "$ LEASE=$(etcdctl lease grant 30 | awk '{print $2}'); etcdctl put /tills/east open --lease=$LEASE",
        'OK',
      ),
      ok(
        'lease-renew',
        '$ timeout 45 etcdctl lease keep-alive $LEASE; sleep 35',
        'lease ID keepalived with TTL(30)',
      ),
    ],
  },
  {
    title: 'Installation and the log',
    nodes: 1,
    examples: [
      explained(
        'download',
        'wget https://github.com/etcd-io/etcd/releases/download/v3.5.16/etcd-v3.5.16-linux-arm64.tar.gz',
        INSTALLED,
      ),
      explained(
        'unpack',
        'tar zxvf etcd-v3.5.16-linux-arm64.tar.gz\nln -s etcd-v3.5.16-linux-arm64 current',
        INSTALLED,
      ),
      starts(
        'nohup',
        "nohup ./etcd --advertise-client-urls 'http://localhost:2379' --listen-client-urls 'http://0.0.0.0:2379' &",
        NOHUP,
      ),
      ok(
        'log-less',
        'less nohup.out',
        '"local-member-id":"8e9e05c52164694d","cluster-id":"cdf818194e3a8c32"',
        'switched to configuration voters=(10276657743932975437)',
      ),
      ok('log-grep', 'grep "starting an etcd server" nohup.out', '"msg":"starting an etcd server"'),
      ok(
        'log-election',
        "grep raft nohup.out | jq -r .msg | grep -A20 'new election'",
        '8e9e05c52164694d is starting a new election at term 1\n8e9e05c52164694d became pre-candidate at term 1\n8e9e05c52164694d received MsgPreVoteResp from 8e9e05c52164694d at term 1\n',
        '8e9e05c52164694d became candidate at term 2\n8e9e05c52164694d received MsgVoteResp from 8e9e05c52164694d at term 2\n',
        '8e9e05c52164694d became leader at term 2\nraft.node: 8e9e05c52164694d elected leader 8e9e05c52164694d at term 2\n',
      ),
      ok(
        'log-cat',
        'cat nohup.out',
        '"msg":"published local member to cluster through raft"',
        '"msg":"ready to serve client requests"',
      ),
      ok(
        'root-session',
        `${ROOT} ./etcdctl put store etcd\nOK\n${ROOT} ./etcdctl get store\nstore\netcd\n${ROOT} ./etcdctl del store\n1\n${ROOT} ./etcdctl get store\n${ROOT}`,
        'OK\nstore\netcd\n1\n',
      ),
      watches(
        'root-watch',
        `${ROOT} ./etcdctl watch "/orders/" --prefix`,
        'PUT\n/orders/18\n{paid}\n',
        'DELETE\n/orders/18\n\n',
      ),
      ok(
        'root-put',
        `${ROOT} ./etcdctl put "/orders/17" "{2...4}"\nOK\n${ROOT} ./etcdctl put "/orders/18" "{new}"\nOK`,
        'OK\nOK\n',
      ),
      ok('root-get', `${ROOT} ./etcdctl get "/orders/17"`, '/orders/17\n{2...4}\n'),
      ok(
        'root-get-prefix',
        `${ROOT} ./etcdctl get "/orders" --prefix`,
        '/orders/17\n{2...4}\n/orders/18\n{new}\n',
      ),
      ok(
        'root-del',
        `${ROOT} ./etcdctl put "/orders/18" "{paid}"\nOK\n${ROOT} ./etcdctl del "/orders/18"\n1`,
        'OK\n1\n',
      ),
    ],
  },
  {
    title: 'Revisions and the gateway',
    nodes: 1,
    examples: [
      ok('prompted-variable', '$ export ETCDCTL_API=3'),
      ok('local-binary', '$ ./etcdctl put pen red\nOK\n$ ./etcdctl get pen\nred', 'OK\npen\nred\n'),
      ok('value-only', '$ etcdctl get --print-value-only pen', 'red\n'),
      ok(
        'old-revision',
        '$ etcdctl put pencil soft; etcdctl put pen blue; etcdctl put pencil hard; etcdctl get --rev=3 --prefix pen ',
        'pen\nred\npencil\nsoft\n',
      ),
      ok('compact', '$ etcdctl compact 4\ncompacted revision 4', 'compacted revision 4'),
      ok(
        'compacted',
        '$ etcdctl get --rev=3 pen',
        'Error: etcdserver: mvcc: required revision has been compacted',
      ),
      ok(
        'long-lease',
        '$ etcdctl lease grant 300\nlease 694d7a11c0ffee09 granted with TTL(300s)',
        'granted with TTL(300s)',
      ),
      ok('lease-first', '$ etcdctl put --lease=694d7a11c0ffee09 pen lent', NO_LEASE),
      ok('base64', 'echo -n ink | base64; echo d2V0 | base64 -d', 'aW5r\nwet'),
      ok(
        'gateway-alpha',
        'curl -L http://localhost:2379/v3alpha/kv/range \\\n\t-X POST -d \'{"key": "aW5r"}\'\n# {"header":{"revision":"5"}}',
        '404 page not found',
      ),
      ok(
        'gateway-put',
        'curl -L http://localhost:2379/v3/kv/put -X POST -d \'{"key": "aW5r", "value": "d2V0"}\'',
        '"revision":"6"',
      ),
      ok(
        'gateway-range',
        'curl -L http://localhost:2379/v3/kv/range -X POST -d \'{"key": "aW5r"}\' | jq -r ".kvs[0].value | @base64d"',
        'wet\n',
      ),
    ],
  },
  {
    title: 'A cluster from files and scripts',
    nodes: 3,
    examples: [
      explained('clone', '4  git clone https://git.example.com/mirror/etcd.git', INSTALLED),
      explained('unpack-go', 'tar -C /opt -xzf go1.22.7.linux-arm64.tar.gz', INSTALLED),
      ok('go-path', 'export PATH=$PATH:/opt/go/bin # 加入编译器\nexport GOPATH=~/build'),
      explained('go-env', '$ go env -w CGO_ENABLED=0', 'runs only shell scripts'),
      ok('profile', '$ echo "export CGO_ENABLED=0" >> ~/.profile\n$ source ~/.profile'),
      starts(
        'enable-v2',
        'nohup ./etcd --enable-v2 --advertise-client-urls http://localhost:2379 --listen-client-urls http://0.0.0.0:2379 --data-dir ./trial/ &',
        NOHUP,
      ),
      ok(
        'data-dir',
        `curl ${KEYS}/probe -XPUT -d value=up; ls trial/member`,
        '"action":"set"',
        'snap\nwal\n',
      ),
      explained('unknown-flag', './etcd --enable-v3', 'flag provided but not defined: -enable-v3'),
      ok('config-files', CONFIG_FILES),
      starts(
        'numbered-script',
        [
          '#!/bin/bash',
          'racks=("rack1" "rack2" "rack3")',
          'top=$(pwd)',
          'for rack in ${racks[@]}',
          'do',
          '    cd ${top}/${rack}',
          '    nohup ./etcd --config-file=member.yml &',
          '    echo "$rack: $?"',
          'done',
        ]
          .map((line, index) => `${index + 1}  ${line}`)
          .join('\n'),
        'rack3: 0\n',
        NOHUP,
      ),
      explained('chmod', '1  chmod +x racks.sh', 'read and run every file'),
      ok(
        'member-list',
        'mei@mei-Laptop-14:~/work/kv_trial/rack1$ ./etcdctl member list',
        '470f778210a711ed, started, etcd-3, http://127.0.0.1:2580, http://127.0.0.1:2579, false\n47a42fb96a975854, started, etcd-1, http://127.0.0.1:2380, http://127.0.0.1:2379, false\n72ab37cc61e2023b, started, etcd-2, http://127.0.0.1:2480, http://127.0.0.1:2479, false\n',
      ),
      ok('health-link', 'curl -L <http://127.0.0.1:2579/health>', '"health":"true"'),
      ok(
        'version-link',
        'curl -L <http://127.0.0.1:2479/version>',
        '"etcdserver":"3.5',
        '"etcdcluster":"3.5.0"',
      ),
      ok('version-curl', `${USER} curl -L ${SERVER}/version`, '"etcdserver":"3.5'),
      ok(
        'version-httpie',
        `1  ${USER} http ${SERVER}/version\n2  HTTP/1.1 200 OK`,
        'HTTP/1.1 200 OK',
        '"etcdserver": "3.5',
      ),
    ],
  },
  {
    title: 'The v2 API',
    nodes: 1,
    v2: true,
    examples: [
      ok(
        'v2-set',
        `curl <${KEYS}/sign> -XPUT -d value="Back soon"`,
        '"action":"set"',
        '"value":"Back soon"',
      ),
      ok('v2-get', `curl <${KEYS}/sign>`, '"action":"get"', '"value":"Back soon"'),
      ok(
        'v2-replace',
        `curl <${KEYS}/sign> -XPUT -d value="Come in"`,
        '"prevNode"',
        '"value":"Come in"',
      ),
      ok('v2-delete', `curl <${KEYS}/sign> -XDELETE`, '"action":"delete"', '"prevNode"'),
      explained(
        'v2-old-port',
        '→ shop curl http://127.0.0.1:4001/v2/keys/sign -XPUT -d value="Sold out"',
        'Failed to connect to 127.0.0.1 port 4001',
      ),
      ok(
        'v2-headers',
        `curl -i ${KEYS}/`,
        'X-Etcd-Cluster-Id',
        'X-Etcd-Index',
        'X-Raft-Index',
        'X-Raft-Term',
      ),
      ok('v2-ttl', `curl <${KEYS}/oven> -XPUT -d value=hot -d ttl=9`, '"expiration"', '"ttl":9'),
      watches('v2-wait', `curl <${KEYS}/oven?wait=true>`, '"action":"set"', '"value":"cold"'),
      ok('v2-wake', `curl ${KEYS}/oven -XPUT -d value=cold`, '"value":"cold"'),
      ok('v2-mkdir', `curl <${KEYS}/shelf> -XPUT -d dir=true`, '"action":"set"', '"dir":true'),
      ok('v2-list', `curl <${KEYS}/shelf>`, '"key":"/shelf"'),
      ok('v2-recursive', `curl <${KEYS}/shelf?recursive=true>`, '"key":"/shelf"'),
      // The unquoted ampersand ends the command, so it does not wait.
      ok('v2-ampersand', `curl ${KEYS}/shelf?recursive=true&wait=true`, '"key":"/shelf"'),
      ok('v2-rmdir', `curl '${KEYS}/shelf?dir=true' -XDELETE`, '"action":"delete"'),
      ok(
        'v2-in-order',
        `curl ${KEYS}/tickets -XPOST -d value=first`,
        '"action":"create"',
        '/tickets/000000000000000',
      ),
      ok(
        'v2-hidden',
        `curl ${KEYS}/_safe -XPUT -d value=1; curl ${KEYS}/`,
        '"key":"/_safe"',
        '"dir":true',
      ),
      ok(
        'httpie-set',
        `http PUT ${KEYS}/menu value=="soup, bread"`,
        '"action": "set"',
        '"value": "soup, bread"',
      ),
      ok('httpie-get', `1  ${USER} http GET ${KEYS}/menu`, '"action": "get"'),
      ok(
        'httpie-replace',
        `http PUT ${KEYS}/menu value=="chef's choice"`,
        '"prevNode"',
        "chef's choice",
      ),
      ok('httpie-delete', `http DELETE ${KEYS}/menu`, '"action": "delete"'),
      {
        ...ok('httpie-ttl', `http PUT ${KEYS}/sale value=="Ends in seconds" ttl==3`, '"ttl": 3'),
        wait: 5000,
      },
      ok('httpie-expired', `http ${KEYS}/sale`, '"errorCode": 100', '"message": "Key not found"'),
      ok(
        'httpie-swap',
        `http PUT ${KEYS}/door value==shut; http PUT ${KEYS}/door prevValue==shut value==ajar`,
        '"action": "compareAndSwap"',
      ),
      ok(
        'httpie-swap-fails',
        `http PUT ${KEYS}/door prevValue==shut value==ajar`,
        '"errorCode": 101',
        '[shut != ajar]',
      ),
      ok('v2-members', `curl ${SERVER}/v2/members`, '"members":[', '"peerURLs"'),
      ok('v2-stats', `curl ${SERVER}/v2/stats/self`, '"state"'),
      ok('v2-wrong-path', `curl ${SERVER}/v2/stat/self`, '404 page not found'),
    ],
  },
];
