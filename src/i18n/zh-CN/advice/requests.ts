/** Advice for slow or rejected requests. */

import type { AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/zh-CN/advice/cautions.ts';

const HOW_MANY = '有 {count} 个请求的耗时超出了 etcd 的预期（默认为 100 ms）。';

const LONGEST = '最慢的一个耗时 {worst}。';

const TIMEOUTS = '错误 `request timed out` 出现了 {timeouts} 次。';

const SLOW_DOUBT =
  '磁盘慢、CPU 不足和网络慢都会造成这种现象。' +
  '提供所有成员同一时段的日志和 `/metrics` 输出即可确定。';

const ALARM_HISTORY = [
  'NOSPACE 告警在 {raisedAt} 触发。',
  '告警解除后又再次触发，一共出现了 {episodes} 次。',
];

const ALARM_STEPS = {
  listAlarms: '查看告警是否仍然存在。',
  compareSizes: '读取当前的 `revision`，并比较 `dbSize` 和 `dbSizeInUse`。',
};

export const requests: AreaText<'requests'> = {
  'quota-exceeded': {
    title: ['{member} 的数据库超出了空间配额。', '数据库超出了空间配额。'],
    what: [
      '配额为 {quota}，与磁盘的剩余空间无关。',
      '数据库超出配额时，配额为 {oldQuota}。',
      '部分成员已使用 {higherQuota} 的配额重启，但每个成员都需要这个配额。',
      '输入中没有显示 {membersBehind} 的配额已调大。',
      '有成员在 {hiddenSince} 重启，日志没有显示它此后的配额。',
      ...ALARM_HISTORY,
      '告警解除之前，整个集群都会拒绝写入新数据，重启也无济于事。',
      '告警已在 {overAt} 解除，但如果数据库继续增长，还会再次触发。',
      'etcd {silentVersion} 解除告警时不会记录日志，因此告警可能已经解除。',
    ],
    steps: ALARM_STEPS,
  },
  'quota-raised': {
    title: [
      'NOSPACE 告警可能仍需解除，etcd {silentVersion} 解除告警时不会记录日志。',
      '配额已经调大，但 NOSPACE 告警仍需解除。',
    ],
    what: [
      '告警解除之前，整个集群都会拒绝写入新数据，重启也无济于事。',
      '现在的配额为 {quota}。',
      '数据库超出配额时，配额为 {oldQuota}。',
      ...ALARM_HISTORY,
    ],
    steps: {
      ...ALARM_STEPS,
      disarmAlarm:
        '确认每个成员都已使用新的配额，然后解除告警。这会清除所有告警，因此如果有 CORRUPT 告警，请先修复数据。' +
        '如果各数据库远小于新的配额，则无需压缩或碎片整理。' +
        '如果仍有数据库超过配额，请先继续调高 `--quota-backend-bytes` 或回收空间。',
    },
  },
  'quota-full-or-alarm': {
    title: ['数据库再次写满，或者之前的 NOSPACE 告警仍未解除。'],
    what: [
      '配额调大之后，日志中仍出现了告警。',
      '现在的配额为 {quota}。',
      '告警首次出现时，配额为 {oldQuota}。',
      'etcd {silentVersion} 触发告警时不一定记录日志，解除告警时则不会记录，因此请先比较数据库大小与配额。',
      '告警解除之前，整个集群都会拒绝写入新数据，重启也无济于事。',
    ],
    steps: {
      compareWithQuota: '将每个成员的 `dbSize` 与配额及 `dbSizeInUse` 进行比较。',
      listAlarms: ALARM_STEPS.listAlarms,
      makeRoom:
        '如果有数据库接近配额，说明它再次写满了。请先回收空间，' +
        '或在每个成员上继续调高 `--quota-backend-bytes`，然后再解除告警。',
      disarmIfRoom:
        '如果所有数据库都远小于配额，且每个成员都已使用该配额，请解除告警。' +
        '这会清除所有告警，因此如果有 CORRUPT 告警，请先修复数据。',
    },
  },
  'alarm-fields-missing': {
    title: ['集群触发了告警，但无法读取它的类型。'],
    what: ['从这些行看不出它是 NOSPACE 还是 CORRUPT。'],
    doubt:
      '可能是数据库超出了空间配额（NOSPACE），也可能是各成员的数据不一致（CORRUPT）。请添加 etcd 原样输出的完整日志行。',
    steps: { listAlarms: '查看告警是否仍然存在，以及它的类型。' },
  },
  'requests-slow-disk': {
    title: [
      '有 {allDuring} 个慢请求，全部发生在磁盘写入缓慢期间。',
      '有 {count} 个慢请求，其中 {someDuring} 个发生在磁盘写入缓慢期间。',
      '请求在磁盘写入缓慢期间变慢。',
    ],
    what: [LONGEST, TIMEOUTS, '写请求要等待 WAL 落盘，线性一致读则排在它们之后。'],
    steps: { fixDiskFirst: '先解决磁盘慢的问题，再检查是否还有慢请求。' },
  },
  'requests-slow-pause': {
    title: [
      '有 {allDuring} 个慢请求，全部发生在停顿期间。',
      '有 {count} 个慢请求，其中 {someDuring} 个发生在停顿期间。',
      '请求在停顿期间变慢。',
    ],
    what: [LONGEST, '依赖停顿成员的请求会一直等待，直到它恢复或选出新的领导者。'],
    steps: { removePause: '消除停顿的原因，并为客户端配置所有成员的端点。' },
  },
  'requests-slow-defragmentation': {
    title: [
      '有 {allDuring} 个慢请求，全部发生在碎片整理期间。',
      '有 {count} 个慢请求，其中 {someDuring} 个发生在碎片整理期间。',
      '请求在碎片整理期间变慢。',
    ],
    what: [LONGEST, '碎片整理会阻塞该成员上的所有读写。', '整理最长耗时 {blockedFor}。'],
    steps: {
      compareSizes: '比较 `dbSize` 和 `dbSizeInUse`。碎片整理只能释放两者之差。',
      defragmentLess: '只在能释放大量空间时才做碎片整理，并在低峰期逐个成员进行。' + KEEP_QUORUM,
    },
  },
  'requests-slow-compaction': {
    title: [
      '有 {allDuring} 个慢请求，全部发生在压缩期间。',
      '有 {count} 个慢请求，其中 {someDuring} 个发生在压缩期间。',
      '请求在压缩期间变慢。',
    ],
    what: [LONGEST, '压缩最长耗时 {blockedFor}，其中每个批次都会阻塞写入。'],
    doubt: '磁盘慢会同时拖慢压缩和请求。提供 `/metrics` 输出即可确定。',
    steps: {
      compactMoreOften:
        '更频繁地压缩，以减少每次要删除的数据；或调低 ' +
        '`--experimental-compaction-batch-limit`（etcd 3.6 起为 `--compaction-batch-limit`）。',
    },
  },
  'requests-slow-large-range': {
    title: ['{member} 上的大范围读取很慢。', '大范围读取很慢。'],
    what: [HOW_MANY, LONGEST, '有一次读取返回了 {keys} 个键。', '它的响应大小为 {megabytes} MB。'],
    doubt: SLOW_DOUBT,
    steps: {
      findClient: '找出读取这个范围的客户端。从 etcd 3.5 起，`request stats` 日志会显示它的地址。',
      readInPages: '让客户端用 limit 分页读取，或改为监听该范围，不要反复读取。',
    },
  },
  'requests-slow-read-index': {
    title: ['{member} 上的读请求等待领导者的时间过长。', '读请求等待领导者的时间过长。'],
    what: [
      '线性一致读之前，领导者必须向多数派确认自己的身份（ReadIndex）。这一步耗时超过了 500 ms。',
      '最慢的请求耗时 {worst}。',
    ],
    doubt:
      '可能是没有领导者、到领导者的网络慢，或领导者在等待磁盘。提供领导者同一时段的日志即可确定。',
    steps: {
      readRoundTripMetric: '检查成员之间的往返时间。',
      restoreMember: '如果有成员宕机或不可达，先恢复它。',
    },
  },
  'requests-slow': {
    title: ['{member} 上的请求很慢。', '请求很慢。'],
    what: [HOW_MANY, LONGEST, TIMEOUTS],
    doubt: SLOW_DOUBT,
  },
  'requests-backlog': {
    title: [
      '{member} 来不及应用写入，因此拒绝了写请求。',
      'etcd 来不及应用写入，因此拒绝了写请求。',
    ],
    what: [
      '`too many requests` 错误出现了 {count} 次。',
      '等待应用的已提交条目超过 5000 个时，成员就会返回这个错误。',
    ],
    doubt:
      '原因可能是突发写入、租约集中过期、碎片整理或磁盘慢。提供该成员此前几分钟的日志即可确定。',
    steps: {
      watchBacklog: '查看已提交与已应用的提案数之差是否在缩小。',
      reduceWrites: '让客户端减少写入，并在收到这个错误后退避重试。',
    },
  },
};
