/** Chinese messages for the Course page. */

import type { englishCourse } from '#i18n/en/course.ts';

export const messages: typeof englishCourse = {
  title: '在破坏中学习 Raft 和 etcd',
  about: '在模拟集群上进行的短课：先预测，再动手，然后弄清原因。',
  start: (title) => `开始：${title}`,
  resume: (title) => `继续：${title}`,
  review: (title) => `复习：${title}`,
  activities: {
    puzzles: { title: '攻破 Raft', about: '谜题：Raft 少了一条规则，由你来进攻。' },
    rules: { title: '规则卡', about: '一页看完整个算法，还可以打印。' },
    practice: { title: '考题练习', about: '题目源源不断，难度随你的水平调整。' },
  },
  paths: '你的学习路线',
  lessons: (count) => `${count} 课`,
  duration: (minutes) =>
    minutes < 100 ? `${minutes} 分钟` : `${Math.round(minutes / 30) / 2} 小时`,
  timeLeft: (duration) => `还需 ${duration}`,
  finished: (done, all) => `已完成 ${done}/${all}`,
  atStep: (step, steps) => `第 ${step}/${steps} 步`,
  started: '已开始',
  done: '已完成',
  onPath: (number) => `，路线中的第 ${number} 课`,
  showAll: (count) => `显示全部 ${count} 课`,
  showPath: '只显示当前路线',
  more: '课程的更多内容',
  practice: '练习：扮演 Raft 成员',
  finalQuiz: '结业测验',
  buildRaft: '动手实现 Raft',
  back: '返回课程',
  unknownPart: (path) => `课程中没有名为“${path}”的页面。`,
  whatNext: '接下来学什么',
  recap: { title: '回顾：你的规则卡', about: '一页看完你学过的规则。' },
  endOfPath: (title) => `“${title}”到此结束。`,
  examples: {
    title: '浏览示例',
    about: '重放真实的 etcd 缺陷，看看 Raft 的每条规则防止了什么。',
  },
  progress: '学习进度保存在这个浏览器里。存成文件就可以带走；读取文件会加到已有的进度上。',
  unsaved: '浏览器的存储空间已满或被禁用，新的进度只存在于这个标签页中。关闭前请先存成文件。',
  saveProgress: '保存我的进度',
  loadProgress: '读取已保存的进度…',
  glossary: {
    title: '术语表',
    about: '课程中用到的 Raft、etcd 和 Kubernetes 术语。',
    search: '查找术语',
    count: (count) => `${count} 个术语`,
    lesson: '课程：',
  },
  teachers: {
    title: '教师资源',
    about: '讲一堂现成的课，安排自己的课，或把链接发给学生。',
    present: {
      title: '演示单独一课',
      about:
        '打开一课并点击“演示”。所有内容都会放大，每道题都会等你统计完举手人数。点击“分享”可获得链接和二维码。',
      guide: '指南：课堂教学',
    },
    position: {
      title: '从自己的例子开始',
      about: '输入幻灯片中的日志、任期和领导者，或使用 Raft 论文的图 7，然后演示或分享这个集群。',
      open: '设置局面',
    },
    worksheet: {
      title: '布置作业或考试',
      about: '生成关于选举、安全的条目、响应和日志修复的习题，并附单独的参考答案。',
      open: '打印练习卷',
    },
    write: {
      title: '编写自己的课程',
      about: '一课就是一个由命令和问题组成的文本文件。打开它，或把它拖到这个页面上，即可运行。',
      openFile: '打开课程文件…',
      guide: '指南：编写课程',
    },
    progress: {
      title: '进度文件',
      about: '学生不需要账号，本站也不收集他们的答案。',
    },
  },
};
