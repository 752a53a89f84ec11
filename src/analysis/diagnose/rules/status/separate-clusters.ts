/** Endpoints that belong to different clusters. */

import { DEFAULT_MEMBER_ID } from '#analysis/logs/messages/identity.ts';
import { groupBy } from '#base/group-by.ts';
import type { Detection } from '#analysis/diagnose/rules/rule.ts';
import { quoteRows, type StatusRule } from '#analysis/diagnose/rules/status/status-rule.ts';
import type { StatusReport } from '#analysis/diagnose/status/status-report.ts';
import type { Evidence } from '#analysis/findings/diagnosis.ts';

const onePer = <T>(rows: readonly T[], keyOf: (row: T) => unknown): T[] =>
  [...groupBy(rows, keyOf).values()].flatMap((group) => group.slice(0, 1));

/** Returns a detection if there are several rows. Each stands for one cluster. */
const several = (rows: readonly { evidence: Evidence }[], isCertain: boolean): Detection[] =>
  rows.length < 2
    ? []
    : [{ member: undefined, isCertain, values: { count: rows.length }, evidence: quoteRows(rows) }];

/** Compares IDs as doubles, because jq before 1.7 rounds them. */
const perCluster = <T extends { readonly clusterId?: string | undefined }>(
  rows: readonly T[],
): T[] =>
  onePer(
    rows.filter(({ clusterId }) => clusterId !== undefined),
    ({ clusterId }) => Number(`0x${clusterId}`),
  );

function differentClusterIds({ statusRuns, memberLists }: StatusReport): Detection[] {
  return [
    ...statusRuns.flatMap((run) => several(perCluster(run), true)),
    // Separate commands may be meant for separate clusters, or be run before and after a restore.
    ...several(perCluster([...statusRuns.flat(), ...memberLists.flat()]), false),
  ];
}

function disjointMemberLists({ memberLists }: StatusReport): Detection[] {
  const keys = memberLists.flat().flatMap(({ id, peerUrls }) => [id, ...peerUrls]);
  const firstRows = memberLists.flatMap((list) => list.slice(0, 1));
  return new Set(keys).size === keys.length ? several(firstRows, false) : [];
}

/** Members that start without cluster flags share an ID, but differ in name or client URLs. */
function loneDefaultMembers({ memberLists }: StatusReport): Detection[] {
  const alone = memberLists
    .filter((list) => list.length === 1)
    .flat()
    .filter(({ id }) => id === DEFAULT_MEMBER_ID);
  return several(
    onePer(alone, ({ name, clientUrls }) => [name, ...clientUrls].join()),
    false,
  );
}

function severalLeaders({ statusRuns, memberLists }: StatusReport): Detection[] {
  const rows: StatusReport['statusRuns'][number] = statusRuns.flat();
  const leadersOf = (some: typeof rows): typeof rows =>
    onePer(
      some.filter(({ isLeader }) => isLeader),
      ({ id }) => id,
    );
  const areListedTogether = (some: typeof rows): boolean =>
    memberLists.some((list) => some.every(({ id }) => list.some((member) => member.id === id)));
  // Raft allows one leader per term, while a deposed leader may briefly overlap with the next.
  const inOneTerm = [...groupBy(rows, ({ term }) => term)]
    .filter(([term]) => term !== undefined)
    .map(([, same]) => leadersOf(same));
  const atOnce = statusRuns
    .map(leadersOf)
    .filter((some) => !areListedTogether(some) && perCluster(some).length !== 1);
  const isInOneRun = (some: typeof rows): boolean =>
    statusRuns.some((run) => some.every(({ id }) => run.some((row) => row.id === id)));
  const withDefaultId = statusRuns.map((run) =>
    run.filter(
      ({ id, endpoint }) => id === DEFAULT_MEMBER_ID && !/localhost|127\.|::1\]/.test(endpoint),
    ),
  );
  return [
    ...inOneTerm.flatMap((some) => several(some, some.length > 1 && isInOneRun(some))),
    ...atOnce.flatMap((some) => several(some, some.length > 2)),
    ...withDefaultId.flatMap((some) => several(some, false)),
  ];
}

const detectByMembership = (status: StatusReport): Detection[] =>
  [differentClusterIds, disjointMemberLists, loneDefaultMembers]
    .flatMap((detect) => detect(status))
    .slice(0, 1);

export const SEPARATE_CLUSTER_RULES: readonly StatusRule[] = [
  {
    id: 'status-separate-clusters',
    cause: 'separate-clusters',
    detect: ({ status }) => detectByMembership(status),
  },
  {
    id: 'status-several-leaders',
    cause: 'separate-clusters',
    detect: ({ status }) =>
      detectByMembership(status).length > 0 ? [] : severalLeaders(status).slice(0, 1),
  },
];
