/** Chinese messages for the site header, the introduction and the fault toolbar. */

import type { englishFaultToolbar, englishNavigation } from '#i18n/en/page/navigation.ts';
import { richText } from '#base/text/text-span.ts';

export const chineseNavigation: typeof englishNavigation = {
  title: '页面',
  pages: {
    playground: '演练场',
    course: '课程',
    'build-raft': '实现 Raft',
    examples: '示例',
    analyze: '分析',
    docs: '文档',
  },
  loadingPage: '正在加载…',
  notices: '通知',
  menu: '菜单',
  introduction: richText`${'etcd'} 是多副本的键值存储。试着破坏这个模拟集群，看 ${'Raft'} 如何保持数据一致。`,
  puzzles: 'Raft 谜题',
  startCourse: '初学 Raft？20 分钟入门',
  dismissIntroduction: '关闭简介',
  suggestions: {
    put: '试一试：写入一个键',
    kill: '接着杀死这个领导者',
    restart: '接着让它恢复运行',
    restoreQuorum: '接着恢复多数派',
    partition: '接着把网络一分为二',
    putAgain: '接着写入一个新值',
    heal: '最后恢复网络',
    course: '了解 Raft 的原理',
  },
  preset: {
    title: '预设',
    paper: 'Raft 论文',
    on: (setting) => `${setting} 开启`,
    off: (setting) => `${setting} 关闭`,
    restore: (changes) => `恢复预设（当前：${changes}）`,
    explained: '论文中的 Raft：日志从空开始，不使用 etcd 对选举的扩展',
  },
  views: { title: '视图', ring: '集群', time: '时空图', table: '表格' },
  clusterMenu: '视图和集群选项',
  showLog: '显示 Raft 日志',
  panels: '面板',
};

export const chineseFaultToolbar: typeof englishFaultToolbar = {
  title: '故障',
  killLeader: '杀死领导者',
  noLeader: '目前没有领导者。',
  partitions: { text: '网络分区', short: '分区' },
  repair: {
    text: '全部修复',
    short: '修复',
    explained: '恢复网络，清除故障，并重启已停止的成员。被清空或损坏的磁盘无法修复。',
  },
  faults: { text: '更多故障', short: '更多' },
  restartFirst: (name) => `先重启 ${name}，以保留多数派`,
  onMember: (name) => `${name} 的故障`,
};
