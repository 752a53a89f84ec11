/** Writes a scenario that starts the configured members, and shows how they fail if they do. */

import { findProblems, type FoundProblem } from '#analysis/diagnose/config/checks/table.ts';
import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import {
  simulatedFlags,
  type SimulatedFlags,
} from '#analysis/diagnose/config/scenario/member-flags.ts';
import {
  planMembers,
  simulatedName,
  type PlannedMember,
} from '#analysis/diagnose/config/scenario/plan-members.ts';
import { quoteWord } from '#base/text/shell-quote.ts';

/** The simulator has nine machines. */
const MEMBERS_MAX = 9;

type Member = PlannedMember & SimulatedFlags;

/** The errors that the simulated member finds by itself, when it reads `--initial-cluster`. */
const BOOTSTRAP_ERRORS: ReadonlySet<FoundProblem['id']> = new Set([
  'config-name-not-listed',
  'config-url-not-listed',
  'config-duplicate-url',
]);

const logOf = ({ name }: Member): string => `${simulatedName(name)}.log`;
const say = (text: string): string => `echo ${quoteWord(text)}`;

function startLine(member: Member, ...more: readonly string[]): string {
  const flags = [...member.flags].map(([name, text]) => `--${name}=${quoteWord(text)}`);
  return `${['etcd', ...flags, ...more].join(' \\\n    ')} 2> ${logOf(member)} &`;
}

const startAndFail = (member: Member, ...more: readonly string[]): string[] => [
  startLine(member, ...more),
  `sleep 1; tail -n 3 ${logOf(member)}`,
];

/** Returns the lines that show why a member does not start, or undefined if it starts. */
function failureLines(member: Member): string[] | undefined {
  const { problem, model, name, peers } = member;
  if (problem === undefined) return undefined;
  const command = model.startError?.command;
  if (command !== undefined && problem.id !== 'config-published-port') return [command];
  if ((BOOTSTRAP_ERRORS.has(problem.id) && peers !== undefined) || member.collides)
    return startAndFail(member);
  const { error, peer } = problem.values;
  if (error !== undefined) return [say(`${name} does not start: ${error}`)];
  if (problem.id === 'config-shared-data-dir')
    return [say(`${name} does not start: ${peer} has locked the data directory`)];
  return problem.id === 'config-duplicate-name'
    ? [say(`A second machine cannot join as ${name}`)]
    : undefined;
}

/** Two members exchange messages as long as one of them can connect to the other. */
function cutLinks(members: readonly Member[]): string[] {
  const names = members
    .filter(({ problem }) => problem?.cause === 'network')
    .map(({ name }) => simulatedName(name));
  const cuts = names.flatMap((name, index) =>
    names.slice(0, index).map((other) => `play link ${other} <> ${name} --cut`),
  );
  return cuts.length === 0
    ? []
    : ['# These members cannot connect to each other.', 'sleep 0.001', ...cuts];
}

/** `--force-new-cluster` takes effect only once the member has data. */
const forcedRestarts = (members: readonly Member[], pause: string): string[] =>
  members
    .filter(({ problem }) => problem?.id === 'config-force-new-cluster')
    .map(({ name }) => simulatedName(name))
    .flatMap((name) => [`play kill ${name}`, `play start ${name} --force-new-cluster`, pause]);

function certificateLines(members: readonly Member[]): string[] {
  if (!members.some(({ flags }) => [...flags.keys()].some((name) => name.endsWith('-file'))))
    return [];
  const hosts = members.flatMap(({ urls }) =>
    urls.map(({ host }) => host.replaceAll(/[[\]]/g, '')),
  );
  const plain = [...new Set(['localhost', '127.0.0.1', ...hosts])].filter((host) =>
    /^[\w.:-]+$/.test(host),
  );
  return [
    '# Simulated certificates replace the real ones.',
    `play certs --hosts ${plain.join(',')}`,
  ];
}

function memberList([first]: readonly Member[]): string[] {
  if (first?.clientUrl === undefined) return [];
  const { scheme, text } = first.clientUrl;
  const trust = first.flags.has('cert-file')
    ? '--cacert ca.pem --cert client.pem --key client-key.pem '
    : '--insecure-skip-tls-verify ';
  return [
    `etcdctl --endpoints ${quoteWord(text)} ${scheme === 'https' ? trust : ''}member list -w table`,
  ];
}

/** Returns enough time for two elections, unless that takes too many heartbeats to simulate. */
function settlingSeconds(members: readonly Member[]): number {
  const values = (name: string, usual: number): number[] =>
    members.map(({ flags }) => Number(flags.get(name) ?? usual));
  const wanted = 4 * Math.max(1000, ...values('election-timeout', 1000));
  return Math.ceil(
    Math.min(wanted, 500 * Math.min(Infinity, ...values('heartbeat-interval', 100))) / 1000,
  );
}

/** Returns a scenario that starts the configured members in the simulator. */
export function configurationToScenario(
  configured: readonly ConfiguredMember[],
): string | undefined {
  const profile = (configured.find(({ startError }) => startError !== undefined) ?? configured[0])
    ?.profile;
  if (profile === undefined) return undefined;
  const problems = findProblems(configured);
  const planned = planMembers(configured, problems);
  const taken = new Set<string>();
  const members = planned
    .slice(0, MEMBERS_MAX)
    .map((one, index) => ({ ...one, ...simulatedFlags(one, index, profile, taken) }));
  const isJoining = problems.some(({ id }) => id === 'config-nothing-to-join');
  const running = isJoining ? [] : members.filter((member) => failureLines(member) === undefined);
  const failing = members.filter((member) => !running.includes(member));
  const failure = (member: Member): string[] => [
    `# ${simulatedName(member.name)} fails to start.`,
    ...(failureLines(member) ?? startAndFail(member, '--initial-cluster-state=existing')),
  ];
  const rejecting = running.filter(
    ({ problem }) => problem?.cause === 'cluster-id-mismatch' || problem?.cause === 'tls',
  );
  const pause = `sleep ${settlingSeconds(running)}`;
  return [
    '# The cluster that the configuration describes. Addresses that several machines use are changed.',
    ...(planned.length > MEMBERS_MAX
      ? [`# Only the first ${MEMBERS_MAX} members are started.`]
      : []),
    `play new --empty --profile ${profile}`,
    ...certificateLines(members),
    ...failing.filter(({ collides }) => !collides).flatMap(failure),
    ...running.flatMap((member) => [
      ...(member.isAssumed
        ? [say(`No file describes ${member.name}, so it has the settings of ${member.model.name}.`)]
        : []),
      startLine(member),
    ]),
    ...cutLinks(running),
    ...failing.filter(({ collides }) => collides).flatMap(failure),
    pause,
    ...forcedRestarts(running, pause),
    ...rejecting.map(
      (member) => `grep -m 2 -E 'ID mismatch|rejected connection|prober' ${logOf(member)}`,
    ),
    ...(problems.length === 0 ? memberList(running) : []),
    'play status',
    '',
  ].join('\n');
}
