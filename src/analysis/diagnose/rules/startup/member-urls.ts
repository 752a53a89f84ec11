/** A joining member whose peer URLs differ from the member list. Either side may have the typo. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { latest } from '#analysis/diagnose/facts/starts.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';
import { parseInitialCluster, urlsIn } from '#analysis/logs/messages/identity.ts';

const MISMATCH = failure({
  id: 'start-member-urls',
  cause: 'bad-config',
  // membership/cluster.go. The line is long, and is often cut off before the reason.
  messages: [
    {
      pattern: /error validating peerURLs (?!.*member count is unequal)(?<list>.{0,4000})/,
      speakers,
    },
    { pattern: /unmatched member while checking PeerURLs|PeerURLs: no match found/, speakers },
  ],
});

const LISTED = /PeerURLs:\[([^\]]*)\](?: IsLearner:(true))?[^}]{0,20}\} Attributes:\{Name:(\S*)/g;
const UNMATCHED = /no match found for existing member \((\w+), \[([^\]]*)\]/;

function compareUrls(facts: Facts, found: Detection): Detection & { readonly isLearner: boolean } {
  const errors = found.errors ?? [];
  const last =
    latest(errors.filter(({ values }) => values['list'] !== undefined)) ?? latest(errors);
  const text = last?.values['list'] ?? last?.text ?? '';
  const listed = [...text.matchAll(LISTED)].map(([, urls, learner, name]) => ({
    urls: urlsIn(urls),
    isLearner: learner !== undefined,
    name,
  }));
  const [, id, unmatched] = UNMATCHED.exec(text) ?? [];
  // The joining member has no name on the list yet.
  const listedUrl = urlsIn(unmatched)[0] ?? listed.find(({ name }) => name === '')?.urls[0];
  const flags = findMember(facts.members, found.member)?.flags ?? {};
  const ownUrl = [
    ...urlsIn(flags['initial-advertise-peer-urls']),
    ...parseInitialCluster(flags['initial-cluster']).map(({ url }) => url),
  ].find((url) => url !== listedUrl && !listed.some(({ urls }) => urls.includes(url)));
  const isLearner =
    listed.some((one) => one.isLearner && one.urls.includes(listedUrl ?? '')) ||
    facts.status.memberLists.flat().some((one) => one.isLearner && one.id === id);
  return { ...found, isLearner, values: { ...found.values, list: undefined, listedUrl, ownUrl } };
}

const ruleFor = (id: string, isLearner: boolean): Rule => ({
  ...MISMATCH,
  id,
  detect: (facts) =>
    MISMATCH.detect(facts)
      .map((found) => compareUrls(facts, found))
      .filter((found) => found.isLearner === isLearner),
});

/** `member update` makes a learner look like a voter without making it one. */
export const MEMBER_URL_RULES: readonly Rule[] = [
  ruleFor('start-learner-urls', true),
  ruleFor(MISMATCH.id, false),
];
