/** “运行记录”对话框。 */

import type { englishRuns } from '#i18n/en/runs.ts';

export const messages: typeof englishRuns = {
  retention: (count, size) =>
    `你改动过的每次运行都会保存在此浏览器中。已命名的运行全部保留，其余的保留最新的 ${count} 个。总大小超过 ${size} 时，会删除最旧的未命名运行。`,
  loading: '正在加载运行记录…',
  origins: {
    new: '新集群',
    link: '分享的链接',
    file: '文件',
    example: '示例',
    lesson: '课程',
    copy: '真实数据的副本',
  },
  titled: (origin, title) => `${origin}：${title}`,
  members: (count) => `${count} 个成员`,
  unreadable: '无法读取',
  changed: (time) => `修改于 ${time}`,
  openIn: { 'this-tab': '已在此标签页打开', 'other-tab': '已在另一个标签页打开' },
  otherTab: '要在这里打开或删除它，请先关闭那个标签页。',
  notStored: '此运行尚未保存。命名后即可保存。',
  realData: '此运行含有来自真实集群或快照的键，只有命名后才会保留。',
  name: '名称',
  open: '打开',
  delete: '删除',
  confirm: '要删除此运行及其分支和书签吗？此操作无法撤销。',
  replaced: '一个新集群将取代它。',
  cancel: '取消',
  deleteRun: '删除运行',
  renamed: (name) => (name === '' ? '已清除名称。' : `已重命名为“${name}”。`),
  deleted: (title) => `已删除“${title}”。`,
  failed: {
    list: '无法列出运行记录。请检查浏览器是否允许此网站存储数据。',
    rename: '无法保存名称。浏览器的存储空间可能已满或被禁用。',
    delete: '无法删除此运行。它可能已在另一个标签页打开。',
  },
  retry: '重试',
};
