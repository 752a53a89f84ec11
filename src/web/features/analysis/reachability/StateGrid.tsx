/** Shows a state sketch as rows of entries, editable by keyboard, mouse and touch. */

import type { JSX, KeyboardEvent } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import {
  ENTRIES_MAX,
  HOLE,
  TERM_MAX,
  type StateSketch,
  type SketchMember,
} from '#analysis/reachability/state-sketch.ts';
import type { englishReachability } from '#i18n/en/reachability.ts';
import { SketchEntry } from '#web/features/analysis/reachability/EntryLegend.tsx';
import {
  withCommitted,
  withDeath,
  withEntry,
  withMember,
  withoutEntry,
  withoutMember,
  withOwnTerm,
  withRole,
  withTerm,
  type Cell,
} from '#web/features/analysis/reachability/edit-sketch.ts';

interface GridProps {
  readonly drawing: StateSketch;
  readonly messages: typeof englishReachability;
  /** Cells that violate a rule, by member name. Entry 0 refers to the member's leadership. */
  readonly broken: readonly { readonly name: string; readonly entry: number }[];
  readonly chosen: Cell | undefined;
  readonly onChoose: (cell: Cell) => void;
  readonly onChange: (drawing: StateSketch) => void;
}

const cellOf = (grid: Element | null, { member, entry }: Cell): HTMLElement | null =>
  grid?.querySelector<HTMLElement>(`[data-cell="${member} ${entry}"]`) ?? null;

/** Applies a key press to an entry. Returns undefined for unhandled keys. */
function keyed(key: string, drawing: StateSketch, cell: Cell): StateSketch | undefined {
  const term = drawing[cell.member]?.log?.[cell.entry] ?? 0;
  if (/^\d$/.test(key)) return withTerm(drawing, cell, key === '0' ? 10 : Number(key));
  if (key === '+' || key === '=') return withTerm(drawing, cell, term + 1);
  if (key === '-') return withTerm(drawing, cell, Math.max(1, term - 1));
  if (key === '_') return withTerm(drawing, cell, HOLE);
  if (key === 'c') return withCommitted(drawing, cell);
  return key === 'Delete' || key === 'Backspace' ? withoutEntry(drawing, cell) : undefined;
}

const STEPS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
};

function Role({
  member,
  at,
  drawing,
  messages,
  onChange,
}: Pick<GridProps, 'drawing' | 'messages' | 'onChange'> & {
  readonly member: SketchMember;
  readonly at: number;
}): JSX.Element {
  const most = Math.min(
    TERM_MAX,
    Math.max(1, ...drawing.flatMap(({ log = [], leads = 0, term = 0 }) => [leads, term, ...log])) +
      1,
  );
  const { leads, term, log } = member;
  const choose = (value: string): StateSketch => {
    if (value === 'any' || value === 'unknown') return withRole(drawing, at, value);
    return value.startsWith('in ')
      ? withOwnTerm(drawing, at, Number(value.slice(3)))
      : withRole(drawing, at, Number(value));
  };
  return (
    <Select
      aria-label={messages.role(member.name)}
      value={
        leads?.toString() ??
        (term === undefined ? (log === undefined ? 'unknown' : 'any') : `in ${term}`)
      }
      options={[
        ['any', messages.anyRole],
        ...Array.from({ length: most }, (_, i) => [`${i + 1}`, messages.leads(i + 1)] as const),
        ...Array.from({ length: most + 1 }, (_, i) => [`in ${i}`, messages.inTerm(i)] as const),
        ['unknown', messages.anyLog],
      ]}
      onChange={(value) => onChange(choose(value))}
    />
  );
}

