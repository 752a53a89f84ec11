import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/zh-CN/checks.ts';
import { CHECK_KERNEL_LOG, RECOVERED } from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_FILE_OWNER: Step = {
  text: '查看该文件及其各级目录的所有者和权限。',
  command: 'namei -l {path}',
};

const CHECK_SELINUX: Step = {
  text: '如果权限看起来正确，检查是否被 SELinux 拒绝。',
  command: 'ausearch -m avc -c etcd',
};

const CHECK_DIRECTORY_OWNER: Step = {
  text: '查看数据目录及其各级上层目录的所有者和权限。',
  command: 'namei -l {dataDir}',
};

const CHANGE_OWNER: Step = {
  text: '把数据目录的所有者改为运行 etcd 的用户。',
  command: 'chown -R {etcdUser} {dataDir}',
};

const CHANGE_CONTAINER_OWNER: Step = {
  text:
    '使用容器时，请把宿主机目录的所有者设为镜像的用户 ID；在 Kubernetes 中可以设置 ' +
    '`fsGroup`。',
};

export const fileSystem: RuleAdvice = {
  'disk-full': {
    title: titles('{member} 的磁盘已满。'),
    what: [
      '文件系统拒绝了写入。etcd 无法写入 WAL 或数据库时就会退出。',
      '这与后端配额无关，调高 `--quota-backend-bytes` 没有用。',
      ...RECOVERED,
    ],
    check: [
      { text: '查看剩余空间和 inode。', command: 'df -h {dataDir}; df -i {dataDir}' },
      { text: '查看 etcd 占用了多少空间。', command: 'du -h {dataDir}' },
    ],
    fix: [
      {
        text: '扩容该卷或移走其他文件，再启动 etcd。每个新的 WAL 文件需要 64 MB。',
        warning: '不要删除 `member/` 下的任何文件，缺少它们该成员就无法启动。',
      },
      { text: '为 etcd 使用独立的卷，避免被日志和镜像占满。' },
    ],
  },
  'disk-io-error': {
    title: titles('{member} 的存储返回了 I/O 错误。'),
    what: ['操作系统无法读写文件。磁盘、文件系统或者与网络存储的连接出现了故障。', ...RECOVERED],
    check: [CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [{ text: '修复或重新挂载存储，再启动 etcd。只有发现文件损坏时，才替换该成员。' }],
  },
  'read-only-file-system': {
    title: titles('{member} 无法写入，因为文件系统是只读的。'),
    what: ['该卷以只读方式挂载，或者内核在磁盘出错后把它改成了只读。', ...RECOVERED],
    check: [{ text: '查看挂载选项。', command: 'findmnt --target {dataDir}' }, CHECK_KERNEL_LOG],
    fix: [
      {
        text:
          '把数据目录放在可写的卷上。在容器中，去掉挂载的 `readOnly` 或 `:ro`。使用 systemd ' +
          '时，把它加入 `ReadWritePaths`。',
      },
      {
        text: '如果是磁盘出错，请卸载并修复文件系统。',
        warning: '修复可能丢弃损坏的文件。请先复制数据目录。',
      },
    ],
  },
  'key-file-unreadable': {
    title: titles('{member} 没有权限读取私钥或证书。'),
    what: ['运行 etcd 的用户无法打开 `{path}`。', ...RECOVERED],
    check: [CHECK_FILE_OWNER, CHECK_SELINUX],
    fix: [
      {
        text: '把该文件的所有者改为运行 etcd 的用户。不要让所有人都能读取私钥。',
        command: 'chown {etcdUser} {path}',
      },
    ],
  },
  'config-file-unreadable': {
    title: titles('{member} 没有权限打开设置中指定的文件。'),
    what: ['运行 etcd 的用户无法打开 `{path}`。', ...RECOVERED],
    check: [CHECK_FILE_OWNER, CHECK_SELINUX],
    fix: [{ text: '让该用户能够读取配置文件，并能写入 `--log-outputs` 中的文件。' }],
  },
  'data-dir-mode': {
    title: titles('{member} 拒绝使用权限不是 0700 的数据目录。'),
    what: ['少数 3.3 和 3.4 版本要求该权限，之后的版本只会记录警告。', ...RECOVERED],
    check: [CHECK_DIRECTORY_OWNER],
    fix: [{ text: '修改权限，或者安装最新的补丁版本。', command: 'chmod 700 {dataDir}' }],
  },
  'data-dir-denied': {
    title: titles('{member} 没有权限访问数据目录。'),
    what: [
      '操作系统拒绝了对 `{path}` 的访问。',
      '使用新的卷，或者曾以 root 身份运行 etcd、恢复快照之后，经常出现这种情况。',
      ...RECOVERED,
    ],
    check: [CHECK_DIRECTORY_OWNER, CHECK_SELINUX],
    fix: [CHANGE_OWNER, CHANGE_CONTAINER_OWNER],
  },
  'data-dir-not-listed': {
    title: titles('{member} 无法读取数据目录。'),
    what: ['etcd 无法列出 `{dataDir}` 的内容。通常是因为该目录属于其他用户。', ...RECOVERED],
    doubt: '该路径也可能是文件而不是目录。使用 `--logger=zap` 时，etcd 3.4 的日志会给出原因。',
    check: [CHECK_DIRECTORY_OWNER, CHECK_SELINUX],
    fix: [CHANGE_OWNER, CHANGE_CONTAINER_OWNER],
  },
};
