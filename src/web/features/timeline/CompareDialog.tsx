/**
 * Compares the selected branch with the current one, showing where they diverge and how their
 * members differ.
 */

import { useEffect, useState, type JSX } from 'react';
import { englishCompare } from '#i18n/en/compare.ts';
import { Stack } from '#web/shared/components/Flex.tsx';
import type {
  BranchComparison,
  ComparedCommand,
  ComparedMember,
  BranchDifference,
  MemberComparison,
} from '#protocol/branch-comparison.ts';
import type { BranchView } from '#protocol/controller.ts';
import { branchLanes } from '#web/features/timeline/drawing/branch-lanes.ts';
import { entryLabel } from '#web/shared/drawing/entry-chip.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useBranchHead } from '#web/features/timeline/use-branch-head.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/timeline/compare.css';
import { TableHead } from '#web/shared/components/TableHead.tsx';

const WIDTH = 620;

/** Returns the time of the first difference, or undefined if the shorter branch ends before it. */
function partingTime({ divergence, at }: BranchComparison): number | undefined {
  const first = Math.min(divergence?.a?.at ?? Infinity, divergence?.b?.at ?? Infinity);
  return first <= at ? first : undefined;
}

function Lanes({
  pair,
  comparison,
}: {
  readonly pair: readonly [BranchView, BranchView];
  readonly comparison: BranchComparison;
}): JSX.Element {
  const messages = useMessages();
  const comparing = useMessages(englishCompare);
  const [a, b] = pair;
  const heads = [useBranchHead(a), useBranchHead(b)] as const;
  const parting = partingTime(comparison);
  const scene = branchLanes(
    {
      heads,
      forkedAt: Math.min(parting ?? Infinity, Math.max(a.forkedAt, b.forkedAt)),
      parting,
    },
    WIDTH,
  );
  return (
    <svg
      className="branch-lanes"
      viewBox={`0 0 ${scene.width} ${scene.height}`}
      role="img"
      aria-label={comparing.drawing}
    >
      <path className="lane-common" d={`M${scene.left} ${scene.common.y}H${scene.common.x}`} />
      {scene.lanes.map((lane, at) => (
        <g key={lane.y}>
          <path className={at === 0 ? 'lane-a' : 'lane-b'} d={lane.path} />
          <circle className={at === 0 ? 'lane-a' : 'lane-b'} cx={lane.to} cy={lane.y} r={4} />
          <text x={Math.min(lane.to, WIDTH - 120)} y={lane.y + (at === 0 ? -9 : 18)}>
            {messages.branches.name(pair[at]?.id ?? 0, pair[at]?.name ?? '')}
          </text>
        </g>
      ))}
      {scene.parting !== undefined && (
        <path className="lane-parting" d={`M${scene.parting} 8V${scene.height - 8}`} />
      )}
    </svg>
  );
}

function FirstAction({
  name,
  command,
}: {
  readonly name: string;
  readonly command: ComparedCommand | undefined;
}): JSX.Element {
  const comparing = useMessages(englishCompare);
  return (
    <div>
      <h3>{name}</h3>
      {command === undefined ? (
        <p className="quiet">{comparing.nothing}</p>
      ) : (
        <p className="compare-action">
          {command.line === undefined ? comparing.input : <code>{command.line}</code>}{' '}
          <span className="quiet">{comparing.at(command.at)}</span>
        </p>
      )}
    </div>
  );
}

const ROWS = ['alive', 'role', 'term', 'commit', 'applied', 'lastIndex', 'revision'] as const;

