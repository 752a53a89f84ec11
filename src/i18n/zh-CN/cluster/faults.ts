/** Chinese sentences for fault events. */

import type { FaultFact } from '#i18n/en/cluster/faults.ts';
import { diskDamageOf } from '#protocol/disk-damage.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { CHINESE_RULE as RULE, chineseJoin } from '#i18n/zh-CN/page/sentence.ts';
import { parseFaultSettings, type FaultSetting } from '#i18n/fault-setting.ts';
import { isUser } from '#i18n/user.ts';

/** Descriptions of the crash points that learners encounter first. */
const POINTS: Readonly<Record<string, string>> = {
  raftBeforeSave: '把条目写入日志之前',
  walBeforeSync: '日志已写入但尚未落盘时',
  walAfterSync: '日志刚落盘时',
  raftAfterSave: '条目已保存、尚未告诉任何成员时',
  raftBeforeLeaderSend: '把条目发给跟随者之前',
  raftBeforeFollowerSend: '响应领导者之前',
  playBeforeApply: '应用已提交的条目之前',
  playAfterApply: '条目已应用、尚未响应客户端时',
  beforeCommit: '把数据库写入磁盘之前',
  afterCommit: '数据库刚写入磁盘时',
  raftBeforeApplySnap: '安装领导者发来的快照之前',
};

/** The menu's crash points, in few enough words to fit under a member. */
const BRIEF_POINTS: Readonly<Record<string, string>> = {
  raftBeforeSave: '保存前',
  walBeforeSync: '落盘前',
  raftAfterSave: '保存后',
  raftBeforeLeaderSend: '发送前',
  raftBeforeFollowerSend: '响应前',
  playBeforeApply: '应用前',
  playAfterApply: '应用后',
  beforeCommit: '写数据库前',
  afterCommit: '写数据库后',
  raftBeforeApplySnap: '安装快照前',
};

export const chineseArmedLabel = (name: string): string =>
  `将在${BRIEF_POINTS[name] ?? ` ${name} 处`}崩溃`;

const point = (name: string): string =>
  POINTS[name] === undefined ? `在 ${name} 处` : `在${POINTS[name]}（${name}）`;

function diskPhrase({ name, value, text }: FaultSetting): string {
  const spiky = value.startsWith('spiky:') ? '（通常接近下限）' : '';
  switch (name) {
    case 'walLatency':
      return `日志落盘需要 ${text}${spiky}`;
    case 'backendLatency':
      return `后端提交需要 ${text}${spiky}`;
    case 'full':
      return value === 'true' ? '已写满' : '又有空间了';
    case 'failFsync':
      return value === 'true' ? '每次落盘（fsync）都失败' : '落盘恢复正常';
    case 'tear':
      return value === 'false'
        ? '断电时不再留下不完整的写入'
        : `断电时，未落盘的写入只留下 ${value} 字节`;
    case 'corrupt':
      return '有一个比特被翻转，重启之前不会被发现';
    case 'corruptFile':
      return `该比特位于${value === 'snap' ? '最新的快照（如果有）' : value === 'wal' ? '最新的日志段' : ` ${value} `}中`;
    default:
      return `${name} ${text}`;
  }
}

const clockPhrase = ({ name, value, text }: FaultSetting): string =>
  name === 'rate'
    ? value === '1'
      ? '恢复正常速度'
      : `以 ${value} 倍速运行`
    : `向${value.startsWith('-') ? '后' : '前'}跳 ${text}`;

function linkPhrase({ name, value, text }: FaultSetting): string {
  switch (name) {
    case 'cut':
      return value === 'true' ? '已被切断' : '已重新连通';
    case 'latency':
      return `延迟为 ${text}${value.startsWith('spiky:') ? '（通常接近下限）' : ''}`;
    case 'loss':
      return `丢失 ${text} 的消息`;
    case 'duplicate':
      return `重复 ${text} 的消息`;
    case 'reorder':
      return `打乱 ${text} 的消息的顺序`;
    case 'bandwidth':
      return value === '0' ? '不再限速' : `每秒只能传 ${value} 字节`;
    default:
      return `${name} ${text}`;
  }
}

const client = (name: string): string => (name === 'you' ? '你' : name);

const phrases = (setting: string, say: (each: FaultSetting) => string): string =>
  parseFaultSettings(setting).map(say).join('；');

export const chineseLinkSetting = (setting: string): string =>
  parseFaultSettings(setting).map(linkPhrase).join('，');

/** Names a member or a client that a fault affects. */
export const chineseSubject = (name: string): string => (isUser(name) ? '你的客户端' : name);

export const REPLACE = '请用其菜单中的“添加或移除成员”替换该成员';
export const WITHOUT_QUORUM = '替换需要多数派；没有多数派时，请从备份恢复';

function crashed(actor: string, reason: string): FactSentence {
  const damage = diskDamageOf(reason);
  if (damage === undefined) return { actor, text: `崩溃：${reason}` };
  const problem = `无法从${damage === 'empty' ? '空' : '损坏的'}磁盘启动`;
  return {
    actor,
    text: `崩溃：${reason}。它${problem}，${REPLACE}。${WITHOUT_QUORUM}`,
    short: `${actor} ${problem}：${REPLACE}`,
  };
}

export function chineseFault(fact: FaultFact, actor: string): FactSentence {
  switch (fact.type) {
    case 'crash-armed':
      return {
        actor,
        text:
          fact.point === ''
            ? '不再会在崩溃点被杀死'
            : `将${point(fact.point)}被杀死${fact.powerLoss ? '并断电' : ''}`,
      };
    case 'crash-point':
      return {
        actor,
        text: `${point(fact.point)}被杀死：${fact.powerLoss ? '同时断电，没有落盘的内容都丢失了' : '此前已发送和写入的内容仍然有效'}`,
        short: `${actor} ${point(fact.point)}${fact.powerLoss ? '断电' : '被杀死'}`,
        rule: RULE.persistence,
      };
    case 'crashed':
      return crashed(actor, fact.reason);
    case 'disk-changed':
      return { actor: `${actor} 的磁盘`, text: phrases(fact.setting, diskPhrase) };
    case 'clock-changed':
      return { actor: chineseJoin(actor, '的时钟'), text: phrases(fact.setting, clockPhrase) };
    case 'timer-set':
      return { actor, text: `重新开始选举计时：${fact.ticks} 个 tick 后到期`, rule: RULE.election };
    case 'client-changed':
      return {
        actor: client(fact.client),
        text: fact.blind ? '没有得到响应的请求都会重发' : '不再重发可能已经执行的请求',
        rule: RULE.clients,
      };
    case 'retried':
      return {
        actor: client(fact.client),
        text: `向 ${fact.endpoint} 重发请求：它不知道上一次是否已经执行`,
        rule: RULE.clients,
      };
    case 'link-changed':
      return {
        actor: chineseJoin(
          '从',
          chineseSubject(fact.from),
          '到',
          chineseSubject(fact.to),
          '的链路',
        ),
        text: chineseLinkSetting(fact.setting),
      };
  }
}
