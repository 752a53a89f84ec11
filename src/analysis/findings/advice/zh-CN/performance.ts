import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';

const LOST_AT = '它在 {lostAt} 卸任领导者。';

const WAL_METRIC: Step = {
  text: '检查 `etcd_disk_wal_fsync_duration_seconds` 的第 99 百分位是否低于 10 ms。',
  command: 'curl -s {endpoint}/metrics | grep etcd_disk_wal_fsync_duration_seconds',
};

const DISK_LOAD: Step = {
  text: '查看是否有其他程序占用磁盘，或存储卷是否已达到 IOPS 上限。',
  command: 'iostat -x 1 10',
};

const CPU: Step = {
  text: '查看 CPU 窃取时间（`st`）、内存交换（`si`、`so`），以及容器的 CPU 是否被限流。',
  command: 'vmstat 1 10',
};

const KERNEL_LOG: Step = {
  text: '查看当时的内核日志。',
  command: 'journalctl -k',
};

const IO_PRIORITY: Step = {
  text:
    '把其他繁重的 I/O 移出这块磁盘，或提高 etcd 的 I/O 优先级。优先级只在 BFQ 等部分 I/O ' +
    '调度器下生效。',
  command: 'ionice -c2 -n0 -p $(pgrep -x etcd)',
};

const OWN_DISK: Step = {
  text: '逐个为成员配备 etcd 专用的 SSD。延长选举超时只会掩盖问题。',
};

const PAUSE_SOURCES: Step = {
  text: '查看当时是否有虚拟机快照、备份、热迁移，或容器被暂停。',
};

const AVOID_PAUSES: Step = {
  text:
    '用 `etcdctl snapshot save` 备份 etcd，不要用虚拟机快照。计划暂停之前，先用 `etcdctl ' +
    'move-leader` 把领导权转移给其他成员。',
};

const RESERVE: Step = {
  text: '为 etcd 预留 CPU 和内存，取消它的 CPU 限额，并避免它的内存被换出。',
};

const CLOCK_EFFECT = 'Raft 不依赖时钟同步，但证书校验、JWT 过期判断和日志时间戳都依赖它。';

const CLOCK_DOUBT =
  '探测的响应变慢也会触发同样的警告。真正的时钟偏差每 30 秒记录一次，且数值基本不变，' +
  '再提供几分钟的日志即可确定。';

const CHECK_CLOCK: Step = {
  text: '在每台机器上检查时钟是否已同步。etcd 只测量差值，任何一方的时钟都可能有误。',
  command: 'timedatectl status',
};

const SYNC_CLOCK: Step = {
  text: '启用时间同步，并让所有机器使用相同的 NTP 服务器。etcd 无需重启。',
  command: 'timedatectl set-ntp true',
};

