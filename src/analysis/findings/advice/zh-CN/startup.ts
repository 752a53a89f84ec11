import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  LIST_FLAGS,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/zh-CN/startup/common.ts';
import { bootstrap } from '#analysis/findings/advice/zh-CN/startup/bootstrap.ts';
import { flags } from '#analysis/findings/advice/zh-CN/startup/flags.ts';
import { host } from '#analysis/findings/advice/zh-CN/startup/host.ts';
import { removedMember } from '#analysis/findings/advice/zh-CN/startup/removed-member.ts';
import { versions } from '#analysis/findings/advice/zh-CN/startup/versions.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

export const startup: RuleAdvice = {
  ...removedMember,
  ...versions,
  ...host,
  ...flags,
  ...bootstrap,
  'start-invalid-setting': {
    title: titles('{member} 不接受它的某项设置。'),
    what: [
      'etcd 在启动时检查设置，遇到第一个无效的设置就会退出。引用的日志给出了原因。',
      ...RECOVERED,
    ],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [{ text: '更正该设置，再启动 etcd。' }],
  },
  'start-failed': {
    title: titles('{member} 启动失败。'),
    what: [
      '引用的日志给出了原因。即使没有使用发现服务，etcd ' +
        '也会把启动时的各种错误写成“discovery failed”。',
      ...RECOVERED,
    ],
    doubt:
      '没有规则对应这条错误，因此原因不一定是设置。' + '这次启动的完整日志可以说明是哪一步失败。',
    check: [SHOW_SETTINGS],
    fix: [{ text: '如果该成员以前能够运行，请撤销最近一次对设置的修改。请保留它的数据目录。' }],
  },
};
