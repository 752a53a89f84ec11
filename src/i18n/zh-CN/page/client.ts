/** Chinese text of the Client panel. */

import type { RequestStep } from '#protocol/panel-request.ts';
import type { englishClient } from '#i18n/en/page/client.ts';
import { chineseObstacleSentence } from '#i18n/zh-CN/cluster/requests.ts';

function step(current: RequestStep, member: string): string {
  switch (current.type) {
    case 'sent':
      return `已发往 ${member}。`;
    case 'unreachable':
      return `无法连接 ${member}，将重试到超时为止。`;
    case 'received':
      return `等待 ${member} 处理。`;
    case 'no-leader':
      return `${member} 正在等待领导者。`;
    case 'forwarded':
      return `已转发给领导者 ${current.leader}。`;
    case 'forward-lost':
      return `已转发给 ${current.leader}，但在途中丢失。`;
    case 'replicating':
      if (current.isOverwritten === true) return '已被新领导者覆盖，客户端仍在等待。';
      return current.written < current.quorum
        ? `等待多数派：需要 ${current.quorum} 份副本，已写入 ${current.written} 份。`
        : '尚未提交，领导者正在等待确认。';
    case 'committed':
      return `已提交，等待 ${member} 应用。`;
    case 'confirming':
      return '正在向多数派确认领导权（ReadIndex）。';
    case 'confirmed':
      return `领导权已确认，等待 ${member} 追上进度。`;
    case 'responding':
      return `${member} 正在返回响应。`;
  }
}

export const chineseClient: typeof englishClient = {
  form: '请求',
  method: '操作',
  methods: { put: '写入', get: '读取', watch: '监听', del: '删除' },
  key: '键',
  value: '值',
  member: '成员',
  toLeader: '发往领导者',
  toAny: '发往集群',
  to: (member) => `发往 ${member}`,
  sentTo: (member) => `之前发往 ${member} 的请求：`,
  prefix: '前缀',
  prefixHelp: '匹配所有以此开头的键',
  consistency: '一致性',
  runAs: {
    label: '执行命令的用户',
    placeholder: '用户名:密码',
    incomplete: '请输入用户名、英文冒号和密码。在此之前，命令不带用户。',
    user: (name) => `（用户 ${name}）`,
    nobody: '（不带用户）',
  },
  reads: { linearizable: '线性一致', serializable: '可串行化' },
  readHelp: {
    linearizable: '线性一致读不会读到旧值，但需要多数派。',
    serializable: '可串行化读不需要多数派，但可能读到旧值。',
    serializableAsUser: '可串行化读可能读到旧值。读取前的登录需要多数派。',
  },
  send: '发送',
  warnings: {
    down: (member) => `${member} 已停止。请重启它，或选择其他成员。`,
    removed: (member) => `${member} 已从集群中移除。请选择其他成员。`,
    frozen: (member) => `${member} 已冻结。请解冻它，或选择其他成员。`,
    'cut-off': (member) => `${member} 与多数派断开。请修复网络，或选择其他成员。`,
    'no-majority': (member) => `${member} 和其他成员都联系不上多数派。请修复网络。`,
  },
  noQuorum: {
    restart: (members) => `没有多数派。请重启 ${members.join('、')}，或点击“全部修复”。`,
    repair: '没有多数派。点击“全部修复”即可恢复。',
    lost: '没有多数派，重启成员也无法恢复。',
  },
  tooMany: '进行中的请求太多。请先停止一个。',

  responses: '响应',
  earlier: (count) => `之前 ${count} 条`,
  showMore: '展开',
  showLess: '收起',
  droppedResponses: '更早的响应未保留，可回退查看。',
  droppedEvents: '更早的事件未保留，可回退查看。',
  awaitsLeader: '等待选出领导者。',
  sending: '正在发送…',
  step,
  paused: '时间已暂停。运行模拟即可继续。',
  stop: '停止',
  stopped: '已停止。',
  ok: 'OK',
  noKey: '键不存在',
  emptyValue: '（空）',
  keys: (count) => `${count} 个键`,
  partialKeys: '完整列表见“数据”标签页。',
  deleted: (count) => `已删除 ${count} 个键`,
  revision: (revision) => `修订版本 ${revision}`,
  from: (member) => `来自 ${member}`,
  stale: (latest) => `这是过时的结果：集群当时已到修订版本 ${latest}。`,
  maybeStale: (latest) => `结果可能已过时：集群当时已到修订版本 ${latest}。`,
  failures: { 'timed-out': '已超时', refused: '连接被拒绝', disconnected: '连接已断开' },
  withReason: (obstacle, hasEnded, next) => `${chineseObstacleSentence(obstacle, hasEnded)}${next}`,
  advice: {
    committed: '这次写入最终还是提交了，但客户端并不知道。',
    lost: '这次写入已丢失，永远不会生效，但客户端并不知道。',
    'no-effect': '这次写入已提交但没有生效，客户端并不知道。',
    unlogged: '这次写入从未写入日志，永远不会生效，但客户端无从得知。',
    unreachable: '请重启它，或选择其他成员。',
    removed: '请选择其他成员。',
    'write-unknown': '写入未得到确认，但之后仍可能生效，即使现在还读不到它。',
    'read-timeout': '多数派未能及时确认这次读取。请修复集群，或改用可串行化读。',
    'no-response': '请修复集群，或选择其他成员。',
    'no-leader': '请等该成员有了领导者再试，或选择其他成员。',
    'no-space': '数据库已超出配额。请在“数据”标签页的“存储”中释放空间。',
    auth: '认证已启用。请在“执行命令的用户”中输入有权限的用户名和密码。',
    learner: '学习者只提供可串行化读。请选择其他成员。',
    'too-large': '请求超过了大小限制。请使用更短的值。',
  },

  watches: '监听列表',
  watching: '正在监听',
  watchEnded: '监听已结束',
  watchEvents: '事件',
  noEvents: '还没有事件。写入一个新值试试。',
  watchWaits: {
    frozen: '监听正在等待它解冻。',
    unreachable: '监听正在等待连接修复。',
    'not-serving': '监听正在等待该成员。',
    isolated: '监听无法从该成员收到新事件。',
    retrying: '监听会不断尝试重新连接。',
  },
  watchResumed: '监听此前一直在等待，现已连接。',
  outcomes: { unlogged: '未写入日志', lost: '已丢失', committed: '已提交' },
  watchAgain: '重新监听',
  dismiss: '关闭',

  copies: {
    title: '各成员的键副本',
    empty: '还没有键。发送一次写入，这里就会显示各成员的副本。',
    pending: '写入应用后，这里就会显示各成员的副本。',
    loading: '成员加载完数据后，键会显示在这里。',
    allDown: '所有成员都已停止。重启一个即可查看它的键。',
    down: '已停止',
    missing: '缺失',
    stale: '过时',
    unknown: '未知',
    absent: '无此键',
    caption: '每个成员各自保存一份键的副本。',
    unchecked: '此表直接查看成员内部，不受用户权限的限制。',
    putHint: '写入一个新值，看看哪份副本会过时。',
    legend: '过时或缺失：该成员还没有应用最新的写入。',
    readHint: '点击红色单元格，读取该成员过时的副本。',
    read: (member) => `向 ${member} 发送可串行化读`,
    more: '全部键',
  },
};
