/**
 * Defects and surprises of etcd, as lessons of two steps: by the names of their files in content/known-issues, which are
 * those of etcd's issues.
 */

/** Defects that are brought back on purpose; their files lie in a folder of their own. */
const MENDED: readonly string[] = ['issue-14370', 'issue-17780', 'issue-18089', 'issue-15271'];

/** In the order in which they are listed: what happens today first, then defects that are mended. */
export const DEFECT_IDS = [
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
  ...MENDED,
] as const;

/** Within content/known-issues. */
export const defectFile = (id: string): string =>
  `${MENDED.includes(id) ? 'mended/' : ''}${id}.play`;

export const isDefect = (name: string): boolean => name.startsWith('issue-');
