/** Text that the advice about failed starts shares. */

import type { Step } from '#analysis/findings/advice.ts';

/** At most one of these has its value. */
export const RECOVERED = [
  '之后在 {recoveredAt} UTC 启动成功，问题可能已经解决。',
  '之后有一次启动成功（第 {recoveredLine} 行），问题可能已经解决。',
  '它后来在没有数据的情况下启动过（第 {emptyLine} 行），这并不是修复。',
];

export const LIST_FILES: Step = {
  text: '查看数据文件的大小和日期。',
  command: 'ls -lR {dataDir}/member',
};

export const CHECK_KERNEL_LOG: Step = {
  text: '在内核日志中查找磁盘和文件系统错误。',
  command: 'journalctl -k -p warning',
};

export const SHOW_SETTINGS: Step = {
  text:
    '找出该设置的来源：unit 文件、环境变量文件、清单或 `--config-file`。使用配置文件时，' +
    'etcd 会忽略命令行参数和环境变量。',
  command: 'systemctl cat etcd',
};

export const LIST_FLAGS: Step = { text: '列出该版本支持的参数。', command: 'etcd --help' };

export const LISTEN_LOCALLY: Step = {
  text:
    '在 `--listen-peer-urls` 和 `--listen-client-urls` 中使用本机 IP 地址或 `0.0.0.0`。' +
    '主机名和公网地址应写在通告 URL 中。',
};
