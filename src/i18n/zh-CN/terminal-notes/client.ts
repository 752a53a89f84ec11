import type { ClientNoteId } from '#base/notes/client-notes.ts';

export const clientNotes: Readonly<Record<ClientNoteId, string>> = {
  'unknown-address':
    '没有成员监听 `{address}`。运行中的成员位于 {addresses}。如果命令仍在等待，请按 Ctrl-C，然后运行：',
  'empty-address-variable':
    '变量 `{name}` 为空。运行中的成员位于 {addresses}。请先设置它，再重新运行命令：',
  'member-unavailable':
    '`{address}` 属于 {name}，该成员已停止或被冻结。要改用运行中的成员，请先按 Ctrl-C 结束等待，然后运行：',
  'all-members-stopped':
    '没有成员在运行。如果命令仍在等待，请按 Ctrl-C。要用原有数据启动成员，请运行：',
  'no-cluster': '没有成员在运行。如果命令仍在等待，请按 Ctrl-C。请启动 etcd，或用新集群重新开始：',
  'first-endpoint-leaderless':
    '第一个端点 {name} 没有领导者。真实的 etcdctl 只是有时会选中这样的成员；如果它启动后一直没有领导者，则不会选中。要改用其他端点，请运行：',
  'member-needs-tls': '{name} 使用 TLS。请用 `https://` 地址及其 CA 证书连接。',
  'member-has-no-tls': '{name} 未使用 TLS。如果命令仍在等待，请按 Ctrl-C，然后运行：',
  'used-plain-http': '该成员未使用 TLS，因此已将端点改为 `{address}`。',
  'waits-for-leader':
    '集群没有领导者。选举需要投票成员的多数派。按 Ctrl-C 结束等待，然后检查成员：',
  'still-waiting':
    '命令尚未结束，可能仍在执行，也可能在等待其他客户端或无法访问的成员。按 Ctrl-C 可停止。要检查成员，请运行：',
  'keeps-running': '此命令会持续运行。按 Ctrl-C 可停止，也可以新开一个终端运行其他命令。',
  'still-running': '已重新连接到以下命令（按 Ctrl-C 可停止）：',
  'script-ended': '切换时间点后，循环或脚本已终止，只会重放已记录的命令。',
  'reads-keyboard': '此命令正在等待输入。输入后按 Ctrl-D 结束，或按 Ctrl-C 取消。',
  'v2-command': '这是 etcdctl 的 v2 语法。最接近的 v3 命令是：',
  'v2-disabled': '原命令需要 v2 API，但这里未提供。要用一个提供 v2 的空集群重新开始，请运行：',
  'v2-not-selected': '这是 v2 命令。请将 etcdctl 切换到 v2 API：',
  'v3-command': '这是 v3 命令，但 `ETCDCTL_API` 选择了 v2。请切换回来：',
  'old-gateway-path': 'etcd 3.4 及更高版本使用 `/v3`，而不是 `/v3alpha`：',
  'unknown-lease': '此租约已结束，或从未在这里存在。如果 ID 来自教程，请换成你自己的：',
  'lease-not-renewed':
    '此租约仍然存在。如果没有成员及时为它续约，etcdctl 也会输出“expired or revoked”。',
  'learner-cannot-lead': '该成员是学习者，不能成为领导者。等它追上进度后，请先将它提升为投票成员：',
  'member-behind': '{name} 落后于集群中的其他成员，它的响应基于较旧的数据。要检查成员，请运行：',
  'unknown-member-id': '各集群的成员 ID 不同。此命令输出的第一列是你的成员 ID：',
  'future-revision': '此集群尚未达到该修订版本。要查看当前修订版本，请运行：',
  'missing-snapshot': '这里没有 `{file}`。要以该名称保存此集群的快照，请运行：',
  'missing-directory': '这里没有 `{path}`。请先创建该目录，再重新运行命令：',
  'no-kubernetes-keys':
    '没有匹配的键。这里没有运行 Kubernetes，因此它没有在 `/registry` 下存储数据。要列出现有的键，请运行：',
  'needs-user':
    '已启用认证。请指定用户，并输入你设置的密码（在管道中请写成 `--user=root:PASSWORD`）：',
  'needs-token': '已启用认证，因此请求的 `Authorization` 头中需要带上令牌。',
  'moved-to-etcdutl': '从 etcd 3.6 起，只有 etcdutl 提供此命令：',
  'nothing-split': '所有成员都在同一侧，因此没有形成网络分区。请用斜杠分隔各侧，例如：',
  'partial-command': '这里只更正了一条命令。请保留原命令行的其余部分，例如管道和重定向。',
  'pipe-overflowed': '部分数据已丢失，因为这里的管道一次最多容纳 {mebibytes} MiB。',
  'variable-truncated': '`{name}` 已被截断，因为这里的变量最多容纳 {limit} 个字符。',
  'files-full': '这里最多存储 {files} 个文件和目录，总计 {mebibytes} MiB。',
  'device-ended': '这里的 `{path}` 在 {mebibytes} MiB 后结束，因此命令读不到更多内容。',
};
