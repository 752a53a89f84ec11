import type { ServerNoteId } from '#base/notes/server-notes.ts';

export const serverNotes: Readonly<Record<ServerNoteId, string>> = {
  'already-installed':
    '可以跳过这一步：`etcd`、`etcdctl` 和 `etcdutl` 已经装好，这里也无法下载或安装其他软件。',
  'no-named-pipes': '不支持命名管道，请改用 `|`、`<( )` 或文件。',
  'only-gzip': '这里没有 `{command}`，请改用 `gzip`。',
  'no-permissions': '可以跳过 `{command}`：这里只有一个用户，可以读取和运行所有文件。',
  'no-languages':
    '这个终端只能运行 shell 脚本，没有 `{command}`。etcd 已经装好，可以用 `etcdctl` 或 `curl` 向它发送请求。',
  'no-editor': '这里没有编辑器。如需写入文件，请运行以下命令，粘贴内容，再按 Ctrl-D：',
  'one-machine':
    '`{command}` 未执行：所有成员共用这台机器及其文件。请直接在这里运行命令，并用 `--endpoints` 选择成员。查看地址：',
  'no-network-tools':
    '`{command}` 对模拟网络无效，所有端口都已开放。如需断开一个成员（用 `play heal` 恢复）：',
  'list-addresses': '这里没有 `{command}`。查看成员的地址：',
  'list-members': '成员由模拟器直接运行，这里没有 `{command}`。查看成员状态：',
  'make-certificates': '这里没有 `{command}`。创建 CA 以及服务端和客户端证书：',
  'no-cron': '这里没有 cron。可以用后台循环重复运行命令，例如：',
  'no-disk-tools': '`{command}` 对模拟磁盘无效。如需让磁盘变慢：',
  'no-grpc-tools': '这里没有 `{command}`。可以通过 etcd 的 HTTP 网关发起同样的调用，例如：',
  'no-other-ui': '这里没有 `{command}`。页面上会显示已存储的键，也可以用命令列出：',
  'no-reboot': '`{command}` 未执行。如需让成员断电后重启：',
  'no-multiplexer': '这里没有 `{command}`，请新建一个终端标签页。',
  'no-kubernetes':
    '`{command}` 未执行：这里只有 etcd，没有 Kubernetes。请用 `etcdctl` 写入和读取测试数据。查看成员及其启动参数：',
  'no-containers': '`{command}` 未执行：这里没有容器，可以直接使用 `etcdctl`。查看成员：',
  'no-manifest':
    '这里没有 Kubernetes，清单文件对 etcd 不起作用。查看各成员的地址、数据目录和其他参数：',
  'no-service': '可以跳过这一步：这里没有 systemd，unit 文件和其他服务都不起作用。',
  'no-data-directory': '没有成员把数据存放在 `{path}`，因此无需移动或删除它。列出实际的数据目录：',
  'member-logs': '这里没有 `{command}`。请在集群视图中选择成员，在详情中查看“进程的日志”。',
  'container-logs': '这里没有 `{command}`。该成员的日志保存在文件中：',
  'stop-members': '`{command}` 在这里无效。如需停止 {members}：',
  'start-members': '`{command}` 在这里无效。如需用原有的参数和数据重启 {members}：',
  'already-running': '`{command}` 在这里无效。etcd 已在运行，参数没有改变。查看参数：',
  'no-members': '目前还没有成员，`{command}` 在这里也无法启动成员。请运行：',
  'unknown-container':
    '没有名为 `{container}` 的成员，因此命令在当前 shell 中运行，默认地址对应的是 {member}。现有成员：{members}。',
  'container-stopped': '{member} 没有运行，因此命令未执行。启动该成员：',
  'container-failed':
    '命令未运行，因为 `{container}` 中的 etcd 没有启动。请重新运行它的 `docker run` 命令，并按其下方的提示操作。',
  'no-internet': '此终端无法访问 `{host}` 或互联网上的其他地址。etcd 已经安装好了。',
  'no-public-discovery':
    '此终端无法访问 `{host}`。请去掉 `--discovery`，改用 `--initial-cluster` 列出每个成员的 `name=peer-url`。',
  'container-shell': '这里没有容器，你仍在原来的 shell 中。如需把命令发给 {member}，请加上前缀：',
  'container-run':
    '这里没有容器，因此这条命令会直接启动 etcd。端口映射、数据卷、`--env-file` 和镜像自带的脚本都会被忽略。',
  'etcd-failed': 'etcd 出错退出：`{reason}`',
  'old-cluster-answers': '发往默认地址的命令仍由原先运行的 {member} 处理。',
  'replace-cluster':
    '你的 etcd 没有启动：地址、名称或数据目录已被 {member} 占用，旧集群仍然存在。如需丢弃旧集群并保留变量和文件，请运行以下命令，再重做这一步：',
  'stop-cluster':
    '你的 etcd 没有启动：地址、名称或数据目录已被 {member} 占用，旧集群仍然存在。`play new --empty` 可以移除旧集群，但也会删除你的文件。如需保留文件，请运行以下命令，再重做这一步：',
  'member-running': 'etcd 没有启动：{member} 正在使用这个数据目录。如需用这些参数重启它：',
  'shared-machine':
    '{name} 与 {member} 冲突。这里所有成员共用一台机器，各自需要独立的数据目录和地址。请改为运行：',
  'separate-cluster':
    '{name} 与 {member} 属于不同的集群，默认地址仍由后者响应。你的成员都启动后，请用 `--endpoints` 访问：',
  'etcd-foreground':
    'etcd 运行期间会占用这个终端。可以新建终端继续；如需保留变量，请按 Ctrl-C，再在后台启动它：',
  'etcd-interrupted': '成员 {name} 已停止。如需在后台运行：',
  'start-restored':
    '还没有成员使用 `{path}` 中恢复的数据，而服务和清单文件在这里不起作用。如需用恢复后的集群（{count} 个成员）替换旧集群：',
  'restore-others':
    '恢复后的集群有 {count} 个成员。启动之前，请再为 {peers} 执行恢复，并分别指定各自的 `--name`、`--initial-advertise-peer-urls` 和 `--data-dir`。',
};
