import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import {
  LISTEN_LOCALLY,
  LIST_FLAGS,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CORRECT_VALUE: Step = {
  text: '更正该值。URL 必须包含协议和端口，大小必须是以字节为单位的纯数字。',
};

export const flags: RuleAdvice = {
  'start-unknown-flag': {
    title: titles('{member} 启动时带有它不认识的参数。'),
    what: [
      '该版本没有 `--{flag}`。',
      '该参数拼写有误，或者属于其他版本。例如 3.6 移除了 `--enable-v2` 和 `--proxy` ' +
        '系列参数。',
      ...RECOVERED,
    ],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [{ text: '更正或删除该参数。各版本的升级指南列出了有变化的参数。' }],
  },
  'start-invalid-value': {
    title: titles('{member} 不接受某个参数的值。'),
    what: ['`--{flag}` 的值缺失或格式不对。', ...RECOVERED],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [CORRECT_VALUE],
  },
  'start-invalid-variable': {
    title: titles('{member} 不接受某个环境变量的值。'),
    what: ['`{variable}` 的值格式不对。', ...RECOVERED],
    check: [SHOW_SETTINGS, { text: '检查是否有引号或注释被当成了值的一部分。' }],
    fix: [CORRECT_VALUE],
  },
  'start-stray-argument': {
    title: titles('{member} 的命令行中有一个不是参数的词。'),
    what: ['etcd 只接受参数，遇到其他内容就会停止解析。', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '把布尔参数写成 `--flag=true`。删除列表中的空格和行尾 `\\` 之后的空格，' +
          '也不要在容器的参数中重复写 `etcd`。',
      },
    ],
  },
  'start-variable-conflict': {
    title: titles('{member} 的同一项设置既用了参数，又用了环境变量。'),
    what: [
      '`{variable}` 和对应的参数都被设置了。',
      '从 3.4 起，即使两者的值相同，etcd 也会拒绝启动。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '只保留其中一个。etcd 会自动读取 `ETCD_` 开头的环境变量，unit ' +
          '文件不需要再把它们作为参数传入。',
      },
    ],
  },
  'start-config-file': {
    title: titles('{member} 无法加载配置。'),
    what: [
      '设置中指定的文件不存在、不是有效的 YAML，或者含有类型错误的值。',
      '该文件是 `{path}`。',
      '解析在第 {line} 行停止。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '更正路径或文件。`--config-file` 需要 YAML，而不是 `ETCD_NAME=…` 形式的行；多个 URL ' +
          '要写成一个以逗号分隔的字符串。',
      },
    ],
  },
  'start-election-timeout': {
    title: titles('{member} 不接受它的选举超时或心跳间隔。'),
    what: [
      '选举超时是 {election}。',
      '心跳间隔是 {heartbeat}。',
      '两者都必须大于 0，选举超时至少是心跳间隔的 5 倍，且不超过 50 秒。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '把 `--election-timeout` 设为 `--heartbeat-interval` 的 10 倍左右，单位是毫秒。' +
          '所有成员应使用相同的值。',
      },
    ],
  },
  'start-advertise-missing': {
    title: titles('{member} 没有可通告的客户端 URL。'),
    what: [
      '设置了 `--listen-client-urls` 之后，etcd 还要求设置 `--advertise-client-urls`。',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [{ text: '把 `--advertise-client-urls` 设为客户端访问该成员所用的 URL。' }],
  },
  'start-listen-host-name': {
    title: titles('{member} 的某个监听 URL 没有使用 IP 地址。'),
    what: ['etcd 拒绝了 `{url}`。', '监听 URL 中唯一允许的主机名是 `localhost`。', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [LISTEN_LOCALLY],
  },
  'start-invalid-url': {
    title: titles('{member} 的设置中有无效的 URL。'),
    what: ['每个 URL 都必须包含协议、主机和端口，并且不能带路径。', ...RECOVERED],
    check: [SHOW_SETTINGS, { text: '检查是否有空变量、空格或末尾的斜杠。' }],
    fix: [
      {
        text:
          '把 URL 写成 `https://HOST:PORT`，把 `--initial-cluster` 写成以逗号分隔的 `NAME=URL`' +
          '。',
      },
    ],
  },
  'start-compaction': {
    title: titles('{member} 不接受它的压缩设置。'),
    what: ['模式必须是 `periodic` 或 `revision`，保留量必须是数字或时长。', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          '更正 `--auto-compaction-mode` 或 `--auto-compaction-retention`。' +
          '时长没有“天”这个单位，请写成 `24h`。',
      },
    ],
  },
};