/** Renders a member's entries, which are editable if `onChoose` is set. */
export function Entries({
  member,
  at,
  messages,
  isBroken,
  chosen,
  onChoose,
}: {
  readonly member: SketchMember;
  readonly at: number;
  readonly messages: typeof englishReachability;
  readonly isBroken: (entry: number) => boolean;
  readonly chosen?: Cell | undefined;
  readonly onChoose?: (cell: Cell) => void;
}): JSX.Element {
  const { name, log, committed } = member;
  return (
    <>
      {(log ?? []).map((term, entry) => {
        const isCommitted = entry < committed;
        const className = isBroken(entry + 1) ? 'state-cell state-broken' : 'state-cell';
        const label = messages.entry(name, entry + 1, term, isCommitted);
        const chip = term === HOLE ? '–' : <SketchEntry term={term} isCommitted={isCommitted} />;
        return onChoose === undefined ? (
          <span key={entry} className={className} role="img" aria-label={label}>
            {chip}
          </span>
        ) : (
          <Button
            key={entry}
            variant="plain"
            className={className}
            aria-label={label}
            aria-pressed={chosen?.member === at && chosen.entry === entry}
            data-cell={`${at} ${entry}`}
            onClick={() => onChoose({ member: at, entry })}
            onFocus={() => onChoose({ member: at, entry })}
          >
            {chip}
          </Button>
        );
      })}
      {log === undefined && <span className="quiet">{messages.anyLog}</span>}
    </>
  );
}

export function StateGrid({
  drawing,
  messages,
  broken,
  chosen,
  onChoose,
  onChange,
}: GridProps): JSX.Element {
  const isBroken = (name: string, entry: number): boolean =>
    broken.some((one) => one.name === name && one.entry === entry);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const place = event.target instanceof HTMLElement ? event.target.dataset['cell'] : undefined;
    if (place === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    const [member = 0, entry = 0] = place.split(' ').map(Number);
    const step = STEPS[event.key];
    const changed = keyed(event.key, drawing, { member, entry });
    if (step === undefined && changed === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (step !== undefined)
      cellOf(event.currentTarget, { member: member + step[0], entry: entry + step[1] })?.focus();
    if (changed !== undefined) {
      if ((changed[member]?.log?.length ?? 0) <= entry)
        cellOf(event.currentTarget, { member, entry: entry - 1 })?.focus();
      onChange(changed);
    }
  };
  return (
    <div className="state-grid" onKeyDown={onKeyDown}>
      {drawing.map((member, at) => (
        <div
          key={member.name}
          className={member.isDead ? 'state-row state-dead' : 'state-row'}
          role="group"
          aria-label={member.name}
        >
          <strong className={isBroken(member.name, 0) ? 'state-name state-broken' : 'state-name'}>
            {member.name}
          </strong>
          <Role member={member} at={at} drawing={drawing} messages={messages} onChange={onChange} />
          <label className="check state-life">
            <input
              type="checkbox"
              aria-label={messages.isDead(member.name)}
              checked={member.isDead}
              onChange={() => onChange(withDeath(drawing, at, !member.isDead))}
            />
            {messages.dead}
          </label>
          <span className="state-entries">
            <Entries
              member={member}
              at={at}
              messages={messages}
              isBroken={(entry) => isBroken(member.name, entry)}
              chosen={chosen}
              onChoose={onChoose}
            />
            {member.log !== undefined && member.log.length < ENTRIES_MAX && (
              <Button
                variant="plain"
                className="state-cell state-add"
                aria-label={messages.addEntry(member.name)}
                onClick={() => {
                  onChange(withEntry(drawing, at));
                  onChoose({ member: at, entry: member.log?.length ?? 0 });
                }}
              >
                +
              </Button>
            )}
          </span>
          <Button
            actsOnce
            variant="icon"
            className="state-remove"
            aria-label={messages.removeMember(member.name)}
            disabled={drawing.length === 1}
            onClick={() => onChange(withoutMember(drawing, at))}
          >
            ×
          </Button>
        </div>
      ))}
      <Button
        variant="text"
        disabled={withMember(drawing) === drawing}
        onClick={() => onChange(withMember(drawing))}
      >
        + {messages.addMember}
      </Button>
    </div>
  );
}
