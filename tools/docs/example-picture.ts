/** Finds the key moment of an example and captures the cluster's state there. */

import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { PICTURE_ENTRIES, type ExamplePicture } from '#protocol/examples.ts';
import type { Lesson } from '#runtime/lessons/lesson.ts';
import { LESSON_CLIENT } from '#runtime/lessons/play-lesson.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

/** The last state that a member reported. A member that is down cannot be inspected. */
interface Report {
  readonly term: number;
  readonly commit: number;
  readonly lastIndex: number;
  /** The terms of its last entries, by index. */
  readonly terms: ReadonlyMap<number, number>;
}

const NO_REPORT: Report = { term: 0, commit: 0, lastIndex: 0, terms: new Map() };

function reportOf(member: SimMember, host: SyncNodeHost, known = NO_REPORT): Report {
  if (member.begun.length === 0) return NO_REPORT;
  if (member.life !== 'up' || member.status === undefined) return known;
  const { term, commit, lastIndex, lastTerm } = member.status;
  if (known.terms.get(lastIndex) === lastTerm && known.lastIndex === lastIndex)
    return { ...known, term, commit };
  const from = Math.max(1, lastIndex - PICTURE_ENTRIES + 1);
  const log = host.inspect(member.actor, { type: 'log', from, to: lastIndex + 1 });
  if (log === undefined) return known;
  const terms = new Map(log.cells.map((cell) => [cell.index, cell.term]));
  return { term, commit, lastIndex, terms };
}

function pictureOf({ core }: Simulator, reports: ReadonlyMap<number, Report>): ExamplePicture {
  const lastIndex = Math.max(PICTURE_ENTRIES, ...[...reports.values()].map((r) => r.lastIndex));
  const firstIndex = lastIndex - PICTURE_ENTRIES + 1;
  const members = core.slots.map(({ actor, life, status }) => {
    const { term, commit, terms } = reports.get(actor) ?? NO_REPORT;
    return {
      isDown: life !== 'up',
      isLeader: life === 'up' && status?.role === 'leader',
      term,
      commit,
      log: Array.from({ length: PICTURE_ENTRIES }, (_, i) => terms.get(firstIndex + i) ?? 0),
    };
  });
  const cuts = core.slots.flatMap(({ actor: a }, i) =>
    core.slots.flatMap(({ actor: b }, j) =>
      i < j && (core.links.isCut(a, b) || core.links.isCut(b, a)) ? [[i, j]] : [],
    ),
  );
  return { members, cuts, firstIndex };
}

/** Counts the ways in which a cluster differs from a healthy one. */
function troubleIn({ members, cuts }: ExamplePicture): number {
  const hasConflict = members.some((a) =>
    members.some((b) => a.log.some((term, i) => term !== 0 && ![0, term].includes(b.log[i] ?? 0))),
  );
  return [
    cuts.length > 0,
    hasConflict,
    members.some(({ isDown }) => isDown),
    members.some(({ log }) => log.every((term) => term === 0)),
    members.filter(({ isLeader }) => isLeader).length > 1,
  ].filter(Boolean).length;
}

interface Capture {
  readonly picture: ExamplePicture;
  /** The first safety property that was violated. */
  readonly violated: string | undefined;
  /** The error of a member that exited on its own. */
  readonly crash: string | undefined;
}

/**
 * Runs an example. Its key moment is the last of those with the most trouble.
 * @param from the virtual time in µs at which the example opens
 */
export function captureExample(lesson: Lesson, from: number): Capture {
  const host = createEtcdHost();
  const violations = new ViolationMonitor();
  const reports = new Map<number, Report>();
  let picture: ExamplePicture | undefined;
  const end = playScenarioSync(
    {
      text: lesson.script,
      programs: PROGRAMS,
      client: LESSON_CLIENT,
      print: () => undefined,
      output: () => undefined,
      listener: violations.listener,
      violations: violations.names,
    },
    host,
    {
      begun: (sim) => violations.begun(sim),
      over: ({ work }, sim) => {
        violations.played(
          sim,
          work.map(({ actor }) => actor),
        );
        for (const member of sim.core.slots)
          reports.set(member.actor, reportOf(member, host, reports.get(member.actor)));
        if (sim.now < from) return;
        const now = pictureOf(sim, reports);
        if (picture === undefined || troubleIn(now) >= troubleIn(picture)) picture = now;
      },
    },
  );
  if (picture === undefined) throw new Error('Nothing happens after the example opens');
  const crash = end.sim.core.slots.find(({ life }) => life === 'crashed')?.crash;
  return { picture, violated: violations.names()[0], crash };
}
