/** 真实集群的页面，简体中文。 */

import type { RemoteMessages } from '#i18n/en/remote.ts';

export const messages: RemoteMessages = {
  title: { read: '真实集群，只读', write: '真实集群，可修改' },
  explained: {
    read: '这不是模拟：这些成员运行在浏览器之外。页面只读取它们给出的信息，不做任何改动。etcd 不提供消息、投票和计时器，因此这里没有这些内容。',
    write:
      '这不是模拟：这些成员运行在浏览器之外，其中的数据可能有人在用。每次修改都会先显示对应的命令。etcd 不提供消息、投票和计时器，因此这里没有这些内容。',
  },
  confirm: {
    title: '要修改真实集群吗？',
    explained: '这条命令会修改浏览器之外的集群，在这里无法撤销：',
    send: '发送',
    cancel: '取消',
  },
  past: '这是当时看到的集群。键、租约和用户没有记录。',
  timeline: {
    title: '看到的情况',
    explained: '两个样本之间的情况不得而知。本浏览器最多保留三小时的样本。',
    sample: (time, at, count) => `${time}，第 ${at} 个样本，共 ${count} 个`,
    slider: '样本',
    now: '现在',
    gap: (seconds) => `此样本之前的 ${seconds} s 内没有任何信息。`,
    list: '相邻样本之间的变化，最新的在前',
    leader: (member, term) => `${member} 是任期 ${term} 的领导者`,
    alarm: (member, alarm) => `${member}：告警 ${alarm}`,
    alarmOver: (member, alarm) => `${member}：告警 ${alarm} 已解除`,
    version: (member, version) => `${member} 运行 ${version}`,
    changes: {
      'no-leader': () => '不知道领导者是谁',
      silent: (member) => `${member} 没有响应`,
      answers: (member) => `${member} 有响应`,
      joined: (member) => `${member} 成为成员`,
      left: (member) => `${member} 不再是成员`,
    },
  },
  attach: {
    title: '显示真实集群',
    explained:
      '由 etcd-playground 命令询问这些成员，不询问其他任何地址。密码和密钥只保存在它的内存中。这里的集群会等你回来。',
    elsewhere:
      '你需要一个正在运行、且本机能访问的 etcd 集群的地址。在连接页面输入地址后，浏览器会直接从各成员读取。',
    open: '打开连接页面',
    sample: {
      title: '手头没有集群？安装 etcd-playground 并启动一个',
      start: '启动一个在本机为客户端提供服务的模拟集群：',
      inspect: '在另一个终端中，像查看真实集群一样查看它：',
      copy: (line) => `复制 ${line}`,
      install: '如何安装 etcd-playground',
    },
    command:
      '命令 etcd-playground --attach 也能做到，而且没有浏览器的限制：可以使用证书，加上 --write 还可以修改。',
    direct: (origin) =>
      `本页面从你的浏览器询问各成员，只读，不保存密码和密钥。etcd 默认允许这样做，除非启动时的 --cors 不包括 ${origin}。`,
    secure: '由于本页面通过 https:// 打开，浏览器只允许它访问 https:// 地址和本机地址。',
    endpoints: '地址，写法与 etcdctl 相同',
    more: '用户和证书',
    user: '用户',
    password: '密码',
    files: { ca: 'CA 证书（--cacert）', cert: '客户端证书（--cert）', key: '证书的密钥（--key）' },
    show: '显示',
    back: '返回 playground',
    problems: {
      address: '其中有地址不是有效的 etcd 端点。',
      certificate: '证书和密钥无法使用。',
      lost: 'etcd-playground 命令没有响应。',
    },
  },
  connecting: '正在询问集群…',
  leads: (leader, term) => `${leader} 是任期 ${term} 的领导者`,
  noLeader: '有响应的成员都不知道领导者是谁',
  noQuorum: (answering: number, voters: number, quorum: number): string =>
    `${voters} 个投票成员中只有 ${answering} 个响应，而多数派需要 ${quorum} 个。没有多数派时，写入和线性一致读都会失败。`,
  signInBlocked: '登录需要多数派，因此在选出领导者之前无法读取键、租约和用户。',
  noMemberList: '无法读取成员列表，因此它可能不完整或已过时。',
  nobody: '没有成员响应',
  lost: 'etcd-playground 命令没有响应：显示的内容已经过时。如果它重新启动过，请打开它新打印的地址。',
  ring: '各成员及其任期',
  members: '成员',
  data: '数据',
  states: {
    leader: '领导者',
    follower: '跟随者',
    learner: '学习者',
    leaderless: '不知道领导者',
    silent: '没有响应',
    unasked: '未询问',
    unstarted: '已添加，未启动',
  },
  unaskedExplained: '只询问 --attach 给出的地址。',
  columns: {
    member: '成员',
    state: '状态',
    alarms: '告警',
    term: '任期',
    index: '日志索引',
    applied: '已应用',
    revision: '修订版本',
    size: '数据',
    version: '版本',
  },
  size: (used, whole, quota) =>
    `${whole} 中已用 ${used}${quota === undefined ? '' : `；配额 ${quota}`}`,
  copy: {
    title: '复制一份',
    explained: (keys, bytes) =>
      `在这个标签页里新建一个集群，以当前的键开始，可以放心破坏。最多 ${keys} 个键、${bytes}；不包括租约。`,
    prefix: '键的前缀（留空表示全部）',
    take: '复制一份',
    cut: (copied, count) => `${count} 个键中只放得下前 ${copied} 个。`,
    open: '用这些键开始',
    notKept: '浏览器无法为下一个页面保存这么多内容：请减少键的数量。',
  },
  troubles: '没有可用响应的地址',
  trouble: {
    refused: '该处没有程序在监听',
    silent: '没有响应',
    'unknown-host': '找不到这个名称的主机',
    unreachable: '网络无法到达',
    'wants-tls': '关闭了连接：它似乎需要 TLS，即以 https:// 开头的地址',
    'has-no-tls': '未完成 TLS 握手：它的地址可能应以 http:// 开头',
    'not-trusted': '它的证书不受本机信任',
    'wrong-name': '它的证书属于其他主机名或 IP 地址',
    'wants-certificate': '要求客户端提供证书',
    'rejects-certificate': '拒绝了客户端证书',
    'common-name':
      '它的 JSON 网关拒绝带通用名称（CN）的客户端证书。这类证书需要 gRPC：请对客户端端口运行 etcd-playground --attach',
    'gateway-blocked':
      '是 etcd，但拦截了对 JSON 网关的请求。启用认证且客户端证书带通用名称（CN）时，etcd 会这样做。请运行使用 gRPC 的 etcd-playground --attach',
    'not-etcd': '有响应，但不像 etcd：这是客户端端口吗？',
    'too-old': '是早于 3.4 的 etcd',
    'no-gateway': '是 etcd，但这里没有 JSON 网关：这可能是成员之间的端口，或者网关已被禁用',
    'other-cluster': '与第一个响应的成员不属于同一个集群',
    'no-answer':
      '没有给本浏览器响应：该处没有程序在监听，证书不受信任，它要求客户端证书，或者它的 --cors 不包括本站点',
    'too-large': '给出的响应过大',
    failed: '返回了意外的错误',
    said: '拒绝了请求',
  },
};
