import type { englishClassroom } from '#i18n/en/classroom.ts';

export const messages: typeof englishClassroom = {
  detour: '这是临时实验，不会影响课程。',
  detourOfRun: '这是临时实验，不会影响你的运行。',
  paused: '按空格键运行。',
  backToLecture: '继续讲课',
  back: (step) => `回到第 ${step} 步`,
  slowTimers: (seconds) => `这里的选举超时是 ${seconds} 秒。让成员发起选举：`,
  elect: (member) => `让 ${member} 发起选举`,
  broken: (rules) => `这个集群带有故意植入的缺陷：${rules}。`,
  noEmptyEntry: '这里的新领导者不追加空条目。写入一个值，即可提交旧条目并覆盖多余的条目。',
  faults: '部分链路、磁盘或时钟存在故障。',
  heal: '清除故障',
  qr: {
    scan: '扫码，从这里继续',
    cut: '链接到此刻为止，不含之后的命令和书签说明。',
    close: '关闭',
    local: '这个地址只能在本机打开。要让学生访问，请托管本站，或在局域网中提供服务。',
    dense: '链接太长，远处难以扫码。请复制链接后发送。',
  },
  spotlight: '指向成员或条目，也可以使用 1–9 和方向键。按 s 结束。',
};
