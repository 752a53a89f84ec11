/**
 * Known etcd issues and surprising behaviors, each a two-step lesson. Files in content/known-issues
 * are named after the etcd issue numbers.
 */

/** Fixed bugs that are deliberately reintroduced. Their files are in a separate folder. */
const FIXED_ISSUE_IDS = [
  'issue-14370',
  'issue-17780',
  'issue-18089',
  'issue-15271',
  'issue-20418',
] as const;

/** Display order: current behavior first, then fixed bugs. */
export const KNOWN_ISSUE_IDS = [
  'issue-13433',
  'issue-18424',
  'issue-10811',
  'issue-9888',
  'issue-8980',
  'issue-8877',
  'issue-10566',
  'issue-14267',
  'issue-9992',
  'issue-2780',
  'issue-10254',
  'issue-7820',
  'issue-6103',
  'issue-3329',
  'issue-10450',
  'issue-13350',
  'issue-13093',
  'issue-8129',
  'issue-10114',
  'issue-9563',
  ...FIXED_ISSUE_IDS,
] as const;

/** Returns the lesson's path relative to content/known-issues. */
export const knownIssueFile = (id: string): string =>
  `${FIXED_ISSUE_IDS.some((fixed) => fixed === id) ? 'fixed/' : ''}${id}.play`;

/** Returns the number of the etcd issue that a lesson reproduces, if any. */
export const issueNumberOf = (name: string): string | undefined => /^issue-(\d+)$/.exec(name)?.[1];
