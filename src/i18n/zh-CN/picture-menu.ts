/** Chinese messages for the menu that chooses a run's picture. */

import type { PictureMenuMessages } from '#i18n/en/picture-menu.ts';

export const messages: PictureMenuMessages = {
  forRun: '本次运行的图示',
  forBookmark: (name) => (name === '' ? '此书签的图示' : `“${name}”的图示`),
  forLecture: '这一步的图示（不保存）',
  automatic: '自动',
  value: (key) => `各成员上 ${key} 的值`,
  parts: {
    log: 'Raft 日志',
    keys: '键和值',
    history: '修订版本历史',
    disks: '内存与磁盘',
    safety: 'Raft 的安全性质',
    leases: '租约倒计时',
    watches: '监听及其事件',
    locks: '锁及其持有者',
    quota: '数据库大小',
    backups: '每次写入的副本',
    votes: '投票',
    timers: '选举超时',
    messages: '消息延迟',
  },
};
