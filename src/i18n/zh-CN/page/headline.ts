/** Chinese headline. */

import { chineseList } from '#i18n/zh-CN/cluster/list.ts';
import { CHINESE_PROPERTIES } from '#i18n/zh-CN/cluster/properties.ts';
import { formatTime } from '#i18n/measure.ts';
import { joinRichText, richText, type RichText } from '#base/text/text-span.ts';
import type { ClusterSummary } from '#i18n/cluster-summary.ts';

/** Returns up to two problems, most severe first. */
function troubles(situation: ClusterSummary): readonly RichText[] {
  const { headline, crashed, dead, frozen, rivals, removed, cutOff, unlinked } = situation;
  const { stale = [], separate = [] } = headline.type === 'leader' ? headline : {};
  const all: RichText[] = [];
  if (rivals.length > 0) all.push(richText`${chineseList(rivals)} 也是领导者。`);
  if (separate.length > 0) all.push(richText`${chineseList(separate)} 是其他集群的领导者。`);
  if (crashed.length > 0) all.push(richText`${chineseList(crashed)} 已崩溃。`);
  if (stale.length > 0) all.push(richText`${chineseList(stale)} 仍以为自己是领导者。`);
  if (cutOff.some((name) => !stale.includes(name)))
    all.push(richText`${chineseList(cutOff)} 被切断。`);
  if (dead.length > 0) all.push(richText`${chineseList(dead)} 已停止。`);
  if (frozen.length > 0) all.push(richText`${chineseList(frozen)} 被冻结。`);
  if (unlinked.length > 0) all.push(richText`${chineseList(unlinked)} 有链路中断。`);
  if (removed.length > 0) all.push(richText`${chineseList(removed)} 已被移出集群。`);
  return all.slice(0, 2);
}

/** Returns the headline shown above the cluster view. */
export function chineseHeadline(situation: ClusterSummary): RichText {
  const { broken } = situation;
  if (broken === undefined) return clusterStatus(situation);
  const name = CHINESE_PROPERTIES[broken.property].name;
  const more = broken.others === 0 ? '' : `等 ${broken.others + 1} 项`;
  return joinRichText(
    [
      richText`${formatTime(broken.at)} s 时保证被破坏：“${name}”${more}。`,
      clusterStatus(situation),
    ],
    '',
  );
}

/** Describes the leader, commit index and unhealthy members. */
function clusterStatus(situation: ClusterSummary): RichText {
  const { headline } = situation;
  switch (headline.type) {
    case 'booting':
      return headline.isEmpty ? richText`还没有成员启动。` : richText`成员正在启动。`;
    case 'no-leader': {
      const { claims } = situation;
      if (claims !== undefined)
        return joinRichText(
          [
            claims.isFrozen
              ? richText`${claims.name} 是任期 ${claims.term} 的领导者，但已被冻结。`
              : richText`${claims.name} 是任期 ${claims.term} 的领导者，但没有多数派跟随它。`,
            ...troubles(situation),
          ],
          '',
        );
      if (situation.isHalted)
        return joinRichText([richText`选不出领导者：没有成员在运行。`, ...troubles(situation)], '');
      if (!headline.quorumPossible)
        return joinRichText(
          [richText`选不出领导者：能互通的成员不足多数派。`, ...troubles(situation)],
          '',
        );
      if (headline.splitTerm !== undefined)
        return joinRichText(
          [richText`没有领导者。任期 ${headline.splitTerm} 出现选票瓜分。`, ...troubles(situation)],
          '',
        );
      if (headline.electing.length === 0)
        return joinRichText([richText`没有领导者，都在等待选举超时。`, ...troubles(situation)], '');
      return joinRichText(
        [
          richText`没有领导者。${chineseList(headline.electing)} 正在请求投票。`,
          ...troubles(situation),
        ],
        '',
      );
    }
    case 'leader':
      return joinRichText(
        [
          richText`${headline.leader} 是任期 ${headline.term} 的领导者，已提交到 ${headline.commit}。`,
          ...troubles(situation),
        ],
        '',
      );
  }
}
