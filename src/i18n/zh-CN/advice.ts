/** The sentences of a diagnosis. Their steps and commands are in `analysis/findings`. */

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { auth } from '#i18n/zh-CN/advice/auth.ts';
import { config } from '#i18n/zh-CN/advice/config.ts';
import { clients } from '#i18n/zh-CN/advice/clients.ts';
import { crashes } from '#i18n/zh-CN/advice/crashes.ts';
import { membership } from '#i18n/zh-CN/advice/membership.ts';
import { peers } from '#i18n/zh-CN/advice/peers.ts';
import { performance } from '#i18n/zh-CN/advice/performance.ts';
import { procedures } from '#i18n/zh-CN/advice/procedures.ts';
import { requests } from '#i18n/zh-CN/advice/requests.ts';
import { endings, sharedSteps } from '#i18n/zh-CN/advice/shared.ts';
import { startup } from '#i18n/zh-CN/advice/startup.ts';
import { status } from '#i18n/zh-CN/advice/status.ts';
import { storage } from '#i18n/zh-CN/advice/storage.ts';

export const messages: AdviceCatalog = {
  rules: {
    ...storage,
    ...startup,
    ...peers,
    ...performance,
    ...requests,
    ...auth,
    ...clients,
    ...crashes,
    ...membership,
    ...status,
    ...config,
  },
  recurrence: {
    count: [
      '这种情况至少发生了 {episodesAtLeast} 次。',
      '这种情况发生了 {episodes} 次。',
      '这些消息出现在 {bursts} 个时段，彼此间隔超过一分钟。',
    ],
    last: [
      '最近一次始于 {lastFrom}，止于 {lastTo}。',
      '最近一次始于 {lastFrom}。',
      '最近一次止于 {lastTo}。',
      '最近一次始于第 {lastLine} 行。',
      '最近一个时段是 {burstFrom} 至 {burstTo}。',
      '最近一个时段在 {burstFrom}。',
      '最近一条此类消息出现在 {lastSignAt}。',
    ],
  },
  past: {
    lead: '日志中还有一个过去的问题：',
    endings: ['那个问题持续到 {overAt}。', '那个问题持续到第 {overLine} 行。'],
    undated: '状态输出和配置文件没有时间戳，因此你提供的内容可能早于这个时间。',
  },
  endings,
  sharedSteps,
  procedures,
  over: '输入中此后没有再出现该问题的迹象。',
  unsettled:
    '这些日志无法说明成员是已停止、无法访问，还是已经恢复。' +
    '`etcdctl endpoint health` 可以显示各成员当前的状态。',
  pastUnsettled: '这些日志无法说明成员当时是已停止还是无法访问。',
  quorumDoubts: {
    onlyWarnings:
      '没有 info 级别内容的日志不会显示新的领导者，因此集群可能仍有多数派可用。' +
      '运行 `etcdctl endpoint health` 即可确定。',
    wasHealthy:
      '输入中有成功的健康检查，说明运行该命令时集群有多数派可用。' +
      '修复之前，请再运行一次 `etcdctl endpoint health`。',
  },
  dataUnknown: '但输入无法表明是否丢失了写入。请保留数据副本，直到应用确认了最新的键。',
};
