/** Chinese sentences for a whole fault or repair. */

import type {
  ActionEvent,
  ClearedFault,
  MemberChange,
  MessageChange,
} from '#protocol/action-event.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import {
  chineseLinkSetting,
  chineseSubject,
  REPLACE,
  WITHOUT_QUORUM,
} from '#i18n/zh-CN/cluster/faults.ts';
import { CHINESE_RULE as RULE, chineseJoin } from '#i18n/zh-CN/page/sentence.ts';

const MEMBERS: Readonly<Record<MemberChange, string>> = {
  killed: '被杀死了：磁盘上的内容还在',
  'lost-power': '断电了：只有已落盘的内容还在',
  restarted: '已重启',
  frozen: '被冻结：进程已暂停',
  thawed: '从冻结处继续运行',
  'timed-out': '被强制触发选举超时，发起了预投票',
};

const CLEARED: Readonly<Record<ClearedFault, string>> = {
  network: '网络故障',
  freeze: '冻结',
  timers: '计时器对齐',
  disk: '磁盘故障',
  clock: '时钟故障',
  'crash-point': '崩溃点',
  retries: '盲目重试',
};

const MESSAGE: Readonly<Record<MessageChange, string>> = {
  drop: '被丢弃了',
  deliver: '被提前送达',
  duplicate: '被复制了一份',
  delay: '被延迟了 ',
};

export function chineseAction(
  action: ActionEvent,
  list: (names: readonly string[]) => string,
): FactSentence {
  const named = (names: readonly string[]): string => list(names.map(chineseSubject));
  switch (action.kind) {
    case 'members':
      return { actor: named(action.members), text: MEMBERS[action.change] };
    case 'links':
      return {
        actor: chineseJoin(
          action.isAll ? '成员' : named(action.ends),
          `之间的${action.ends.length === 2 ? '双向' : '每条'}链路`,
        ),
        text: chineseLinkSetting(action.setting),
      };
    case 'link-group':
      return {
        actor: chineseJoin(
          '从',
          named(action.from),
          '到',
          named(action.to),
          `的每条${action.isTwoWay ? '双向' : ''}链路`,
        ),
        text: chineseLinkSetting(action.setting),
      };
    case 'timers':
      return {
        actor: `${list(action.members)} 的选举计时器`,
        text: `已设为${action.isAligned ? '同时' : '依次'}到期`,
        rule: RULE.election,
      };
    case 'message':
      return { actor: '一条途中的消息', text: MESSAGE[action.change] + action.delay };
    case 'repaired':
      return {
        actor: action.cleared.map((fault) => CLEARED[fault]).join('、'),
        text: `已清除${action.restarted.length === 0 ? '' : `，${list(action.restarted)} 已重启`}`,
      };
    case 'unrepaired': {
      const actor = `${list(action.members)} 的磁盘数据`;
      if (action.members.length > 1)
        return { actor, text: '无法修复：请替换这些成员；没有多数派时，请从备份恢复' };
      const text = `无法修复：${REPLACE}`;
      return { actor, text: `${text}。${WITHOUT_QUORUM}`, short: actor + text };
    }
  }
}
