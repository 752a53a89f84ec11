/** Checks each sentence of the rendered headline. */

import { isTrueHeadline, leads } from '#runtime/explain/testing/page-claims.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isTrueText, type Wordings } from '../checks.ts';
import { hasQuorum, type Evidence } from '../evidence.ts';
import { isRemoved, isUnlinked } from '../member-claims.ts';
import type { Reader } from './reader.ts';

/** Checks each member in the list that a sentence starts with. */
const each =
  (holds: (member: SimMember, run: Evidence, parts: readonly string[]) => boolean) =>
  ([names = '', ...parts]: string[], run: Evidence): boolean =>
    names.split(/,? and |, /).every((name) => {
      const member = run.member(name);
      return member !== undefined && holds(member, run, parts);
    });

const hasNoLeader = ({ members, still }: Evidence): boolean =>
  !members.some((member) => hasQuorum(member, still));

const SENTENCES: Wordings<Evidence> = [
  [
    /^(\S+) is leader in term (\d+)\. Commit index: (\d+)$/,
    each(
      (member, { still }, [term, commit]) =>
        hasQuorum(member, still) &&
        leads(member, Number(term)) &&
        member.status?.commit === Number(commit),
    ),
  ],
  [
    /^(\S+) is leader in term (\d+), but (is frozen|has no quorum)$/,
    each(
      (member, run, [term, reason]) =>
        hasNoLeader(run) &&
        leads(member, Number(term)) &&
        member.life === (reason === 'is frozen' ? 'frozen' : 'up'),
    ),
  ],
  [/^No member has started$/, (_, { members }) => members.every(({ life }) => life !== 'up')],
  [/^(?:The members are starting|Waiting for an election timeout)$/, (_, run) => hasNoLeader(run)],
  [
    /^No leader: no member is running$/,
    (_, { members }) => members.every((member) => member.life !== 'up'),
  ],
  [
    /^No leader(: too few members can reach each other)?$/,
    ([isHopeless], run) =>
      hasNoLeader(run) &&
      isTrueHeadline(
        { type: 'no-leader', electing: [], rescue: [], quorumPossible: !isHopeless },
        run,
      ),
  ],
  [
    /^The vote is split in term (\d+)$/,
    ([term], run) =>
      isTrueHeadline(
        {
          type: 'no-leader',
          electing: [],
          rescue: [],
          quorumPossible: true,
          splitTerm: Number(term),
        },
        run,
      ),
  ],
  [/^Guarantee violated at /, (_, { run }) => run.violations.length > 0],
  [
    /^(.+) (?:is|are) requesting votes$/,
    each(({ life, status }) => life === 'up' && status?.role.endsWith('candidate') === true),
  ],
  [
    /^(.+) (?:is|are) (?:(?:also|a stale|stale) leaders?|leaders? of (?:a )?separate clusters?)$/,
    each(({ life, status }) => life === 'up' && status?.role === 'leader'),
  ],
  [
    /^(.+) (?:is|are) partitioned$/,
    each((member, run) => run.members.some((other) => run.isAcross(member, other))),
  ],
  [/^(.+) (?:has a cut link|have cut links)$/, each(isUnlinked)],
  [/^(.+) crashed$/, each(({ life }) => life === 'crashed')],
  [/^(.+) (?:is|are) down$/, each(({ life }) => life === 'dead')],
  [/^(.+) (?:is|are) frozen$/, each(({ life }) => life === 'frozen')],
  [/^(.+) (?:is|are) no longer in the cluster$/, each(isRemoved)],
];

export function checkHeadline(page: Reader): void {
  for (const text of page.texts('.headline'))
    for (const sentence of text.replace(/\.$/, '').split(/\. (?!Commit index)/))
      page.claim('status line', 'headline', isTrueText(SENTENCES, sentence, page.run), text);
}
