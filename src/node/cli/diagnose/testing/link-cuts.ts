/** Produces the logs of clusters with cut links: from the simulator, and from real recordings. */

import { readFileSync } from 'node:fs';

import { assertDefined } from '#base/assert.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { scenarioLogs } from '#node/cli/testing/member-logs.ts';
import { listFolder } from '#node/files/list-folder.ts';

/** In Unix milliseconds. `to` is Infinity if the logs were taken before the period ended. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** The direction in which messages are lost. */
export type Link = readonly [from: string, to: string];

export interface ProcessFault extends Period {
  readonly type: 'kill' | 'pause';
  readonly member: string;
}

/** Whole logs in zap's JSON format, and the faults that were injected. */
export interface LinkCuts {
  /** By file name, which is `MEMBER.log`. */
  readonly logs: Readonly<Record<string, string>>;
  readonly links: readonly Link[];
  /** The periods in which all of the links were cut. */
  readonly cuts: readonly Period[];
  readonly faults: readonly ProcessFault[];
}

export const timeOfLine = (line: string): number =>
  Date.parse(/"ts":"([^"]+)"/.exec(line)?.[1] ?? '');

const linksAmong = (members: readonly string[]): Link[] =>
  members.flatMap((from) => members.filter((to) => to !== from).map((to): Link => [from, to]));

const LINKS = linksAmong(['etcd-1', 'etcd-2', 'etcd-3']);

/** Every non-empty set of directed links among three members, of which etcd-1 leads at first. */
export const LINK_SETS: readonly (readonly Link[])[] = Array.from(
  { length: 2 ** LINKS.length - 1 },
  (_, at) => LINKS.filter((_link, bit) => ((at + 1) >> bit) % 2 === 1),
);

export interface CutPlan {
  readonly links: readonly Link[];
  readonly hasPreVote: boolean;
  readonly times: number;
  readonly seed: number;
}

function keepLines(run: LinkCuts, isKept: (line: string) => boolean): LinkCuts {
  const logs = Object.entries(run.logs).map(([file, log]): [string, string] => [
    file,
    log.replaceAll(/.*\n/g, (line) => (isKept(line) ? line : '')),
  ]);
  return { ...run, logs: Object.fromEntries(logs) };
}

const SECONDS = { before: 10, onlyCut: 20, repeatedCut: 9, between: 8, after: 15 };

/** Returns the logs as they were at the end of the last cut, and some time after its repair. */
export function simulateCuts({ links, hasPreVote, times, seed }: CutPlan): {
  readonly ongoing: LinkCuts;
  readonly healed: LinkCuts;
} {
  const length = times === 1 ? SECONDS.onlyCut : SECONDS.repeatedCut;
  const starts = Array.from(
    { length: times },
    (_, at) => SECONDS.before + at * (length + SECONDS.between),
  );
  const lines = [
    `new --nodes 3 --seed ${seed} --profile 3.5 --prevote=${hasPreVote}`,
    'timeout etcd-1',
    ...starts.flatMap((_, at) => [
      `run ${at === 0 ? SECONDS.before : SECONDS.between}s`,
      ...links.map(([from, to]) => `link ${from} > ${to} --cut`),
      `run ${length}s`,
      'heal',
    ]),
    `run ${SECONDS.after}s`,
  ];
  const { logs } = scenarioLogs(lines.map((line) => `play ${line}\n`).join(''));
  const epoch = timeOfLine(assertDefined(logs['etcd-1.log'], 'the log of etcd-1'));
  const cuts = starts.map((at) => ({ from: epoch + at * 1000, to: epoch + (at + length) * 1000 }));
  const last = assertDefined(cuts.at(-1), 'a cut');
  // Real members connect when they start. Simulated followers log that at their first message to
  // each other, at different times, which would look like a difference between their clocks.
  const healed = keepLines(
    { logs, links, cuts, faults: [] },
    (line) => !line.includes('peer became active') || timeOfLine(line) < epoch + 1000,
  );
  return {
    ongoing: {
      ...keepLines(healed, (line) => timeOfLine(line) < last.to),
      cuts: cuts.with(-1, { from: last.from, to: Infinity }),
    },
    healed,
  };
}

