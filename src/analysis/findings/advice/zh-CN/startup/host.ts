import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import {
  LISTEN_LOCALLY,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const LIST_ADDRESSES: Step = { text: '列出本机的地址。', command: 'ip -brief address' };

const FIND_LOCK_HOLDER: Step = {
  text: '找出打开了该数据库的进程。',
  command: 'fuser -v {dataDir}/member/snap/db',
};

const STOP_LOCK_HOLDER: Step = {
  text: '停止那个进程，或者为每个成员指定各自的 `--data-dir`。不要删除被锁定的文件。',
};

export const host: RuleAdvice = {
  'port-in-use': {
    title: titles(
      '{member} 无法启动，因为端口 {port} 已被占用。',
      '{member} 无法启动，因为端口已被占用。',
    ),
    what: [
      '它无法监听 {address}。',
      '占用端口的往往是另一个 etcd，例如系统软件包启动的那个。',
      ...RECOVERED,
    ],
    check: [
      { text: '找出监听该端口的进程。', command: 'ss -ltnp sport = :{port}' },
      { text: '确认各个监听 URL 没有重叠，例如同一端口上的 `0.0.0.0` 和 `127.0.0.1`。' },
    ],
    fix: [
      { text: '如果不需要那个进程，就停止它。如果它是 etcd，请先确认它属于哪个集群。' },
      {
        text:
          '否则，请修改监听 URL 和通告 URL 中的端口。如果该成员已经加入集群，更换 peer ' +
          '端口还需要执行 `etcdctl member update`。',
      },
    ],
  },
  'start-address-not-local': {
    title: titles('{member} 要监听的地址不属于本机。'),
    what: [
      '没有任何本地网卡拥有 {address} 中的地址。',
      '使用云主机的公网地址、在容器内使用宿主机地址，或者地址发生变化时，' + '都会出现这种情况。',
      ...RECOVERED,
    ],
    check: [LIST_ADDRESSES],
    fix: [
      LISTEN_LOCALLY,
      { text: '如果只在开机时失败，请让 etcd 在 `network-online.target` 之后启动。' },
    ],
  },
  'start-cannot-listen': {
    title: titles('{member} 无法使用某个监听地址。'),
    what: ['操作系统拒绝了该地址或端口。', ...RECOVERED],
    check: [LIST_ADDRESSES, SHOW_SETTINGS],
    fix: [LISTEN_LOCALLY, { text: '使用 1024 至 65535 之间、且主机安全策略允许的端口。' }],
  },
  'start-data-dir-locked': {
    title: titles('另一个进程正在使用 {member} 的数据目录。'),
    what: [
      'etcd 无法锁定自己的文件。之前的 etcd 仍在运行，或者两个成员共用了该目录。',
      ...RECOVERED,
    ],
    check: [FIND_LOCK_HOLDER],
    fix: [STOP_LOCK_HOLDER],
  },
  'start-waiting-for-lock': {
    title: titles('{member} 正在等待数据库，它可能已被另一个进程锁定。'),
    what: ['10 秒后数据库仍未打开。etcd 会一直等待文件锁。', ...RECOVERED],
    doubt: '数据库很大而磁盘较慢时，也可能需要这么久。之后几分钟的日志可以说明它最终是否打开。',
    check: [FIND_LOCK_HOLDER],
    fix: [STOP_LOCK_HOLDER],
  },
  'start-data-dir-invalid': {
    title: titles('{member} 无法使用数据目录或 WAL 目录的路径。'),
    what: [
      '该路径必须是 etcd 能够创建的目录，且不能同时存放成员和 v2 代理的数据。WAL ' +
        '目录不能是挂载点。',
      ...RECOVERED,
    ],
    check: [{ text: '查看该路径的类型和内容。', command: 'ls -la {dataDir}' }],
    fix: [
      { text: '更正 `--data-dir`，并让 `--wal-dir` 指向挂载点下的子目录。' },
      { text: '如果同时存在 `member` 和 `proxy` 目录，要作为成员运行，请把 `proxy` 移到别处。' },
    ],
  },
  'start-cannot-map-db': {
    title: titles('{member} 无法锁定数据库，或无法把它映射到内存。'),
    what: [
      'etcd 需要支持 `mmap` 和文件锁的文件系统，默认还需要约 10 GB 的虚拟地址空间。',
      ...RECOVERED,
    ],
    check: [
      { text: '查看文件系统的类型。', command: 'findmnt --target {dataDir}' },
      { text: '查看虚拟内存限制。', command: 'ulimit -v' },
    ],
    fix: [
      { text: '使用 ext4、XFS 等本地文件系统而不是共享文件夹，并使用不限制虚拟内存的 64 位系统。' },
    ],
  },
  'start-architecture': {
    title: titles('{member} 拒绝在该处理器架构上运行。'),
    what: ['该版本没有正式支持这种架构。', ...RECOVERED],
    check: [{ text: '查看处理器架构。', command: 'uname -m' }],
    fix: [
      { text: '使用支持该架构的版本。arm64 需要 3.5 或更高版本。' },
      {
        text:
          '如果要在不受支持的情况下运行，请把 `ETCD_UNSUPPORTED_ARCH` 设为该架构在 Go ' +
          '中的名称，例如 `arm64`。',
      },
    ],
  },
  'start-file-limit': {
    title: titles('{member} 的打开文件数限制太低。'),
    what: ['etcd 为自己保留 150 个文件描述符，客户端连接还需要更多。', ...RECOVERED],
    check: [{ text: '查看该服务的限制。', command: 'systemctl show etcd -p LimitNOFILE' }],
    fix: [{ text: '调高限制，例如在 unit 文件中设置 `LimitNOFILE=65536`。' }],
  },
  'start-service-unit': {
    title: titles('systemd 无法启动 {member}。'),
    what: [
      '服务在 etcd 运行之前就失败了，因此问题出在 unit 文件或它引用的文件上。',
      '失败发生在 {step} 步骤。',
      ...RECOVERED,
    ],
    check: [
      {
        text: '确认程序、用户、工作目录和环境变量文件都存在且可以访问。',
        command: 'systemctl cat etcd',
      },
    ],
    fix: [
      {
        text: '更正 unit 文件或补上缺少的内容，再重启服务。',
        command: 'systemctl daemon-reload && systemctl restart etcd',
      },
    ],
  },
};