export const performance: RuleAdvice = {
  'disk-slow-wal': {
    title: [
      '{member} 的磁盘太慢，导致集群重新选举了 {losses} 次。',
      '{member} 的磁盘太慢。',
      '磁盘太慢，导致集群重新选举了 {losses} 次。',
      '磁盘太慢，无法满足 etcd 的要求。',
    ],
    what: [
      '写入 WAL 有 {count} 次耗时超过一秒。',
      '最长的一次耗时 {worst}，而 etcd 需要在 10 ms 左右完成。',
      '该成员担任领导者期间，心跳最多延迟了 {late}。',
      LOST_AT,
    ],
    check: [WAL_METRIC, DISK_LOAD],
    fix: [IO_PRIORITY, OWN_DISK],
  },
  'disk-slow-blocked': {
    title: ['{member} 上的 etcd 因等待磁盘而卡住。', 'etcd 因等待磁盘而卡住。'],
    what: ['内核报告 etcd 被阻塞超过 {worst}。', '这通常说明磁盘或网络存储卷失去了响应。'],
    check: [KERNEL_LOG, DISK_LOAD],
    fix: [OWN_DISK],
  },
  'disk-slow-heartbeats': {
    title: [
      '{member} 未能按时发送心跳，很可能是因为磁盘太慢。',
      '领导者未能按时发送心跳，很可能是因为磁盘太慢。',
    ],
    what: [
      '它的心跳延迟了 {count} 次，最多延迟 {worst}。',
      '领导者在等待 WAL 写入时无法发送心跳。',
      LOST_AT,
    ],
    doubt:
      'CPU 不足也会造成同样的现象，而 etcd 只记录超过一秒的慢写入。提供该成员的 `/metrics` ' +
      '输出即可确定。',
    check: [WAL_METRIC, DISK_LOAD, CPU],
    fix: [IO_PRIORITY, OWN_DISK],
  },
  'member-stalled-leader': {
    title: [
      '{member} 停顿了 {worst}，导致集群重新选举了 {losses} 次。',
      '{member} 停顿了 {worst}。',
      '领导者停顿了 {worst}。',
      '领导者发生了停顿。',
    ],
    what: [
      '它直到 {resumedAt} 才再次输出日志，随后发出的心跳延迟了 {worst}。',
      '只要心跳延迟，etcd 就会提示磁盘慢，但日志表明是整个进程停顿了。',
      '内核报告这台机器停顿了 {machinePause}。',
      '这种情况发生了 {count} 次。',
      LOST_AT,
    ],
    doubt:
      '从输入中看不出心跳延迟之前日志是否中断。提供此前一分钟的日志即可确定：如果其中有 ' +
      '`slow fdatasync`，原因就是磁盘。',
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'member-stalled-machine': {
    title: ['{member} 所在的机器停顿了 {worst}。', '机器停顿了 {worst}。', '机器发生了停顿。'],
    what: [
      '内核报告有 CPU 在这段时间内没有任何进展。',
      '在虚拟机上，这通常说明宿主机暂停了它，或宿主机过载。',
    ],
    check: [PAUSE_SOURCES, CPU],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'member-stalled-replaced': {
    title: [
      '{member} 发生停顿，集群在此期间另选了领导者。',
      '领导者发生停顿，集群在此期间另选了领导者。',
    ],
    what: [
      '它直到 {resumedAt} 才再次输出日志，此时距其他成员与它失去联系已有 {worst}。',
      '如果只是网络中断，领导者会因失去多数派而主动卸任。',
    ],
    doubt:
      '这个判断比较了不同机器的时间戳，前提是它们的时钟一致。' +
      '提供当时的内核或虚拟化平台日志即可确定。',
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'member-stalled-follower': {
    title: ['{member} 很可能停顿了数秒。', '有成员很可能停顿了数秒。'],
    what: [
      '它直到 {resumedAt} 才再次输出日志。',
      '它与多个成员的连接在同一时刻超时，随后立即重连成功。',
      '如果只是网络中断，投票成员在此期间应当会发起选举。',
    ],
    doubt:
      '如果选举超时较长，短暂的网络中断也会有类似的表现。提供当时的内核或虚拟化平台日志即可确定。',
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'clock-ahead': {
    title: ['{member} 的时钟比其他成员快 {drift}。', '输出这份日志的成员的时钟比其他成员快。'],
    what: ['它测得与多个成员的时钟最多相差 {drift}，超过一秒 etcd 就会警告。', CLOCK_EFFECT],
    doubt: CLOCK_DOUBT,
    check: [CHECK_CLOCK],
    fix: [SYNC_CLOCK],
  },
  'clock-behind': {
    title: [
      '{member} 的时钟比 {peer} 慢 {drift}。',
      '{member} 的时钟慢了 {drift}。',
      '各成员的时钟不一致。',
    ],
    what: ['etcd 有 {count} 次报告时钟相差超过一秒。', CLOCK_EFFECT],
    doubt: CLOCK_DOUBT,
    check: [CHECK_CLOCK],
    fix: [SYNC_CLOCK],
  },
};
