/** Chinese words that search treats as the same. */

import type { Synonyms } from '#i18n/registry/search-hints.ts';

export const synonyms: Synonyms = {
  crash: '崩溃，故障，宕机，挂了，挂掉，挂，死了，死掉，死机，坏了，坏掉，杀掉，杀死',
  member: '结点，服务器，机器，副本，实例',
  leader: '领导人，领导，主节点，主库，老大',
  follower: '从节点，从库，小弟',
  election: '选主，选出',
  partition: '断网，断开，隔离，失联，掉线',
  quorum: '过半，半数以上，超过半数，超过一半',
  splitVote: '平局，票数相同，票数一样',
  stale: '旧，过时，陈旧',
  lose: '丢失，丢，消失，不见',
  remove: '删除，移除，删，去掉，踢掉',
  restart: '重启，重新启动',
  restore: '恢复，还原，找回',
  replication: '同步',
  mismatch: '冲突，不一致，不一样，对不上',
  slow: '慢，延迟，卡顿',
  timeout: '超时',
  expire: '过期，到期，失效',
  watch: '通知，订阅',
  auth: '认证，鉴权，登录，密码，权限',
  certificate: '证书',
  student: '学生，同学',
  homework: '作业，练习',
  picture: '图片，截图',
  two: '两个，两台，两边，俩，2',
  several: '多个，多台，好几个',
  believe: '认为，以为，觉得',
  rewind: '回退，倒回，倒退，撤销',
};
