import type { englishRunFiles } from '#i18n/en/run-files.ts';

export const messages: typeof englishRunFiles = {
  save: '保存已命名的运行',
  saveAnyway: '仍然保存',
  cancel: '取消',
  open: '打开文件…',
  working: '正在准备文件…',
  restoring: '正在添加运行…',
  progress: (done, total) => `${done} / ${total}`,
  saved: (count, skipped, plans) => {
    if (plans > 0)
      return `已将 ${count > 0 ? `${count} 个运行和 ` : ''}${plans} 份教案保存到一个文件。`;
    if (count > 0) return `已将 ${count} 个运行保存到一个文件。`;
    return skipped > 0 ? '没有保存任何运行。' : '还没有已命名的运行。请先为运行命名。';
  },
  failed: '无法读取你的运行，因此没有保存文件。',
  skipped: {
    unreadable: (name) => `“${name}”无法读取，未包含在文件中。`,
    'from-disks': (name) => `“${name}”是从先前运行的磁盘启动的，未包含在文件中。`,
    'too-large': (name) => `“${name}”会使文件过大，未包含在文件中。请打开它，在“分享”中单独保存。`,
  },
  sensitive: {
    credentials: (name) => `“${name}”包含凭据（密码、令牌或私钥）。`,
    'real-data': (name) => `“${name}”包含来自真实集群的键和值。`,
  },
  notEncrypted: '文件未加密，任何收到的人都能读取这些数据。',
  added: (added, known, failed, versions) =>
    [
      added + versions === 0 ? '没有添加任何运行。' : '',
      added === 0 ? '' : `已添加 ${added} 个运行。`,
      versions === 0 ? '' : `已为 ${versions} 个运行添加了另一个版本。`,
      known === 0 ? '' : `${known} 个运行已存在。`,
      failed === 0 ? '' : `${failed} 个未能添加。`,
    ].join(''),
  notAdded: (name, reason) => `未添加 ${name}：${reason}`,
  plans: {
    unnamed: (date) => `未命名教案（${date}）`,
    added: (plan) => `已将教案“${plan}”添加到教师页面。`,
    known: (plan) => `教案“${plan}”已存在。`,
    updated: (plan) => `教案“${plan}”已更新为文件中较新的版本。`,
    earlier: (plan) => `文件中的是旧副本，教案“${plan}”保持不变。`,
    forked: (plan, copy) =>
      `教案“${plan}”在两台电脑上都被修改过。两个版本都在教师页面中，其中“${copy}”的日期较早。`,
    unsaved: (plan) => `浏览器的存储空间已满或被禁用，教案“${plan}”仅存在于此标签页中。`,
  },
  reasons: {
    'not-a-run': '它不是保存的运行。要打开其他类型的文件，请单独选择该文件。',
    'real-data': '它包含来自真实集群的键，且没有名称。请单独打开它，然后为其命名。',
    'not-stored': '浏览器的存储空间已满或被禁用。',
  },
};
