/** Members that restarted with new peer URLs, while their peers dial those in the member list. */

import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { runsOf, type Run } from '#analysis/diagnose/facts/runs.ts';
import { firstAfter, isAfter, latest, loggedBy, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { LINK_FAILURES, PUBLISH_FAILED } from '#analysis/diagnose/rules/peers/messages.ts';
import {
  listOf,
  placeOf,
  quote,
  unreachableBesides,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { borrowedAt } from '#analysis/logs/members/borrowed-ids.ts';
import { MEMBER_ADDED, urlsIn } from '#analysis/logs/messages/identity.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';

/** membership/cluster.go */
const MEMBER_UPDATED: LogMessage = {
  pattern: /^updated member(?: (?<updatedId>[0-9a-f]+) \[(?<peerUrls>[^\]]*)\]|$)/,
  fields: { updatedId: 'updated-remote-peer-id', peerUrls: 'updated-remote-peer-urls' },
};

interface Move {
  readonly run: Run;
  readonly listed: string;
  readonly advertised: string;
  /** The peers' failed connections to the listed address. */
  readonly dials: readonly Occurrence[];
  readonly listing: Occurrence;
}

const addressOf = (url: string): string => url.replace(/^\w+:\/\//, '');

function moveOf(facts: Facts, run: Run): Move[] {
  const { origin } = run.line;
  const advertised = run.settings?.values['initial-advertise-peer-urls'];
  // A member with data needs no such flag, and then logs the default.
  if (run.kind !== 'restart' || !advertised || advertised === 'http://localhost:2380') return [];
  if (run.logged(SERVING).length > 0 || borrowedAt(facts.borrowedIds, origin) !== undefined)
    return [];
  const listing = latest(
    run
      .logged(MEMBER_ADDED, MEMBER_UPDATED)
      .filter(({ values }) => (values.peerId ?? values.updatedId) === origin.writerId),
  );
  const listed = listing?.values.peerUrls;
  if (listing === undefined || listed === undefined) return [];
  const addresses = urlsIn(listed).map(addressOf);
  if (urlsIn(advertised).some((url) => addresses.includes(addressOf(url)))) return [];
  const dials = facts
    .occurrences(...LINK_FAILURES)
    .filter(
      (one) =>
        isAfter(one, listing) &&
        addresses.some((address) => one.text.includes(`dial tcp ${address}:`)),
    );
  return dials.length + run.logged(PUBLISH_FAILED).length === 0
    ? []
    : [{ run, listed, advertised, dials, listing }];
}

/** Returns a test for findings about unreachable peers that the moves do not explain. */
function unrelatedTo(moves: readonly Move[]): (other: Detection) => boolean {
  const isOtherPeer = unreachableBesides(moves.map(({ run }) => run.member));
  // If a member has reached no peer since it moved, its peers have probably moved too.
  const isolated = moves.filter(({ run }) => run.logged(PEER_ACTIVE).length === 0);
  const errors = new Set(isolated.flatMap(({ run }) => run.logged(...LINK_FAILURES)).map(placeOf));
  return (other) => isOtherPeer(other) && other.evidence.some((one) => !errors.has(placeOf(one)));
}

function detect(facts: Facts): Detection[] {
  const all = facts.members.flatMap(({ name }) =>
    runsOf(facts, name)
      .flatMap((run) => moveOf(facts, run))
      .slice(-1),
  );
  if (all.length === 0) return [];
  const endOf = ({ run }: Move): Occurrence | undefined =>
    firstAfter(loggedBy(facts, run.member, SERVING), run.line);
  const current = all.filter((move) => endOf(move) === undefined);
  const moves = current.length > 0 ? current : all;
  const urls = (key: 'listed' | 'advertised'): string =>
    listOf(moves.map((move) => `${move.run.member}=${move[key]}`));
  return [
    {
      member: moves.length === 1 ? moves[0]?.run.member : undefined,
      isCertain: moves.some(({ dials }) => dials.length > 0),
      evidence: moves.flatMap(({ listing, dials }) => [...quote([listing]), ...quote(dials)]),
      values: {
        moved: listOf(moves.map(({ run }) => run.member)),
        listedUrls: urls('listed'),
        advertisedUrls: urls('advertised'),
      },
      end: latest(moves.flatMap((move) => endOf(move) ?? [])),
      rivals: { why: 'misleading', causes: ['network'], except: unrelatedTo(moves) },
    },
  ];
}

export const MOVED_MEMBERS: Rule = {
  id: 'peer-url-not-listed',
  cause: 'peer-url-changed',
  messages: [SERVING, PUBLISH_FAILED, MEMBER_UPDATED, PEER_ACTIVE, ...LINK_FAILURES],
  proof: noProof,
  detect,
};
