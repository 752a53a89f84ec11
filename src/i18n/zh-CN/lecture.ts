/** Chinese messages for preparing a lecture. */

import type { englishLecture } from '#i18n/en/lecture.ts';

export const messages: typeof englishLecture = {
  about:
    '一堂现成的课，由实时场景和课堂提问组成。用翻页笔或方向键翻页，按 n 在另一个窗口中打开讲者备注。',
  start: '开始演示',
  startHere: '从这里开始',
  printPlan: '教案与问题',
  copyLink: '复制链接',
  copyQuestions: '复制问题',
  columns: { minutes: '分钟', scene: '场景', actions: '操作' },
  total: (minutes) => `共 ${minutes} 分钟`,
  slot: (range) => `第 ${range} 分钟`,
  plan: '教案',
  keys: '按 PageDown 或 → 前进，按 PageUp 或 ← 后退。按 d 开始或结束“如果……？”尝试，按 n 打开讲者备注，按 q 显示二维码，按 s 使用聚光灯。统计举手时先按 1，每输入一个人数后按 Enter。',
  whatIf: '如果……？',
  feedback: '反馈：',
  explanation: '解释：',
  showOfHands: '举手人数',
  nextScene: '下一场景：',
  picture: (step) => `第 ${step} 步之后的集群`,
  drawing: '正在绘制图片…',
  planner: {
    title: '安排自己的一堂课',
    about:
      '选择课程、示例和你自己的运行，并排好顺序。时间包括投票和讨论。此浏览器会保存你编辑过的每份教案。',
    loading: '正在加载教案…',
    lesson: '要添加的课程',
    example: '要添加的示例',
    run: '要添加的运行',
    addExample: '添加示例',
    addRun: '添加运行',
    allAdded: '已全部加入教案',
    noRuns: '要添加自己的运行，请先在“运行记录”中为它命名。它的每个书签就是一步。',
    link: '示例或课程的链接',
    addLink: '添加链接',
    badLink: '这不是示例或课程的链接。要添加运行，请先打开它，并在“运行记录”中为它命名。',
    takeRuns:
      '要在另一台电脑上演示，请把已命名的运行和教案保存为一个文件，再在那台电脑上打开。教案的链接只包含运行的名称。',
    missingRun: (name) => `此浏览器中没有运行“${name}”。请打开它的文件。`,
    chapter: '整章：',
    path: '路线：',
    choice: (title, minutes) => `${title}（课堂用时 ${minutes} 分钟）`,
    shortPath: 'Raft 核心概念',
    customize: (title) => `调整“${title}”`,
    add: '添加',
    up: (title) => `上移：${title}`,
    down: (title) => `下移：${title}`,
    remove: (title) => `移除：${title}`,
    kept: {
      list: '你的教案',
      option: (title, scenes) => `${title} · ${scenes} 个场景`,
      editedOnBoth: '在两台电脑上都被修改过',
      separate: (date) =>
        `此教案在两台电脑上都被修改过。这是 ${date} 的版本，列表中还有较晚的版本。请删除不需要的那一个。`,
      linked: '编辑或命名后才会保存',
      new: '新建教案',
      name: '教案名称（可选）',
      delete: '删除',
      confirm: (title) => `要删除教案“${title}”吗？其中的运行会保留。此操作无法撤销。`,
      deleteNow: '删除教案',
      unsaved:
        '浏览器的存储空间已满或被禁用，刷新或关闭此标签页后，对教案的修改将会丢失。要保留教案，请复制它的链接。',
    },
    empty: '教案还是空的。',
    start: '演示你的教案',
    unknown: (names) =>
      `链接指向的讲座或课程不存在：“${names}”。请检查链接是否完整，或在下面添加缺少的课程。`,
  },
};
