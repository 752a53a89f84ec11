/**
 * Builds a run's change log from member state after each step. The first member to reach a revision
 * defines its changes, and every later member must match.
 */

import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type { ChangesInspection } from '#etcd/server/contract/inspection.ts';
import type { SimTime } from '#base/brand.ts';
import { bytesToKey } from '#etcd/mvcc/keys/byte-key.ts';
import { formatKeyChange } from '#analysis/checker/history/format.ts';
import {
  isSameVersion,
  ChangeLog,
  type ReportedChange,
  type RevisionChanges,
} from '#analysis/checker/history/change-log.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';

/** Returns a member's changes for a range of revisions, to the extent that it still has them. */
export type ChangeProbe = (actor: number, from: number, to: number) => ChangesInspection;

/** Number of revisions compared after a member restarts or installs a snapshot. */
const LOOK_BACK = 200;
const VIOLATIONS_MAX = 20;

interface Seen {
  readonly incarnation: number;
  readonly revision: number;
}

/** Records the change log of one run. */
export class ReplayRecorder {
  readonly replay = new ChangeLog();
  readonly violations: Violation[] = [];
  readonly #probe: ChangeProbe;
  readonly #reachedAt: (revision: number) => number | undefined;
  readonly #seen = new Map<number, Seen>();

  /**
   * @param reachedAt when a revision was first applied, even by a member that died before it could
   * be inspected
   */
  constructor(
    probe: ChangeProbe,
    reachedAt: (revision: number) => number | undefined = () => undefined,
  ) {
    this.#probe = probe;
    this.#reachedAt = reachedAt;
  }

  /** Checks a member after a step. */
  observe(
    at: SimTime,
    actor: number,
    name: string,
    incarnation: number,
    status: MemberStatus,
  ): void {
    const seen = this.#seen.get(actor);
    const { revision } = status;
    if (seen?.incarnation === incarnation && seen.revision === revision) return;
    const from =
      seen?.incarnation === incarnation
        ? Math.max(seen.revision + 1, revision - LOOK_BACK)
        : Math.max(2, revision - LOOK_BACK);
    this.#seen.set(actor, { incarnation, revision });
    if (from > revision) return;
    this.#compare(at, name, status, from, groupByRevision(this.#probe(actor, from, revision)));
  }

  #compare(
    at: SimTime,
    name: string,
    { revision, compactRevision }: MemberStatus,
    from: number,
    shown: ReadonlyMap<number, ReportedChange[]>,
  ): void {
    for (let main = from; main <= revision && this.violations.length < VIOLATIONS_MAX; main++) {
      const changes = shown.get(main) ?? [];
      const step = this.replay.step(main);
      if (step === undefined) {
        if (main !== this.replay.revision + 1 || changes.length === 0) {
          this.#report(at, name, `is missing revision ${main}, which no other member has reported`);
          return;
        }
        this.replay.append(main, changes, Math.min(at, this.#reachedAt(main) ?? at));
      } else if (
        !isPartOf(changes, step) ||
        (main > compactRevision && changes.length !== step.changes.length)
      ) {
        const text = changes.map(({ version, sub, tombstone }) =>
          formatKeyChange({
            key: version.key,
            revision: main,
            sub,
            before: undefined,
            after: tombstone ? undefined : version,
          }),
        );
        this.#report(
          at,
          name,
          `reports different changes for revision ${main} than were seen earlier`,
          [
            `before: ${step.changes.map(formatKeyChange).join(', ')}`,
            `${name}: ${text.length === 0 ? 'nothing' : text.join(', ')}`,
          ],
        );
        return;
      }
    }
  }

  #report(at: SimTime, name: string, detail: string, events: readonly string[] = []): void {
    this.violations.push({
      property: 'one-history',
      members: [name],
      index: 0,
      at,
      detail,
      events,
    });
  }
}

/**
 * Returns whether all of these changes belong to the revision. Compaction may have removed others.
 */
const isPartOf = (changes: readonly ReportedChange[], step: RevisionChanges): boolean =>
  changes.every(({ version, sub, tombstone }) => {
    const known = step.changes.find((change) => change.sub === sub);
    if (known === undefined || known.key !== version.key) return false;
    return tombstone ? known.after === undefined : isSameVersion(known.after, version);
  });

function groupByRevision({ changes }: ChangesInspection): ReadonlyMap<number, ReportedChange[]> {
  const groups = new Map<number, ReportedChange[]>();
  for (const {
    key,
    value,
    createRevision,
    modRevision,
    sub,
    version,
    lease,
    tombstone,
  } of changes) {
    const shown: ReportedChange = {
      version: {
        key: bytesToKey(key),
        value: bytesToKey(value),
        create: createRevision,
        mod: modRevision,
        version,
        lease,
      },
      sub,
      tombstone,
    };
    const group = groups.get(modRevision);
    if (group === undefined) groups.set(modRevision, [shown]);
    else group.push(shown);
  }
  return groups;
}