function Differences<Value extends object>({
  title,
  list,
  format,
}: {
  readonly title: string;
  readonly list: readonly BranchDifference<Value>[];
  readonly format: (value: Value) => string;
}): JSX.Element | undefined {
  const comparing = useMessages(englishCompare);
  if (list.length === 0) return undefined;
  return (
    <details open={list.length <= 6}>
      <summary>{title}</summary>
      <table className="table compare-table">
        <tbody>
          {list.map(({ name, ...sides }) => {
            const [a, b] = [sides.a, sides.b].map((side) => side && format(side));
            return (
              <tr key={name}>
                <th scope="row">{name}</th>
                <td className="table-value">
                  {a ?? <span className="quiet">{comparing.none}</span>}
                </td>
                <td className="table-value">
                  {b ?? <span className="quiet">{comparing.none}</span>}
                  {a === b && <span className="quiet"> {comparing.otherContent}</span>}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </details>
  );
}

const isUnreadable = (member: ComparedMember | undefined): boolean => member?.data === 'unreadable';

/** Returns true if everything could be compared and nothing differs. */
const isEqual = ({ a, b, entriesCount, keysCount }: MemberComparison): boolean =>
  entriesCount + keysCount === 0 &&
  ![a, b].some(isUnreadable) &&
  ROWS.every((row) => a?.[row] === b?.[row]);

function MemberPart({
  compared,
  names,
}: {
  readonly compared: MemberComparison;
  readonly names: readonly [string, string];
}): JSX.Element {
  const messages = useMessages();
  const comparing = useMessages(englishCompare);
  const text = (member: ComparedMember | undefined, row: (typeof ROWS)[number]): string => {
    if (member === undefined) return comparing.none;
    const value = member[row];
    if (value === undefined) return comparing.noRole;
    if (value === 'frozen') return messages.lives.frozen;
    if (row === 'role')
      return Object.entries(messages.roles).find(([role]) => role === value)?.[1] ?? String(value);
    return typeof value === 'boolean' ? (value ? comparing.yes : comparing.no) : String(value);
  };
  const unreadable = names.filter((_, side) => isUnreadable(side === 0 ? compared.a : compared.b));
  return (
    <section>
      <table className="table compare-table">
        <caption>{compared.member}</caption>
        <TableHead columns={[comparing.what, names[0], names[1]]} />
        <tbody>
          {ROWS.map((row) => {
            const [a, b] = [text(compared.a, row), text(compared.b, row)];
            return (
              <tr key={row} className={a === b ? undefined : 'compare-differs'}>
                <th scope="row">
                  {comparing.rows[row]} {a !== b && <span title={comparing.differs}>≠</span>}
                </th>
                <td>{a}</td>
                <td>{b}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {unreadable.length > 0 && <p>{comparing.unreadable(compared.member, unreadable)}</p>}
      <Differences
        title={comparing.entries(compared.entriesCount)}
        list={compared.entries}
        format={(entry) => comparing.entry(entry.term, entryLabel(entry, messages.log))}
      />
      <Differences
        title={comparing.keys(compared.keysCount)}
        list={compared.keys}
        format={comparing.value}
      />
    </section>
  );
}

export function ComparisonResult({
  comparison,
  pair,
}: {
  readonly comparison: BranchComparison;
  readonly pair: readonly [BranchView, BranchView];
}): JSX.Element {
  const messages = useMessages();
  const comparing = useMessages(englishCompare);
  const { divergence, at, members } = comparison;
  const parting = partingTime(comparison);
  const alike = members.filter(isEqual);
  const differing = members.filter((compared) => !isEqual(compared));
  const names = [
    messages.branches.name(pair[0].id, pair[0].name),
    messages.branches.name(pair[1].id, pair[1].name),
  ] as const;
  return (
    <>
      <Lanes pair={pair} comparison={comparison} />
      <section>
        <p>
          {parting === undefined ? comparing.same(at) : comparing.parted(parting)}{' '}
          {divergence !== undefined && comparing.firstAction}
        </p>
        {divergence !== undefined && (
          <div className="compare-columns">
            <FirstAction name={names[0]} command={divergence.a} />
            <FirstAction name={comparing.current(names[1])} command={divergence.b} />
          </div>
        )}
      </section>
      <h3>{comparing.membersAt(at)}</h3>
      {differing.length === 0 && <p>{comparing.equal}</p>}
      {differing.map((compared) => (
        <MemberPart key={compared.member} compared={compared} names={names} />
      ))}
      {differing.length > 0 && alike.length > 0 && (
        <p>{comparing.alike(alike.map(({ member }) => member))}</p>
      )}
    </>
  );
}

export function CompareDialog({ branch }: { readonly branch: number }): JSX.Element {
  const comparing = useMessages(englishCompare);
  const { compareBranches } = useActions();
  const branches = useAppState((state) => state.branches);
  const [comparison, setComparison] = useState<BranchComparison | 'working' | 'gone'>('working');
  const current = branches.find((each) => each.current);
  const chosen = branches.find((each) => each.id === branch);
  const present = current?.id;
  useEffect(() => {
    let wanted = true;
    const compare = async (other: number): Promise<void> => {
      const found = await compareBranches(branch, other).catch(() => undefined);
      if (wanted) setComparison(found ?? 'gone');
    };
    if (present !== undefined) void compare(present);
    return () => {
      wanted = false;
    };
  }, [branch, present, compareBranches]);
  return (
    <Dialog title={comparing.title}>
      <Stack gap={12} aria-busy={comparison === 'working'}>
        {comparison === 'working' && <p role="status">{comparing.working}</p>}
        {comparison === 'gone' && <p role="status">{comparing.gone}</p>}
        {typeof comparison === 'object' && chosen !== undefined && current !== undefined && (
          <ComparisonResult comparison={comparison} pair={[chosen, current]} />
        )}
      </Stack>
    </Dialog>
  );
}
