/** Chinese messages for the Course page. */

import type { englishCourse } from '#web/i18n/en/learning/course.ts';

export const chineseCourse: typeof englishCourse = {
  title: '在破坏中学习 Raft 和 etcd',
  about: '每课大约五分钟，都在运行中的集群上进行：先预测，再动手，然后弄清原因。',
  start: (title) => `开始：${title}`,
  resume: (title) => `继续：${title}`,
  review: (title) => `复习：${title}`,
  finished: (done, all) => `已完成 ${done}/${all}`,
  steps: (steps) => `${steps} 步`,
  atStep: (step, steps) => `第 ${step}/${steps} 步`,
  done: '已完成',
  progress: '学习进度保存在这个浏览器里。存成文件就可以带走；读取文件会加到已有的进度上。',
  saveProgress: '保存我的进度',
  loadProgress: '读取已保存的进度…',
};
