/** “运行记录”对话框。 */

import type { englishRuns } from '#i18n/en/runs.ts';
import { formatTime } from '#i18n/measure.ts';

export const messages: typeof englishRuns = {
  retention: '你改动过的每次运行都会保存在此浏览器中，直到你删除它。',
  filter: '筛选',
  matches: (count) => (count === 0 ? '没有符合筛选条件的运行。' : `${count} 个运行符合筛选条件。`),
  showMore: (count) => `显示更多（还有 ${count} 个）`,
  loading: '正在加载运行记录…',
  origins: {
    new: '新集群',
    link: '分享的链接',
    file: '文件',
    example: '示例',
    lesson: '课程',
    copy: '真实数据的副本',
  },
  copyOfRun: '运行的副本',
  titled: (origin, title) => `${origin}：${title}`,
  members: (count) => `${count} 个成员`,
  presets: { etcd: 'etcd', paper: 'Raft 论文' },
  seed: (seed) => `种子 ${seed}`,
  length: (micros) => `${formatTime(micros)} s`,
  branches: (count) => `${count} 个分支`,
  lastAction: '最后的操作：',
  unreadable: '无法读取',
  changed: (time) => `修改于 ${time}`,
  undated: '修改时间未知',
  openIn: { 'this-tab': '已在此标签页打开', 'other-tab': '已在另一个标签页打开' },
  otherTab: '要在这里打开或删除它，请先关闭那个标签页。',
  notStored: '此运行尚未保存。命名后即可保存。',
  useLink: '未改动的示例或课程不能保存为运行。要再次打开、分享或在讲课时使用它，请用它的链接。',
  useFile: '未改动的课程不能保存为运行。要再次使用它，请重新打开它的文件。',
  presented: '这里展示的是已命名运行的副本，只有改动后才会保存。',
  lessonCopy: (micros) =>
    `此运行是集群在${micros === undefined ? '某一时刻' : ` ${formatTime(micros)} s 时`}的副本，不含讲解和后续步骤。`,
  refused: {
    'storage-full': '浏览器存储空间已满，此运行的新改动没有保存。请删除其他运行以腾出空间。',
    'no-storage': '浏览器存储被禁用或没有响应，此运行的新改动没有保存。',
  },
  realData: '此运行含有来自真实集群或快照的键，只有命名后才会保留。',
  name: '名称',
  open: '打开',
  delete: '删除',
  confirm: '要删除此运行及其分支和书签吗？此操作无法撤销。',
  confirmClearName:
    '此运行含有来自真实集群或快照的键，没有名称就不会保留。要删除它及其分支和书签吗？此操作无法撤销。',
  confirmUnname: '教案无法使用没有名称的运行。要移除名称吗？',
  unname: '移除名称',
  usedBy: (plans) => `教案${plans.map((plan) => `“${plan}”`).join('、')}使用了此运行。`,
  replaced: '一个新集群将取代它。',
  cancel: '取消',
  deleteRun: '删除运行',
  renamed: (name) => (name === '' ? '已清除名称。' : `已重命名为“${name}”。`),
  deleted: (title) => `已删除“${title}”。`,
  versions: {
    count: (count) => `${count} 个历史版本`,
    earlier: (current) =>
      `这是“${current}”的历史版本。教案不会使用它，备份也不包含它。修改后，它会作为另一个版本单独列出。`,
    separate: (current) =>
      `此运行在两台电脑上都被修改过，或者它的历史版本被修改过。教案使用最后修改的“${current}”。你可以改用此版本、删除它，或为它改名以同时保留两者。`,
    use: { earlier: '恢复到此版本', separate: '改用此版本' },
    returned: '这已是当前版本。被它取代的版本保留在历史版本中。',
    confirm: '要删除此版本吗？此运行的其他版本会保留。此操作无法撤销。',
    delete: '删除版本',
    deletedToo: (count) => `它的 ${count} 个历史版本也会一并删除。`,
  },
  unnamed: {
    delete: '删除未命名的运行',
    confirm: (count, hidden) =>
      `要删除 ${count} 个未命名的运行${hidden === 0 ? '' : `（包括被筛选隐藏的 ${hidden} 个）`}吗？其分支和书签也会删除，此操作无法撤销。已命名的运行和已在标签页中打开的运行会保留。`,
    deleteCount: (count) => `删除 ${count} 个未命名的运行`,
    deleted: (count) => `已删除 ${count} 个未命名的运行。`,
  },
  failed: {
    gone: (title) => `无法重命名“${title}”：它已被删除，可能是在另一个标签页中删除的。`,
    taken: (name) => `已有另一个运行叫“${name}”。请换一个名称，或先重命名那个运行。`,
    versionGone: '那个版本已被删除，可能是在另一个标签页中删除的。',
    return: '无法更换版本。浏览器的存储空间可能已满或被禁用。',
    deleteUnnamed: '部分运行无法删除。浏览器的存储可能被禁用。',
    list: '无法列出运行记录。请检查浏览器是否允许此网站存储数据。',
    rename: '无法保存名称。浏览器的存储空间可能已满或被禁用。',
    delete: '无法删除此运行。它可能已在另一个标签页打开。',
  },
  retry: '重试',
};
