/** English headline showing the leader, term, commit index and current faults. */

import { englishList } from '#web/i18n/en/cluster/facts.ts';
import { ENGLISH_PROPERTIES } from '#web/i18n/en/cluster/properties.ts';
import { formatTime } from '#web/i18n/measure.ts';
import { joinPhrases, say, type RichText } from '#web/i18n/rich-text.ts';
import type { ClusterSummary } from '#web/i18n/cluster-summary.ts';

const are = (names: readonly string[], what: string): RichText => [
  { text: englishList(names), strong: true },
  { text: ` ${names.length === 1 ? 'is' : 'are'} ${what}.`, strong: false },
];

const asking = (names: readonly string[]): RichText =>
  names.length === 1
    ? say`No leader. ${names[0] ?? ''} is asking for votes.`
    : say`No leader. ${englishList(names)} are asking for votes.`;

/** Returns up to two problems, most severe first. */
function troubles(situation: ClusterSummary): readonly RichText[] {
  const { crashed, dead, frozen } = situation;
  const stale = situation.headline.type === 'leader' ? situation.headline.stale : [];
  const cutOff = situation.cutOff.filter((name) => !stale.includes(name));
  const all: RichText[] = [];
  if (crashed.length > 0) all.push(say`${englishList(crashed)} crashed.`);
  if (stale.length > 0)
    all.push(
      stale.length === 1
        ? say`${englishList(stale)} still thinks it leads.`
        : say`${englishList(stale)} still think they lead.`,
    );
  if (cutOff.length > 0) all.push(are(cutOff, 'cut off'));
  if (dead.length > 0) all.push(are(dead, 'down'));
  if (frozen.length > 0) all.push(are(frozen, 'frozen'));
  return all.slice(0, 2);
}

/** Returns the headline shown above the cluster view. */
export function englishHeadline(situation: ClusterSummary): RichText {
  const { broken } = situation;
  if (broken === undefined) return standing(situation);
  const name = ENGLISH_PROPERTIES[broken.property].name;
  const more =
    broken.others === 0
      ? ''
      : broken.others === 1
        ? ', and one more guarantee'
        : `, and ${broken.others} more guarantees`;
  return joinPhrases(
    [say`Guarantee broken at ${formatTime(broken.at)} s: “${name}”${more}.`, standing(situation)],
    ' ',
  );
}

/** Describes the leader, commit index and unhealthy members. */
function standing(situation: ClusterSummary): RichText {
  const { headline } = situation;
  switch (headline.type) {
    case 'booting':
      return say`The members are starting.`;
    case 'no-leader': {
      if (!headline.quorumPossible)
        return joinPhrases(
          [
            say`No leader can be elected: too few members can reach each other.`,
            ...troubles(situation),
          ],
          ' ',
        );
      const { claims } = situation;
      if (claims !== undefined)
        return joinPhrases(
          [
            say`${claims.name} leads term ${claims.term}, but no majority follows it.`,
            ...troubles(situation),
          ],
          ' ',
        );
      if (headline.electing.length === 0)
        return joinPhrases(
          [say`No leader. Everyone is waiting for an election timeout.`, ...troubles(situation)],
          ' ',
        );
      return joinPhrases([asking(headline.electing), ...troubles(situation)], ' ');
    }
    case 'leader':
      return joinPhrases(
        [
          say`${headline.leader} leads term ${headline.term}. Committed up to ${headline.commit}.`,
          ...troubles(situation),
        ],
        ' ',
      );
  }
}
