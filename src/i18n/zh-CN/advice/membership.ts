/** Advice for learners and member lists. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { LATER_START } from '#i18n/zh-CN/advice/shared.ts';

const STREAM_DOUBT = '成员加入或关闭时，短暂出现这种情况是正常的。提供每个端点的成员列表即可确定。';

const UNSTARTED = {
  title: [
    '{member} 于 {addedAt} 被添加，但从未启动。',
    '{member} 已被添加，但从未启动。',
    '有成员已被添加，但从未启动。',
  ],
  doubt: '它也可能正在防火墙后面运行，或被其他成员拒绝。查看它自己的日志即可确定。',
};
const LISTED_AT = '集群认为它位于 {peerUrl}。';

export const membership: AreaText<'membership'> = {
  'learners-exceed-limit': {
    title: titles('{member} 的成员列表中学习者过多，因此无法启动。'),
    what: [
      'etcd 3.6 启动时会检查学习者数量是否超过 `--max-learners`。',
      '这是一个已知的升级问题：etcd 3.5.1 至 3.5.19 没有把提升结果写入 3.6 所读取的存储，' +
        '因此投票成员又变成了学习者。',
      ...LATER_START,
    ],
    steps: {
      upgradeViaPatch:
        '如果正在升级且其他成员仍运行 3.5，先保存快照，再让该成员带着原有数据回到 3.5。' +
        '把所有成员更新到 3.5.26 或更高的补丁版本，之后再升级到 3.6。',
      matchLimit: '仅当确实需要这些学习者时，才在每个成员上设置相同的 `--max-learners`。',
    },
  },
  'learner-not-promoted': {
    title: ['有学习者一直未被提升为投票成员。'],
    what: [
      '这些错误持续了 {duration}。',
      '学习者必须追上领导者才能被提升。在此之前，它会拒绝大部分请求，' +
        '而且默认不允许其他学习者加入。',
    ],
    doubt: '成员刚加入时，短时间出现这些错误是正常的。当前的成员列表可以说明学习者是否仍然存在。',
    steps: {
      readLearnerLog: '确认学习者正在列表中的 peer URL 上运行，并把它的日志加入输入。',
      promoteLater:
        '学习者追上进度后再提升它。k3s、RKE2 和 Talos 会自动完成。' +
        '如果它是某次加入失败的残留，只移除该学习者，然后重新加入。',
    },
  },
  'member-unstarted': {
    ...UNSTARTED,
    what: [
      LISTED_AT,
      '除非它是学习者，否则它会计入多数派所需的人数。在启动或移除它之前，集群能容忍的故障更少。',
    ],
  },
  'member-unstarted-no-quorum': {
    ...UNSTARTED,
    what: [LISTED_AT, '它计入多数派所需的人数，而集群已经凑不齐多数派。没有多数派就无法移除它。'],
  },
  'forced-new-cluster': {
    title: [
      '{member} 带着 `--force-new-cluster` 启动，' + '移除了 {expelled}。',
      '有成员带着 `--force-new-cluster` 启动，移除了其他成员。',
    ],
    what: [
      '每次启动时，这个参数都会移除其他所有成员，只保留该成员的数据，即使其他成员的数据更新。',
    ],
    steps: {
      removeFlag:
        '首先修改 {flagged} 的设置，' +
        '删除 `--force-new-cluster` 或 `ETCD_FORCE_NEW_CLUSTER`。' +
        '否则它下次启动时会使修复失效。',
      keepAllData:
        '停止客户端。保留 {expelled} 的数据，即使 etcd 提示必须删除。然后逐个按 ' +
        '`add-member` 操作。它会在移除任何数据之前，统计下面两种做法各会丢失多少键。',
      rebuildFromNewest: {
        text: '要回到强制启动之前的数据，请用其他成员的数据库重建集群（`rebuild-from-member`）。',
        warning: '其他数据库都没有 {member} 在强制启动后接受的写入。',
      },
      keepForced: {
        text: '要保留 {member} 的数据，请重新添加 {expelled}（`add-member`）。然后重启客户端。',
        warning: '这会丢失集群在 {member} 停机或落后期间确认的写入。',
      },
    },
  },
  'force-flag-left': {
    title: [
      '{member} 上次启动时使用了 `--force-new-cluster`。',
      '有成员上次启动时使用了 `--force-new-cluster`。',
    ],
    what: [
      '每次启动时，这个参数都会移除其他所有成员，只保留该成员的数据，即使其他成员的数据更新。',
    ],
    steps: {
      removeFlag:
        '从它的设置中删除 `--force-new-cluster` 或 `ETCD_FORCE_NEW_CLUSTER`。' +
        '日志要到下次启动后才会体现这项修改。',
      keepOtherData: '在应用确认其最新写入之前，请保留被移除成员的旧数据。',
    },
  },
  'peer-url-not-listed': {
    title: ['{moved} 的对等 URL 与成员列表中的不同。', '对等 URL 与成员列表中的不同。'],
    what: [
      '成员列表中是 {listedUrls}，而设置中是 {advertisedUrls}。',
      '成员连接的是其数据中保存的 URL。修改参数不会更新这些 URL。',
    ],
    doubt: '两个 URL 也可能指向同一个成员。查看其他成员的日志即可确定。',
    steps: {
      restoreUrls:
        '如果可以，请让成员重新使用列表中的地址和原来的参数，然后重启。这不需要法定人数，' +
        '也不会改动数据。',
      moveInTurn: '集群达到法定人数后，每次迁移一个成员（`update-peer-url`）。',
      rebuildAtNewUrls:
        '如果旧地址已不可用且达不到法定人数，' + '请用新的 URL 重建集群（`rebuild-from-member`）。',
    },
  },
  'peer-url-changed': {
    title: titles('{member} 的地址与成员列表中的不一致。'),
    what: [
      '成员列表中是 {listedUrl}，但该服务器现在使用 {newHost}。',
      '两者一致之前，k3s 和 RKE2 无法完成启动。',
    ],
    doubt: '这一行被截断了，不一致的也可能是名称。提供完整的一行即可确定。',
    steps: {
      restoreAddress:
        '让服务器重新使用列表中的地址，把该地址放在 `node-ip` 的首位，然后重启。' +
        '这不会改动数据。',
      moveServer: {
        text:
          '如果必须使用新地址且其他服务器构成多数派，删除该节点后重新加入。' +
          '如果它是唯一的服务器，按发行版的 `--cluster-reset` 指南操作。',
        warning:
          '重新加入会丢弃该服务器的数据，重置会移除其他所有成员。请先停止该服务器，' +
          '并复制它的 `server/db` 目录和令牌。',
      },
    },
  },
  'membership-not-listed': {
    title: titles('成员列表中没有 {member} 的名称。'),
    what: [
      '该服务器预期自己在列表中的名称是 {name}。',
      '它可能已被移除或改名、使用了其他服务器的数据，或连到了本机上的另一个 etcd。',
    ],
    steps: {
      undoChange:
        '检查之前安装的 etcd 是否仍在运行，或数据目录是否是复制来的。重新加入该服务器之前，' +
        '先保留一份数据副本。',
    },
  },
  'membership-duplicate-name': {
    title: titles('{member} 因两个成员同名而崩溃。'),
    what: ['该名称是 {name}。', '可能是在旧成员仍在列表中时添加了替代成员。', ...LATER_START],
    steps: {
      useOwnName: '为每个成员设置不同的 `--name`，并在 `--initial-cluster` 中使用相同的名称。',
    },
  },
  'membership-not-applied': {
    title: titles('{member} 因一项变更与其成员列表不符而崩溃。'),
    what: [
      '它的 Raft 日志与保存的成员列表不一致。' +
        '恢复备份、使用 `--force-new-cluster`、升级或移除最后一个投票成员之后都可能出现这种情况。',
      ...LATER_START,
    ],
  },
  'membership-wrong-receiver': {
    title: titles('{member} 收到了本应发给其他成员的连接。'),
    what: [
      '有成员认为该地址上是成员 {wanted}。',
      '成员之间可能互换了地址或数据目录，或者某个 peer URL 指向了负载均衡器。',
    ],
    doubt: STREAM_DOUBT,
    steps: {
      restoreAddresses: '确保列表中的每个 peer URL 只指向对应的成员。',
    },
  },
  'membership-unknown-sender': {
    title: titles('{member} 拒绝了一个不在其成员列表中的成员。'),
    what: [
      '对方的 ID 是 {sender}。',
      '要么该成员错过了一次成员变更，要么对方仍在使用恢复或重置之前的数据。',
    ],
    doubt: STREAM_DOUBT,
  },
  'membership-change-rejected': {
    title: ['etcd 为保护多数派而拒绝了成员变更。'],
    what: ['已启动的成员必须仍足以构成多数派。添加成员时，还要求所有投票成员已保持连接五秒。'],
    steps: {
      restoreFirst:
        '启动或重新连接缺失的成员，然后重试。如果某个成员已永久丢失，先移除它，' +
        '再添加替代成员。不要关闭 `--strict-reconfig-check`。',
    },
  },
};
