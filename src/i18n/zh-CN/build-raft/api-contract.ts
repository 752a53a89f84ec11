/** The Chinese introduction, headings and rules of the API tab. See `translate-api.ts`. */

import { BUDGETS } from '#protocol/build-raft/efficiency.ts';

export const chineseApiContract: Readonly<Record<string, string>> = {
  module: `动手实现 Raft 所用的 API。名称沿用 Raft 论文的图 2，章节号也指这篇论文。

你的实现是一个 JavaScript（ES2022）或 TypeScript 的 ES 模块，按名称导出 Solution 中的函数。每个成员都运行这个模块，调用它的模拟器称为“测试框架”。

运行前类型会被擦除，所以不能使用 enum、namespace 和参数属性。只允许 import type 这一种导入。没有 I/O、Date、Math.random 和 setTimeout。

## 执行模型

1. 成员每次运行一个处理函数。处理函数是同步的，不消耗虚拟时间，直接修改 state，返回值会被忽略。
2. 处理函数返回后，测试框架先保存 state.persistent（手动落盘时除外），再发出消息和响应，所以修改与发送的先后不影响持久性。成员只会在两次调用之间崩溃。
3. 需要记住的数据都放在 state 中。结果不能依赖处理函数会修改的顶层变量：各成员共用一个模块实例，而且它随时可能重新加载。
4. 状态和消息只能是普通数据：null、布尔值、有限的数、字符串、没有空位的数组和普通对象。值为 undefined 的属性会被丢弃。两次调用之间，状态相当于转成 JSON 再读回，所以不要依赖对象的同一性或键的顺序。参数只在本次调用中有效，但消息和请求的内容可以存入 state。

## 环境

集群有 3 到 5 个成员，最初同时启动。成员固定不变，磁盘不会损坏。

注入故障期间，消息可能丢失、重复、乱序或任意延迟（甚至跨越重启），但内容不会损坏。链路可能单向中断。时钟可能变快、变慢或停止，所以安全性不能依赖时间，领导者租约在这里不安全。从第 4 步起，成员会崩溃和重启。

“健康的多数派”是指：其中的成员都在运行且时钟准确；它们之间以及与客户端之间的消息都在 1 到 10 ms 内恰好送达一次（可能乱序）；其他成员的消息到不了它们。只有健康的多数派才必须满足活性。

## 手动落盘

导出 manualDisk = true 之后，只有 persist 和 persistLater 会保存状态。写盘是原子的，并按顺序完成，所以 persist 也会完成之前的写盘，随后依次调用 onPersisted，其间可能穿插其他事件。后台写盘在健康的多数派中耗时 1 到 10 ms（第 7 步为 1 ms），其他时候可以任意长。崩溃后，磁盘上是最后完成的那次写盘，或之后已开始的任意一次，且不再调用 onPersisted。每个成员每秒最多从 onPersisted 发起 10000 次写盘。`,
  '// Handlers': '处理函数',
  '// State': '状态',
  '// Context': '上下文',
  '// Messages between members': '成员之间的消息',
  '// Clients': '客户端',
  '// Rules': '规则',
  '// From step 1': '从第 1 步起',
  '// From step 2': '从第 2 步起',
  '// From step 3': '从第 3 步起',
  '// From step 5': '从第 5 步起',
  '// From step 6':
    '从第 6 步起。以上规则针对完整的日志，包括快照取代的条目。restore 视为应用了 snapshot.index 及之前的所有条目；该索引不能小于调用开始时的 lastApplied，也不能小于本次调用已应用的索引。',
  '// From step 7': '从第 7 步起',
  Rule: `测试会检查的所有规则。任一成员的 commitIndex 首次覆盖某个条目时，它就算已提交，提交的任期是该成员当时的 currentTerm。关于状态的规则只在处理函数返回时检查。
活性的时限允许最长 2 秒的选举超时、最长 300 ms 的心跳间隔，以及每次往返只修复一个条目。预投票、空条目和失去多数派时主动退位都可以使用，但不是必需的。`,
  'Rule.election-safety':
    '同一任期不能有两个领导者。手动落盘时，同一成员也不能在一个任期当选两次。',
  'Rule.monotone-term':
    'currentTerm 从不减小，重启后也一样。手动落盘时，重启后从磁盘上的状态重新算起。',
  'Rule.monotone-vote':
    'votedFor 一旦设置，只能随 currentTerm 的增大而改变，重启后也一样。手动落盘时，重启后从磁盘上的状态重新算起。',
  'Rule.election-liveness':
    '健康的多数派在 30 秒内选出领导者，其中的成员都处于它的任期，并保持 5 秒。',
  'Rule.invalid-behavior':
    '处理函数抛出了异常、向 ctx 传入了无效的参数，或留下了不符合本文件的状态。',
  'Rule.resource-limit':
    '处理函数运行太久或占用内存太多（上限远高于 Raft 的需要），或成员在自己时钟的一秒内发送了超过 10000 条消息。在第 2 至 6 步中，如果每次心跳都与某个始终落后的跟随者开始新一轮无休止的消息往返，而双方都没有在等待计时器或写入，运行也会判为失败。',
  'Rule.pure-handlers':
    '相同的状态、事件和随机数必须产生相同的新状态和操作。测试框架会在新的模块实例上换个顺序重复部分调用，并按值比较。调试输出不计，针对不同成员、客户端或计时器的操作顺序也不计，因此可以使用缓存。',
  'Rule.leader-append-only': '领导者在任期内从不修改或删除自己日志中的条目。',
  'Rule.log-matching': '如果两份日志在同一索引处的任期相同，它们到该索引为止完全一致。',
  'Rule.state-machine-safety':
    '同一索引不能提交两个不同的条目，成员也不能修改 commitIndex 及之前的条目。',
  'Rule.monotone-commit':
    '两次重启之间，commitIndex 和 lastApplied 从不减小，且 lastApplied <= commitIndex <= 最后的索引。',
  'Rule.apply-order':
    '一次调用中传给 apply 的索引必须递增，大于调用开始时的 lastApplied，不超过结束时的值，且只略过允许跳过的条目。',
  'Rule.durability':
    '已提交的条目始终在多数派（包括已崩溃的成员）的日志中。手动落盘时，只算磁盘上的日志。',
  'Rule.acknowledged-write': '客户端看到成功的写入，在发出响应的那次调用结束时必须已提交。',
  'Rule.request-liveness':
    '不断向健康的多数派重试的客户端在 30 秒内成功。如果写入开始时领导者已保持 5 秒，其中每个成员都要在随后 30 秒内应用它。没有新的写入时，领导者可能无法提交更早任期的条目，这不算失败。',
  'Rule.leader-completeness':
    '在某个任期提交的条目，一定在之后每个任期的领导者的日志中。在第 2 步，违反这条规则的运行会直接结束而不算失败，所以那时还不需要选举限制和提交规则（§5.4）。',
  'Rule.exactly-once': '两次重启之间，成员不能把同一次写入（clientId 和 seq 都相同）应用两遍。',
  'Rule.linearizability': '客户端看到的结果，能让所有操作排成一个符合实际时间先后的顺序。',
  'Rule.snapshot-integrity':
    '保存或恢复的快照所指的条目，在该次调用结束时必须已提交；store 必须是到该条目为止、去重后执行的结果。更早步骤中的快照也会检查。',
  'Rule.log-size':
    '处理函数返回时，lastApplied - (snapshot?.index ?? 0) <= maxLog。maxLog 为 10 时，三个客户端向三个键写入 300 个长 100 字符的值之后，每个成员的全部状态转成 JSON 不超过 16 KiB。',
  'Rule.efficiency': `每项指标都不超出预算。测试使用三个成员，不设 maxLog。每条消息耗时 5 ms，后台写盘耗时 1 ms。只统计成员之间的消息，大小按 JSON 的 UTF-8 字节数计算。

- idleMessages <= ${BUDGETS.idleMessages}：几次写入之后，没有客户端的 10 秒。
- writeMs <= ${BUDGETS.writeMs}：连续 20 次写入在客户端看到的耗时中位数。
- writeBytes <= ${BUDGETS.writeBytes}：连续 20 次写入，每次 5000 个字符。
- burstBytes <= ${BUDGETS.burstBytes}：40 次并发写入，每次 1000 个字符。
- repairMessages <= ${BUDGETS.repairMessages}：新领导者用自己的 300 个条目替换跟随者的最多 200 个条目（来自最多 4 个任期）。
- failoverMs <= ${BUDGETS.failoverMs}：从领导者崩溃到写入成功的耗时，取 9 次的中位数。
- starvation <= ${BUDGETS.starvation}：两个成员选出领导者所需的毫秒数，其中日志过时的那个时钟以三倍速运行。假定选举超时至少为 100 ms。`,
};
