/** English headline showing the leader, term, commit index and current faults. */

import { englishList } from '#i18n/en/cluster/list.ts';
import { ENGLISH_PROPERTIES } from '#i18n/en/cluster/properties.ts';
import { formatTime } from '#i18n/measure.ts';
import { joinRichText, richText, type RichText } from '#base/text/text-span.ts';
import type { ClusterSummary } from '#i18n/cluster-summary.ts';

const are = (names: readonly string[], what: string): RichText => [
  { type: 'bold', text: englishList(names) },
  { type: 'plain', text: ` ${names.length === 1 ? 'is' : 'are'} ${what}.` },
];

const asking = (names: readonly string[]): RichText =>
  names.length === 1
    ? richText`No leader. ${names[0] ?? ''} is requesting votes.`
    : richText`No leader. ${englishList(names)} are requesting votes.`;

/** Returns up to two problems, most severe first. */
function troubles(situation: ClusterSummary): readonly RichText[] {
  const { headline, crashed, dead, frozen, rivals, removed, cutOff, unlinked } = situation;
  const { stale = [], separate = [] } = headline.type === 'leader' ? headline : {};
  const all: RichText[] = [];
  if (rivals.length > 0)
    all.push(are(rivals, rivals.length === 1 ? 'also leader' : 'also leaders'));
  if (separate.length > 0)
    all.push(
      are(
        separate,
        separate.length === 1 ? 'leader of a separate cluster' : 'leaders of separate clusters',
      ),
    );
  if (crashed.length > 0) all.push(richText`${englishList(crashed)} crashed.`);
  if (stale.length > 0)
    all.push(
      stale.length === 1
        ? richText`${englishList(stale)} is a stale leader.`
        : richText`${englishList(stale)} are stale leaders.`,
    );
  if (cutOff.some((name) => !stale.includes(name))) all.push(are(cutOff, 'partitioned'));
  if (dead.length > 0) all.push(are(dead, 'down'));
  if (frozen.length > 0) all.push(are(frozen, 'frozen'));
  if (unlinked.length > 0)
    all.push(
      unlinked.length === 1
        ? richText`${englishList(unlinked)} has a cut link.`
        : richText`${englishList(unlinked)} have cut links.`,
    );
  if (removed.length > 0) all.push(are(removed, 'no longer in the cluster'));
  return all.slice(0, 2);
}

/** Returns the headline shown above the cluster view. */
export function englishHeadline(situation: ClusterSummary): RichText {
  const { broken } = situation;
  if (broken === undefined) return clusterStatus(situation);
  const name = ENGLISH_PROPERTIES[broken.property].name;
  const more =
    broken.others === 0
      ? ''
      : broken.others === 1
        ? ', and one more guarantee'
        : `, and ${broken.others} more guarantees`;
  return joinRichText(
    [
      richText`Guarantee violated at ${formatTime(broken.at)} s: “${name}”${more}.`,
      clusterStatus(situation),
    ],
    ' ',
  );
}

/** Describes the leader, commit index and unhealthy members. */
function clusterStatus(situation: ClusterSummary): RichText {
  const { headline } = situation;
  switch (headline.type) {
    case 'booting':
      return headline.isEmpty
        ? richText`No member has started.`
        : richText`The members are starting.`;
    case 'no-leader': {
      const { claims } = situation;
      if (claims !== undefined)
        return joinRichText(
          [
            claims.isFrozen
              ? richText`${claims.name} is leader in term ${claims.term}, but is frozen.`
              : richText`${claims.name} is leader in term ${claims.term}, but has no quorum.`,
            ...troubles(situation),
          ],
          ' ',
        );
      if (situation.isHalted)
        return joinRichText(
          [richText`No leader: no member is running.`, ...troubles(situation)],
          ' ',
        );
      if (!headline.quorumPossible)
        return joinRichText(
          [richText`No leader: too few members can reach each other.`, ...troubles(situation)],
          ' ',
        );
      if (headline.splitTerm !== undefined)
        return joinRichText(
          [
            richText`No leader. The vote is split in term ${headline.splitTerm}.`,
            ...troubles(situation),
          ],
          ' ',
        );
      if (headline.electing.length === 0)
        return joinRichText(
          [richText`No leader. Waiting for an election timeout.`, ...troubles(situation)],
          ' ',
        );
      return joinRichText([asking(headline.electing), ...troubles(situation)], ' ');
    }
    case 'leader':
      return joinRichText(
        [
          richText`${headline.leader} is leader in term ${headline.term}. Commit index: ${headline.commit}.`,
          ...troubles(situation),
        ],
        ' ',
      );
  }
}
