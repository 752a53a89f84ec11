import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { CHECK_STATUS, LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { CHECK_PEER_PORT } from '#analysis/findings/advice/zh-CN/status/steps.ts';

export const availability: RuleAdvice = {
  'status-member-isolated': {
    title: ['{member} 与领导者失去了联系。', '有一个成员与领导者失去了联系。'],
    what: [
      '它能响应客户端，却没有领导者，而其他成员有。',
      '在该成员上，写入和线性一致读都会失败。',
    ],
    doubt: '正在进行的选举或被拒绝的对等证书也会有同样的表现。查看该成员的日志即可确定。',
    check: [CHECK_PEER_PORT, LIST_MEMBERS],
    fix: [
      {
        text: '双向放通对等端口（通常是 2380），之后该成员会自动追上。',
      },
    ],
  },
  'status-no-response': {
    title: ['{member} 没有响应 etcdctl。', '有一个成员没有响应 etcdctl。'],
    what: [
      '发往 {endpoint} 的请求失败或超时。',
      '只要投票成员中的多数派保持连通，集群就能继续工作。',
    ],
    doubt:
      '该成员可能已停止、不可达或没有领导者，也可能是 etcdctl 缺少 TLS 参数。' +
      '查看该成员自己的日志即可确定。',
    check: [
      {
        text: '在它的机器上确认 etcd 正在运行，并且在监听该地址。',
        command: 'ss -ltnp | grep etcd',
      },
      {
        text: '在运行 etcdctl 的机器上测试该地址。',
        command: 'curl {endpoint}/version',
      },
    ],
    fix: [
      {
        text: '如果 etcd 已停止，请用它现有的数据目录启动。',
      },
      {
        text: '如果它正在运行，请修正防火墙或 `--listen-client-urls`。',
      },
    ],
  },
  'status-unstarted-members': {
    title: ['在新成员启动之前，集群凑不齐多数派。'],
    what: [
      '{voters} 个投票成员中有 {down} 个从未启动。',
      '`member add` 一旦成功，新成员就计入多数派所需的人数。',
    ],
    check: [
      {
        text: '确认列表中的 peer URL 正是新成员公布的那个。',
      },
    ],
    fix: [
      {
        text:
          '用该 peer URL 和 `--initial-cluster-state=existing` 启动新成员。下次请用 `--learner` ' +
          '添加。',
      },
    ],
  },
  'status-no-leader': {
    title: ['集群没有领导者。'],
    what: [
      '{leaderless} 个成员报告没有领导者。',
      '{down} 个成员没有响应。',
      '没有投票成员的多数派，健康检查和写入都无法成功。',
    ],
    doubt: '未显示的成员可能仍构成多数派，也可能只是 etcdctl 连不上。查看各成员的日志即可确定。',
    check: [CHECK_STATUS],
    fix: [
      {
        text: '用现有数据启动已停止的成员，并放通它们之间的对等端口。多数派会自动选出领导者。',
      },
    ],
  },
};
