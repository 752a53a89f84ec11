/** 并排比较两条分支。 */

import type { englishCompare } from '#i18n/en/compare.ts';
import { formatTime } from '#i18n/measure.ts';

export const messages: typeof englishCompare = {
  title: '并排比较两条分支',
  compare: '与当前分支比较',
  working: '正在重放两条分支…',
  gone: '其中一条分支已不存在。',
  parted: (at) => `两者从 ${formatTime(at)} s 起不同。`,
  firstAction: '第一个不同的操作：',
  same: (at) => `到 ${formatTime(at)} s 为止，两者的每个事件都相同。`,
  nothing: '之后没有操作',
  input: '发给运行中程序的输入或信号',
  at: (at) => `在 ${formatTime(at)} s`,
  current: (branch) => `${branch}（当前）`,
  membersAt: (at) => `${formatTime(at)} s（较短分支的终点）时的成员`,
  alike: (names) => `没有差别：${names.join('、')}。`,
  equal: '所有成员都没有差别。',
  what: '项目',
  rows: {
    alive: '运行中',
    role: '角色',
    term: '任期',
    commit: '已提交',
    applied: '已应用',
    lastIndex: '最后条目',
    revision: '修订版本',
  },
  yes: '是',
  no: '否',
  noRole: '无',
  unreadable: (member, branches) =>
    `${member} 的数据无法读取（${branches.join('、')}），因此不比较它的日志和键。`,
  differs: '不同',
  entries: (count) => `${count} 个日志条目不同`,
  keys: (count) => `${count} 个键不同`,
  entry: (term, label) => `任期 ${term}：${label}`,
  value: ({ value, modRevision, version, lease }) =>
    `${JSON.stringify(value)}（修改于修订版本 ${modRevision}，版本 ${version}${lease === undefined ? '' : `，租约 ${lease}`}）`,
  otherContent: '（内容不同）',
  none: '没有',
  drawing: '两条分支在同一时间线上；标记处是第一个不同的操作',
};
