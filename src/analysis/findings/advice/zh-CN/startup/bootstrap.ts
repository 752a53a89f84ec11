import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH, LIST_MEMBERS } from '#analysis/findings/advice/zh-CN/checks.ts';
import { RECOVERED, SHOW_SETTINGS } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const USE_SAME_URL: Step = {
  text:
    '让 `--initial-advertise-peer-urls` 与 `--initial-cluster` 中该成员的协议、' +
    '主机和端口保持一致。',
};

const LIST_ALL_MEMBERS: Step = {
  text: '让 `--initial-cluster` 与列表中的成员和 peer URL 完全一致，包括该成员自己。',
};

export const bootstrap: RuleAdvice = {
  'start-name-not-listed': {
    title: titles('`--initial-cluster` 中没有 {member} 的名称。'),
    what: [
      '它启动时使用的名称是 `{name}`。',
      '新成员按名称在该列表中查找自己。没有设置 `--name` 时，名称是 `default`。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [{ text: '让 `--name` 与 `--initial-cluster` 中该成员的名称完全一致。' }],
  },
  'start-peer-url-mismatch': {
    title: titles('{member} 的 peer URL 与 `--initial-cluster` 不一致。'),
    what: [
      '它通告的是 `{advertised}`。',
      '列表中是 `{listed}`。',
      'etcd 要求这两项设置指向相同的地址。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [USE_SAME_URL],
  },
  'start-peer-url-unresolved': {
    title: titles('{member} 无法把自己的 peer URL 与 `--initial-cluster` 对应起来。'),
    what: ['`{advertised}` 无法解析，或者解析出的地址与列表中的不同。', ...RECOVERED],
    check: [{ text: '在该成员上解析主机名。', command: 'getent hosts {hostName}' }],
    fix: [
      USE_SAME_URL,
      {
        text:
          '确保 etcd 启动前该名称就能解析。在 Kubernetes 中，请为 headless Service 设置 ' +
          '`publishNotReadyAddresses: true`。',
      },
    ],
  },
  'start-duplicate-url': {
    title: titles('{member} 的初始成员中有两个使用了相同的 peer URL。'),
    what: ['每个成员都需要自己的 peer URL，因为成员 ID 由它生成。', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '在所有成员上更正 `--initial-cluster` 中重复的条目。使用发现服务时，请更正 ' +
          '`--initial-advertise-peer-urls` 并换用新的令牌。',
      },
    ],
  },
  'start-member-count': {
    title: titles('{member} 无法加入，因为 `--initial-cluster` 的成员数量不对。'),
    what: [
      '加入集群的成员必须准确列出集群中登记的全部成员。',
      '通常是没有执行 `etcdctl member add`，或者列表中包含已移除或尚未添加的成员。',
      ...RECOVERED,
    ],
    check: [LIST_MEMBERS],
    fix: [LIST_ALL_MEMBERS],
  },
  'start-member-urls': {
    title: titles('{member} 无法加入，因为 `--initial-cluster` 与集群不一致。'),
    what: ['加入集群的成员必须准确列出集群中登记的 peer URL，并且能够解析它们。', ...RECOVERED],
    check: [LIST_MEMBERS],
    fix: [LIST_ALL_MEMBERS],
  },
  'start-no-cluster-to-join': {
    title: titles('{member} 没有找到可以加入的集群。'),
    what: [
      '它没有数据，且设置了 `--initial-cluster-state=existing`，但 `--initial-cluster` ' +
        '中没有任何其他成员返回成员列表。',
      ...RECOVERED,
    ],
    doubt: '也可能设置没有问题，而是其他成员已停止或无法访问。它们的日志可以确定原因。',
    check: [
      CHECK_OTHERS_HEALTH,
      {
        text: '在该成员上，向另一个成员的 peer URL 请求成员列表。使用 TLS 时请加上 peer 证书。',
        command: 'curl {otherPeerUrl}/members',
      },
    ],
    fix: [
      {
        text:
          '要加入已有集群，请在 `--initial-cluster` 中列出正在运行的成员，并确保它们的 peer ' +
          '端口可以访问。',
      },
      {
        text: '要创建新集群，请使用 `--initial-cluster-state=new`。',
        warning: '这会创建一个空集群。如果集群以前有数据，不要这样做。',
      },
    ],
  },
  'start-bootstrap-method': {
    title: titles('{member} 的初始化设置相互冲突或不完整。'),
    what: [
      '新成员只能用一种方式查找其他成员：`--initial-cluster`、`--discovery-srv` ' + '或发现服务。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      { text: '保留一种方式，删除其他方式的参数和环境变量。发现服务不能用于加入正在运行的集群。' },
    ],
  },
  'start-srv-discovery': {
    title: titles('{member} 在 DNS SRV 记录中找不到自己。'),
    what: ['使用 `--discovery-srv` 时，必须有一条记录解析到该成员通告的 peer URL。', ...RECOVERED],
    check: [
      {
        text: '查询这些记录。成员之间不使用 TLS 时，请改用 `_etcd-server`。',
        command: 'dig +short SRV _etcd-server-ssl._tcp.{domain}',
      },
    ],
    fix: [
      { text: '为每个成员添加一条记录，主机和端口与它的 `--initial-advertise-peer-urls` 一致。' },
    ],
  },
  'start-discovery-service': {
    title: titles('{member} 无法通过发现服务完成初始化。'),
    what: ['发现服务无法访问，或者令牌不存在、名额已满、已有同名成员。', ...RECOVERED],
    check: [{ text: '查看哪些成员已经用该令牌注册。', command: 'curl {discoveryUrl}' }],
    fix: [
      { text: '创建新集群时，请生成新的令牌，并为每个成员指定各自的 `--name`。' },
      { text: '要加入正在运行的集群，请使用 `etcdctl member add` 而不是发现服务。' },
    ],
  },
};
