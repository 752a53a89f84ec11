/** Text that the advice for several configuration problems shares. */

import type { Step } from '#analysis/findings/advice.ts';

export const EXITS = 'etcd 会退出并报错：`{error}`。';

export const UNIT_MAY_SET_IT =
  '读取此文件的 systemd 单元或脚本可能设置了缺少的参数。' +
  '请一并提供该文件或该成员的日志以便确认。';

export const READ_LOG: Step = { text: '启动该成员，查看日志的最后几行。' };

export const COMPARE_FILES: Step = {
  text: '比较所有成员配置中的 `--initial-cluster` 和 `--initial-cluster-token`。',
};

export const COMPARE_IDS: Step = {
  text: '比较运行中的各成员报告的 `cluster_id`。',
  command: 'etcdctl --endpoints={endpoints} endpoint status -w json',
};

export const REQUEST_PEER_URL: Step = {
  text: '在另一个成员上请求该成员的 peer URL。',
  command: 'curl {peerUrl}/version',
};

export const LIST_SOCKETS: Step = {
  text: '列出 etcd 正在监听的地址。',
  command: 'ss -ltnp | grep etcd',
};
