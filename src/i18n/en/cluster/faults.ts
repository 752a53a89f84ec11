/** English sentences for fault events. */

import type { FeedEvent } from '#protocol/feed.ts';
import { diskDamageOf } from '#protocol/disk-damage.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import { RULE } from '#i18n/fact-sentence.ts';
import { parseFaultSettings, type FaultSetting } from '#i18n/fault-setting.ts';
import { isUser } from '#i18n/user.ts';

export type FaultFact = Extract<
  FeedEvent,
  {
    readonly type:
      | 'crash-armed'
      | 'crash-point'
      | 'disk-changed'
      | 'clock-changed'
      | 'timer-set'
      | 'client-changed'
      | 'retried'
      | 'crashed'
      | 'link-changed';
  }
>;

/** Descriptions of the crash points that learners encounter first. */
const POINTS: Readonly<Record<string, string>> = {
  raftBeforeSave: 'just before writing entries to its log',
  walBeforeSync: 'after writing its log but before fsync',
  walAfterSync: 'just after syncing its log',
  raftAfterSave: 'after saving entries but before sending messages',
  raftBeforeLeaderSend: 'just before sending entries to its followers',
  raftBeforeFollowerSend: 'just before responding to the leader',
  playBeforeApply: 'just before applying committed entries',
  playAfterApply: 'after applying entries but before responding to clients',
  beforeCommit: 'just before saving its database to disk',
  afterCommit: 'just after saving its database to disk',
  raftBeforeApplySnap: 'just before installing a snapshot from the leader',
};

/** The menu's crash points, in few enough words to fit under a member. */
const BRIEF_POINTS: Readonly<Record<string, string>> = {
  raftBeforeSave: 'before save',
  walBeforeSync: 'before fsync',
  raftAfterSave: 'after save',
  raftBeforeLeaderSend: 'before send',
  raftBeforeFollowerSend: 'before reply',
  playBeforeApply: 'before apply',
  playAfterApply: 'after apply',
  beforeCommit: 'before DB save',
  afterCommit: 'after DB save',
  raftBeforeApplySnap: 'on snapshot',
};

export const englishArmedLabel = (name: string): string =>
  `dies ${BRIEF_POINTS[name] ?? `at ${name}`}`;

const point = (name: string): string =>
  POINTS[name] === undefined ? `at ${name}` : `${POINTS[name]} (${name})`;

const spikes = (value: string): string =>
  value.startsWith('spiky:') ? ', usually at the low end' : '';

function diskPhrase({ name, value, text }: FaultSetting): string {
  switch (name) {
    case 'walLatency':
      return `takes ${text} to fsync the WAL${spikes(value)}`;
    case 'backendLatency':
      return `takes ${text} to commit its backend${spikes(value)}`;
    case 'full':
      return value === 'true' ? 'is full' : 'has free space again';
    case 'failFsync':
      return value === 'true' ? 'fails every fsync' : 'can fsync again';
    case 'tear':
      return value === 'false'
        ? 'will not tear a write'
        : `will keep ${value} bytes of an unsynced write on power loss`;
    case 'corrupt':
      return 'has a flipped bit, which goes unnoticed until a restart';
    case 'corruptFile':
      return `the bit is in ${value === 'snap' ? 'the newest snapshot, if there is one' : value === 'wal' ? 'the newest WAL segment' : value}`;
    default:
      return `${name} ${text}`;
  }
}

const clockPhrase = ({ name, value, text }: FaultSetting): string =>
  name === 'rate'
    ? value === '1'
      ? 'runs at normal speed again'
      : `runs at ${value}× speed`
    : `jumps ${value.startsWith('-') ? 'back' : 'ahead'} by ${text}`;

function linkPhrase({ name, value, text }: FaultSetting): string {
  switch (name) {
    case 'cut':
      return value === 'true' ? 'is cut' : 'is connected again';
    case 'latency':
      return `has a latency of ${text}${spikes(value)}`;
    case 'loss':
      return `drops ${text} of its messages`;
    case 'duplicate':
      return `duplicates ${text} of its messages`;
    case 'reorder':
      return `reorders ${text} of its messages`;
    case 'bandwidth':
      return value === '0' ? 'has no bandwidth limit' : `is limited to ${value} bytes per second`;
    default:
      return `${name} ${text}`;
  }
}

const phrases = (setting: string, say: (each: FaultSetting) => string): string =>
  parseFaultSettings(setting).map(say).join('; ');

export const englishLinkSetting = (setting: string): string =>
  parseFaultSettings(setting).map(linkPhrase).join(' and ');

/** Names a member or a client as the subject of a verb in the third person. */
export const englishSubject = (name: string): string => (isUser(name) ? 'your client' : name);

export const HOW_TO_REPLACE = '(“Add or remove members” in its menu)';
export const REPLACE = `replace it ${HOW_TO_REPLACE}`;
export const WITHOUT_QUORUM = 'That needs a quorum; without one, restore a backup';

function crashed(actor: string, reason: string): FactSentence {
  const damage = diskDamageOf(reason);
  if (damage === undefined) return { actor, text: `crashed: ${reason}` };
  return {
    actor,
    text: `crashed: ${reason}. It cannot start from its ${damage} disk, so ${REPLACE}. ${WITHOUT_QUORUM}`,
    short: `${actor} cannot start from its ${damage} disk: ${REPLACE}`,
  };
}

export function englishFault(fact: FaultFact, actor: string): FactSentence {
  switch (fact.type) {
    case 'crash-armed':
      return {
        actor,
        text:
          fact.point === ''
            ? 'will no longer be killed at a crash point'
            : `will be killed ${point(fact.point)}${fact.powerLoss ? ', and lose power' : ''}`,
      };
    case 'crash-point':
      return {
        actor,
        text: `was killed ${point(fact.point)}: ${fact.powerLoss ? 'it also lost power, so unsynced writes are lost' : 'its earlier messages and writes are unaffected'}`,
        short: `${actor} ${fact.powerLoss ? 'lost power' : 'was killed'} ${point(fact.point)}`,
        rule: RULE.persistence,
      };
    case 'crashed':
      return crashed(actor, fact.reason);
    case 'disk-changed':
      return { actor: `${actor}’s disk`, text: phrases(fact.setting, diskPhrase) };
    case 'clock-changed':
      return { actor: `${actor}’s clock`, text: phrases(fact.setting, clockPhrase) };
    case 'timer-set':
      return {
        actor,
        text: `reset its election timer to ${fact.ticks} ticks`,
        rule: RULE.election,
      };
    case 'client-changed':
      return {
        actor: fact.client,
        text: fact.blind
          ? 'will retry every request that gets no response'
          : 'will not retry requests that may have taken effect',
        rule: RULE.clients,
      };
    case 'retried':
      return {
        actor: fact.client,
        text: `retried a request on ${fact.endpoint}: the outcome of the previous attempt is unknown`,
        rule: RULE.clients,
      };
    case 'link-changed':
      return {
        actor: `the link from ${fact.from} to ${fact.to}`,
        text: englishLinkSetting(fact.setting),
      };
  }
}
