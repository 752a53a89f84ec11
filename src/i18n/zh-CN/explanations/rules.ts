import type { RuleWording } from '#analysis/build-raft/explain/wording.ts';
import { SNAPSHOT_RULES } from '#i18n/zh-CN/explanations/snapshots.ts';
import type { Rule } from '#protocol/build-raft/verdict.ts';

export const RULES: Readonly<Record<Rule, RuleWording>> = {
  'election-safety': {
    name: '选举安全',
    statement: '每个任期最多有一个领导者',
    question:
      '任意两个多数派都有共同的成员。两个领导者为什么都认为自己在这个任期得到了多数派的选票？',
  },
  'monotone-term': {
    name: '任期单调递增',
    statement: '成员的任期从不减小',
    question: '你的代码在哪些地方给 currentTerm 赋值？赋的值可能比当前的值小吗？',
  },
  'monotone-vote': {
    name: '每个任期一票',
    statement: '成员在整个任期内保持自己的投票不变',
    question: '你的代码在哪些地方给 votedFor 赋值？在这些地方，任期都变了吗？',
  },
  'election-liveness': {
    name: '选举活性',
    statement: '健康的多数派能选出领导者并保持稳定',
    question: '从选举超时到第一次心跳，跟踪一次选举。它停在了哪一步？',
  },
  'invalid-behavior': {
    name: '行为合法',
    statement: '处理函数正常结束，并遵守 API',
    question: '查看最后一次调用的状态和参数。其中哪一项是你的代码没有料到的？',
  },
  'resource-limit': {
    name: '资源限制',
    statement: '处理函数使用的时间、内存和消息都有上限',
    question: '这次调用执行了哪个循环？它靠什么结束？',
  },
  'pure-handlers': {
    name: '处理函数是纯函数',
    statement: '相同的状态、事件和随机数总是得到相同的结果',
    question:
      '除了参数，这次调用还读取了什么？请检查全局变量、时钟，以及不是来自 ctx.random 的随机数。',
  },
  'leader-append-only': {
    name: '领导者只追加',
    statement: '领导者从不修改或删除自己的条目',
    question: '这个成员此时应该修改日志吗？它此时还应该是领导者吗？',
  },
  'log-matching': {
    name: '日志匹配',
    statement: '两份日志若有一个条目相同，则它之前的条目也都相同',
    question: '跟随者保存条目之前必须检查什么？条目应该放在哪个索引？',
  },
  'state-machine-safety': {
    name: '状态机安全',
    statement: '已提交的条目永不改变',
    question: '是这个条目提交得太早，还是它本应保留却被替换了？',
  },
  'monotone-commit': {
    name: '提交索引单调递增',
    statement: '提交索引和已应用索引只会前进，且不超出日志',
    question: '这个索引由哪些值算出？每个值究竟能保证什么？',
  },
  'apply-order': {
    name: '应用顺序',
    statement: '成员按顺序应用已提交的条目，不遗漏',
    question: 'lastApplied 指的是最后应用的条目，还是下一个要应用的条目？你的代码处处一致吗？',
  },
  durability: {
    name: '持久性',
    statement: '已提交的条目始终保存在多数派上',
    question: '领导者如何知道哪些成员拥有某个条目？多少个成员才算足够？',
  },
  'acknowledged-write': {
    name: '写入确认',
    statement: '写入提交之后才能确认',
    question: '领导者到什么时候才能确定这个请求不会丢失？',
  },
  'request-liveness': {
    name: '请求活性',
    statement: '健康的多数派能响应客户端并应用其写入',
    question: '跟踪这个请求的追加、复制、提交、应用和响应。它停在了哪一步？',
  },
  'leader-completeness': {
    name: '领导者完整性',
    statement: '新领导者拥有全部已提交的条目',
    question: '多数派拥有这个条目，多数派也投了票。同属两者的成员为什么没有阻止这次选举？',
  },
  'exactly-once': {
    name: '恰好一次',
    statement: '重复的写入只生效一次',
    question: '客户端收不到响应时会重发同一个请求。每个成员如何认出第二份？',
  },
  linearizability: {
    name: '线性一致性',
    statement: '客户端看到的操作符合同一个顺序，且与实际先后一致',
    question: '这个响应里的值从何而来？它在哪个时刻是正确的？',
  },
  ...SNAPSHOT_RULES,
  efficiency: {
    name: '效率',
    statement: '每项指标都不超出预算',
    question: '这些消息和等待中，哪些是 Raft 必需的，哪些可以省去？',
  },
};
