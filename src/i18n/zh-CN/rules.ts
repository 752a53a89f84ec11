import type { englishRules } from '#i18n/en/rules.ts';
import { chineseRuleText } from '#i18n/zh-CN/rules/rule-text.ts';

export const messages: typeof englishRules = {
  title: '规则卡',
  about: 'Raft 算法，就是每个成员遵守的这些规则。',
  heading: '角色与规则',
  rules: chineseRuleText,
  sections: {
    everyone: '所有成员',
    elections: '选举',
    voting: '投票',
    leading: '领导者',
    following: '跟随者',
    snapshots: '快照',
    clients: '客户端',
    membership: '成员变更',
  },
  without: '如果没有它：',
  inEtcd: '在 etcd 中：',
  missing: '已关闭',
  lesson: (title, step) => `课程：${title}，第 ${step} 步`,
  puzzle: '亲手攻破',
  example: '看看会怎样出错',
  scope: '显示哪些规则',
  learned: (count) => `已学的 ${count} 条`,
  all: (count) => `全部 ${count} 条`,
  expand: '显示细节',
  print: '打印',
  openPage: '打开可打印的规则卡',
  added: '刚学到的规则',
  inUse: '正在使用的规则',
  idle: '成员执行某条规则时，它就会亮起。',
  open: (count) => `规则卡（${count} 条）`,
  members: (count) => `${count} 个成员`,
  roles: {
    title: '角色',
    follower: '跟随者',
    candidate: '候选者',
    leader: '领导者',
    description:
      '成员启动时是跟随者，超时后成为候选者。候选者得到多数派的选票就成为领导者，无人当选则重试，别人当选则跟随。任何成员见到更高的任期都会成为跟随者。',
    arrows: {
      restart: '启动',
      'election-timeout': '超时',
      'retry-election': '无人当选，重试',
      win: '得票过半',
      yield: '见到当选者或更高的任期',
      'higher-term': '见到更高的任期',
    },
  },
  fields: {
    persistent: {
      title: '崩溃后保留的状态',
      items: [
        '`currentTerm`：见过的最高任期，初始为 0',
        '`votedFor`：在该任期投给了谁，没投则为 null',
        '`log`：带有 `term` 和 `command` 的条目，索引从 1 开始',
      ],
    },
    volatile: {
      title: '崩溃后重置的状态',
      items: [
        '`commitIndex`：已知已提交的最后一个条目，初始为 0',
        '`lastApplied`：已应用的最后一个条目，初始为 0',
        '`nextIndex[peer]`：领导者的下一批条目从哪里开始',
        '`matchIndex[peer]`：该成员已确认到领导者日志的哪个位置',
      ],
    },
    vote: {
      title: 'RequestVote（请求投票）',
      items: [
        '`term`、`candidateId`：发送者',
        '`lastLogIndex`、`lastLogTerm`：它的最后一个条目',
        '响应：`term`、`voteGranted`',
      ],
    },
    append: {
      title: 'AppendEntries（追加条目）',
      items: [
        '`term`、`leaderId`：发送者',
        '`entries`：这一批条目，心跳中为空',
        '`prevLogIndex`、`prevLogTerm`：它们的前一个条目',
        '`leaderCommit`：发送者的提交索引',
        '响应：`term`、`success`',
      ],
    },
    snapshot: {
      title: 'InstallSnapshot（安装快照）',
      items: [
        '`term`、`leaderId`：发送者',
        '`lastIncludedIndex`、`lastIncludedTerm`：快照涵盖的最后一个条目',
        '`data`、`offset`、`done`：分块、它的位置、是否为最后一块',
        '响应：`term`',
      ],
    },
  },
  api: {
    about: '这些是论文图 2 的规则，使用你代码中的名称，并补充了应对迟到和重复消息所需的检查。',
    persistent:
      '它们位于 `state.persistent`，会自动保存。`log[0]` 只是占位，所以最后的索引是 `log.length - 1`。',
    volatile:
      '它们与 `role`、`leaderId` 一起位于 `state.volatile`。每个成员启动时都是跟随者，且不知道领导者是谁。',
    append: '你的响应还要包含 `matchIndex`。',
  },
};
