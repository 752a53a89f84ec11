/** Advice for configurations with which a member does not start. */

import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  COMPARE_FILES,
  EXITS,
  LIST_SOCKETS,
  READ_LOG,
  UNIT_MAY_SET_IT,
} from '#analysis/findings/advice/zh-CN/config/shared.ts';

export const startup: RuleAdvice = {
  'config-published-port': {
    title: ['{member} 和 {peer} 都发布了端口 {port}', '两个容器发布了同一个端口'],
    what: [
      '主机上的一个端口只能由一个容器发布，因此 Docker 不会启动 {member}。',
      '它会报错：`{error}`。',
    ],
    check: [{ text: '找出占用该端口的容器。', command: 'docker ps --filter publish={port}' }],
    fix: [
      {
        text:
          '为每个成员分配不同的主机端口，例如 `22379:2379`。同一个 Docker ' +
          '网络中的容器无需发布端口即可互相访问。',
      },
    ],
  },
  'config-variable-conflict': {
    title: ['{member} 同时设置了 `--{flag}` 和 `{variable}`', '参数与对应的环境变量冲突'],
    what: [
      '从 3.4 开始，只要同时设置了参数和对应的环境变量，即使两者的值相同，etcd 也不会启动。',
      EXITS,
    ],
    check: [READ_LOG],
    fix: [
      {
        text:
          '从命令行中删除 `--{flag}`，etcd 会直接读取 `{variable}`。' +
          '其他同时设置了环境变量的参数也要这样处理。',
      },
    ],
  },
  'config-undefined-flag': {
    title: ['{member} 的启动参数中有 etcd 不支持的参数', '启动参数中有 etcd 不支持的参数'],
    what: [EXITS, '镜像中的 etcd 版本是 {imageVersion}。'],
    check: [{ text: '列出已安装版本支持的参数。', command: 'etcd --help' }],
    fix: [
      {
        text:
          '更正参数的拼写；如果此版本已不再支持该参数，请删除它。在 YAML 列表中，每一项应写成 ' +
          '`--flag=value`。',
      },
    ],
  },
  'config-listen-host-name': {
    title: ['{member} 的 `--{flag}` 中使用了主机名', '监听 URL 中使用了主机名'],
    what: ['监听 URL 只能使用 IP 地址或 `localhost`。', EXITS],
    check: [READ_LOG],
    fix: [{ text: '改为监听本机的 IP 地址或 `0.0.0.0`。对外公布的 URL 中可以保留主机名。' }],
  },
  'config-no-advertised-url': {
    title: ['{member} 缺少 `--advertise-client-urls`', '缺少 `--advertise-client-urls`'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    check: [READ_LOG],
    fix: [{ text: '将 `--advertise-client-urls` 设为其他机器上的客户端能够访问该成员的地址。' }],
  },
  'config-timing': {
    title: ['{member} 的选举超时相对于心跳间隔太短', '选举超时相对于心跳间隔太短'],
    what: [
      '选举超时为 {election} ms，但 {heartbeat} ms 的心跳间隔要求它至少为 {minimum} ms。',
      EXITS,
    ],
    check: [
      {
        text:
          '比较所有成员配置中的 `--heartbeat-interval` 和 `--election-timeout`，' +
          '各成员的值应当一致。',
      },
    ],
    fix: [
      {
        text: '设置 `--election-timeout={recommended}`，或者把心跳间隔缩短到接近成员之间的往返时间。',
      },
    ],
  },
  'config-rejected': {
    title: ['etcd 拒绝了 {member} 的一项设置', 'etcd 拒绝了一项设置'],
    what: [EXITS],
    check: [{ text: '查看该参数接受哪些值。', command: 'etcd --help' }],
    fix: [
      {
        text:
          '更正引用的那一行，然后重新启动该成员。布尔参数应写成 `--flag=true`，URL 应写成 ' +
          '`scheme://host:port`。',
      },
    ],
  },
  'config-no-certificate': {
    title: ['{member} 监听 HTTPS，但没有配置证书', 'HTTPS 监听地址没有配置证书'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    check: [READ_LOG],
    fix: [
      {
        text:
          '设置 `--{certFlag}` 和 `--{keyFlag}`。在配置文件中，`cert-file` 和 `key-file` ' +
          '要写在 `client-transport-security` 或 `peer-transport-security` 之下。',
      },
      {
        text: '如果不需要 TLS，请在监听 URL、对外公布的 URL 和 `--initial-cluster` 中都使用 `http://`。',
      },
    ],
  },
  'config-key-pair': {
    title: ['{member} 缺少 `--{flag}`', '缺少证书或私钥'],
    what: ['HTTPS 监听地址同时需要证书和对应的私钥。', EXITS],
    check: [READ_LOG],
    fix: [{ text: '设置 `--{flag}`，然后重新启动该成员。' }],
  },
  'config-foreign-listener': {
    title: ['{member} 监听了 {peer} 的地址', '有成员监听了另一个成员的地址'],
    what: [
      '`--{flag}` 中是 {host}，但在 `--initial-cluster` 中 {member} 的地址是 {ownHost}。',
      EXITS,
    ],
    check: [{ text: '列出本机的地址。', command: 'ip -brief address' }],
    fix: [{ text: '把监听 URL 中的 {host} 改为 {ownHost}。' }],
  },
  'config-shared-port': {
    title: ['{member} 无法监听 {address}', '两个监听地址互相冲突'],
    what: [
      '{peer} 在同一台机器上运行，也使用这个端口。',
      '它在 `--{ownFlag}` 中的另一个 URL 已经包含了这个地址。',
      EXITS,
    ],
    check: [LIST_SOCKETS],
    fix: [
      {
        text:
          '在监听 URL、对外公布的 URL 和 `--initial-cluster` 中，为 {member} 分配与 {peer} ' +
          '不同的端口。',
      },
      {
        text:
          '从 `--{ownFlag}` 中删除重叠的 URL，或修改它的端口。`0.0.0.0` 包含所有地址，' +
          '`localhost` 就是 `127.0.0.1`。',
      },
    ],
  },
  'config-shared-data-dir': {
    title: ['{member} 和 {peer} 使用了同一个数据目录', '两个成员使用了同一个数据目录'],
    what: ['先启动的成员会锁住数据库文件，另一个成员会一直等待这把锁，无法处理请求。'],
    check: [{ text: '在各成员的日志中查找 `db file is flocked by another process`。' }],
    fix: [
      {
        text:
          '为每个成员指定各自的 `--data-dir`，为每个容器分配各自的卷。' +
          '现有目录应留给创建它的那个成员。',
      },
    ],
  },
  'config-name-not-listed': {
    title: ['`--initial-cluster` 中没有 {member}', '`--initial-cluster` 中没有该成员'],
    what: [
      '该成员的名称是 `{name}`，而列表中是 {names}。',
      '`{spacedName}` 前面的空格会被当作名称的一部分。',
      '首次启动时，etcd 会退出并报错：`{error}`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [COMPARE_FILES],
    fix: [
      { text: '设置 `--name={listedName}`，这是列表中与该成员的 peer URL 对应的名称。' },
      { text: '确保 `--name` 与 `--initial-cluster` 中的某个名称完全一致，并且列表中没有空格。' },
    ],
  },
  'config-url-not-listed': {
    title: [
      '{member} 的 peer URL 与它在 `--initial-cluster` 中的条目不一致',
      'peer URL 与 `--initial-cluster` 中的条目不一致',
    ],
    what: [
      '该成员公布的是 {advertised}，而列表中 `{name}` 对应的是 {listed}。',
      '首次启动时，etcd 会退出并报错：`{error}`。',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [{ text: '确认 `--name` 是这台机器的名称，而不是从其他成员的配置中复制来的。' }],
    fix: [
      {
        text:
          '让 `--initial-advertise-peer-urls` 与该成员在 `--initial-cluster` ' +
          '中的条目使用相同的协议、主机和端口。',
      },
    ],
  },
  'config-duplicate-url': {
    title: [
      '{member} 的 `--initial-cluster` 中 {url} 出现了两次',
      '`--initial-cluster` 中有重复的 URL',
    ],
    what: ['每个成员都需要有自己的 peer URL。', EXITS],
    check: [COMPARE_FILES],
    fix: [{ text: '为每个条目填写对应成员的地址，并在所有成员上使用更正后的列表。' }],
  },
  'config-duplicate-name': {
    title: ['有两个成员都叫 {member}', '有两个成员的名称相同'],
    what: ['两者对应 `--initial-cluster` 中的同一个条目，而另有一个条目没有对应的配置。'],
    check: [COMPARE_FILES],
    fix: [{ text: '让每台机器使用它自己在 `--initial-cluster` 中的名称和 URL。' }],
  },
  'config-nothing-to-join': {
    title: ['所有成员都被设置为加入现有集群'],
    what: [
      '设置 `--initial-cluster-state=existing` 后，' +
        '没有数据的成员会向运行中的其他成员获取成员列表，但没有任何成员负责创建集群。',
      EXITS,
    ],
    doubt: '已有数据的成员会忽略这个参数。任意一个成员的日志都可以确认这一点。',
    check: [READ_LOG],
    fix: [
      {
        text: '首次启动新集群时，在所有成员上设置 `--initial-cluster-state=new`。',
        warning: '这会创建一个空集群。如果集群以前有数据，请不要这样做。',
      },
    ],
  },
  'config-bitnami-password': {
    title: ['没有设置密码，Bitnami 镜像不会启动 {member}', '没有设置密码，Bitnami 镜像不会启动'],
    what: [
      '除非设置了 `ETCD_ROOT_PASSWORD` 或 `ALLOW_NONE_AUTHENTICATION`，' +
        '否则它的启动脚本会直接退出。',
    ],
    check: [READ_LOG],
    fix: [
      {
        text: '设置 `ETCD_ROOT_PASSWORD`。仅在开发环境中可以改为设置 `ALLOW_NONE_AUTHENTICATION=yes`。',
      },
    ],
  },
};
