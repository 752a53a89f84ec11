import type { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { formatTime } from '#i18n/measure.ts';

const counted = (count: number, what: string): readonly string[] =>
  count === 0 ? [] : [`${count} ${what}`];
const sentence = (start: string, parts: readonly string[]): string =>
  parts.length === 0 ? '' : `${start}：${parts.join('、')}。`;

export const messages: typeof englishShareDialog = {
  title: '分享本次运行',
  exportExplained: '保存图片、GIF 动画或视频。',
  note: (max) => `给接收者的留言（可选，最多 ${max} 个字符）`,
  noteExample: 'PreVote 已关闭。请点击“运行”，观察任期。',
  moment: (micros) =>
    `链接、二维码、嵌入代码和文件都从 ${formatTime(micros)} s 打开，即你打开此对话框的时刻。`,
  copyMoment: (micros) =>
    `下面的运行是集群在 ${formatTime(micros)} s 时的副本，不含讲解和后续步骤。`,
  rest: ({ end, commands, bookmarks, branches, breakpoints }) =>
    sentence('接收者还会得到', [
      ...counted(commands, '条后续命令'),
      ...counted(bookmarks, '个后续书签'),
      ...(end === undefined ? [] : [`直到 ${formatTime(end)} s 的时间线`]),
    ]) +
    sentence('文件中还有', [...counted(branches, '个其他分支'), ...counted(breakpoints, '个断点')]),
  handout: '只到此刻为止',
  handoutExplained: '接收者不会得到后续命令、后续书签、其他分支和断点。你的运行保持不变。',
  handoutLink: '链接包含种子、选项，以及到此刻为止的命令和书签。不会向任何服务器发送内容。',
  handoutFile: '运行文件到此刻为止，且不含名称。',
  stepIsOriginal: '此链接打开的是原始步骤。要分享你当前看到的集群，请使用下方的链接。',
  notARun: '未改动的示例或课程不能保存为运行，因为文件中不会有讲解和后续步骤。',
  stepQrTooLong: '链接太长，做成二维码后摄像头难以识别。请缩短留言。',
  link: '链接',
  linkExplained: '链接包含种子、选项，以及当前分支的所有命令和书签。不会向任何服务器发送内容。',
  onlyThisBranch: '链接只包含当前分支。要分享其他分支，请保存为文件。',
  opens: '打开之后',
  paused: '停在此刻',
  running: '继续运行',
  qrLabel: '本次运行链接的二维码',
  linkTooLong: (length) =>
    `此运行的链接将有 ${length} 个字符，超出浏览器和聊天软件所能承载的长度。请保存为文件。`,
  qrTooLong: (length) =>
    `链接有 ${length} 个字符，做成二维码后摄像头难以识别。如有留言，请将其缩短，或改存为文件。`,
  files: '文件',
  fileHas: (branches, hasUndone) =>
    `运行文件包含 ${branches} 个分支，以及所有名称、书签和断点。${hasUndone ? '撤销后留下的分支不包含在内；如需包含，请为其命名。' : ''}`,
  fileCut: '整个运行太大，无法存入一个文件，因此文件只包含当前分支。',
  saveRun: '保存本次运行',
  saveTrace: '保存轨迹 trace（JSON）',
  dropExplained:
    '也可以把保存的运行、轨迹、场景、课程、客户端操作历史、真实 etcd 成员日志或真实集群快照的文件拖到页面任意位置。',
  tools: '供其他工具使用',
  svg: '时空图（SVG）',
  png: '时空图（PNG）',
  mermaid: '复制为 Mermaid',
  mermaidOfSelection: '把所选复制为 Mermaid',
  shiviz: '保存为 ShiViz 日志',
  stretch: '最近的一段',
  embed: '嵌入其他网页',
  embedExplained: '把当前视图嵌入网页或幻灯片。',
  embedStep: '把这一步连同讲解嵌入网页或幻灯片。',
  embedSide: '包含侧边面板',
  copyEmbed: '复制 HTML',
  failed: (reason) => `操作失败：${reason}`,
  working: '正在处理…',
  noHistory: '还没有可以绘制的内容。',
};