/** The simulator's probes fail every five seconds, but none fails in the real recordings. */
export const withoutProbes = (run: LinkCuts): LinkCuts =>
  keepLines(run, (line) => !line.includes('prober detected unhealthy status'));

interface RecordedPeriod {
  readonly from: string;
  readonly to?: string | undefined;
}

/** A `.truth` file. Missing `links` and `cuts` follow from `kind` and the recording's name. */
interface Truth {
  readonly kind: string;
  readonly leader: string;
  readonly follower: string;
  readonly cutAt: string;
  readonly healedAt?: string;
  readonly links?: readonly Link[];
  readonly cuts?: readonly RecordedPeriod[];
  readonly faults?: readonly (RecordedPeriod & Pick<ProcessFault, 'type' | 'member'>)[];
}

/** L is the leader, and F and G are the followers. `LF` is the link from L to F. */
const LINKS_BY_KIND: Readonly<Record<string, readonly string[]>> = {
  'leader-to-follower': ['LF'],
  'follower-to-leader': ['FL'],
  'leader-and-follower': ['LF', 'FL'],
  'both-followers': ['FG', 'GF'],
  'follower-hears-nothing': ['LF', 'GF'],
  'leader-hears-nothing': ['FL', 'GL'],
  'leader-isolated': ['LF', 'FL', 'LG', 'GL'],
  'follower-isolated': ['LF', 'FL', 'FG', 'GF'],
};

function linksOf({ kind, leader, follower }: Truth): Link[] {
  const roleOf = (name: string): string => ({ [leader]: 'L', [follower]: 'F' })[name] ?? 'G';
  const cut = assertDefined(LINKS_BY_KIND[kind], `the links of ${kind}`);
  return linksAmong(['m1', 'm2', 'm3']).filter((link) => cut.includes(link.map(roleOf).join('')));
}

const periodOf = ({ from, to }: RecordedPeriod): Period => ({
  from: Date.parse(from),
  to: to === undefined ? Infinity : Date.parse(to),
});

/** The recorder's schedule for a flapping link, in milliseconds, including its overhead. */
const FLAPS = { count: 5, length: 5150, interval: 13_280 };

function cutsOf({ cutAt, healedAt }: Truth, isFlapping: boolean): Period[] {
  const whole = periodOf({ from: cutAt, to: healedAt });
  const count = isFlapping ? FLAPS.count : 1;
  return Array.from({ length: count }, (_, at) => {
    const from = whole.from + at * FLAPS.interval;
    return { from, to: at === count - 1 ? whole.to : from + FLAPS.length };
  });
}

export const recordingsIn = (folder: URL): readonly string[] =>
  nonEmpty(
    listFolder(folder).flatMap((file) => /^(.+)\.truth$/.exec(file)?.[1] ?? []),
    `recordings in ${folder.pathname}`,
  );

export function readRecording(folder: URL, name: string): LinkCuts {
  const read = (path: string): string => readFileSync(new URL(path, folder), 'utf8');
  // The recorder writes this format.
  const truth = JSON.parse(read(`${name}.truth`)) as Truth;
  const files = nonEmpty(listFolder(new URL(`${name}/`, folder)), `logs of ${name}`);
  return {
    logs: Object.fromEntries(files.map((file) => [file, read(`${name}/${file}`)])),
    links: truth.links ?? linksOf(truth),
    cuts: truth.cuts?.map(periodOf) ?? cutsOf(truth, name.includes('-flap')),
    faults: (truth.faults ?? []).map((fault) => ({ ...fault, ...periodOf(fault) })),
  };
}
