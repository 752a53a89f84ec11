/** The `disks` panel of a guided lesson: Raft's persistent state in memory and on disk. */

import type { JSX, ReactNode } from 'react';
import { isDown } from '#base/process-status.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import type { PersistentState } from '#protocol/data/persistent-state.ts';
import type { MemberView } from '#protocol/frame.ts';
import type { LessonHighlight, PictureView } from '#protocol/lesson-picture.ts';
import { isRowOf, useMembers } from '#web/features/course/panels/members.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { usePanelData } from '#web/features/course/panels/use-panel-data.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { useAppState, useMessages, useQueries } from '#web/shared/hooks/playground-context.ts';

const FIELDS = ['term', 'vote', 'lastIndex'] as const;
const PLACES = ['memory', 'disk'] as const;

interface MemberRowProps {
  readonly member: MemberView;
  readonly highlights: readonly LessonHighlight[];
  readonly children: ReactNode;
}

/** Returns a function that gives the word for a member that is not running. */
function useDownWord(): (member: MemberView) => string {
  const { down } = useMessages(englishLessonPanels);
  const { stage } = useMessages();
  return ({ ended }) => (ended === 'removed' ? stage.removed : down);
}

/** A table row that starts with a member's name. */
function MemberRow({ member, highlights, children }: MemberRowProps): JSX.Element {
  const downWord = useDownWord();
  // During a takeover a phone hides the cluster, so the row stands in for the member.
  const isTakeover = useAppState((state) => state.takeover !== undefined);
  const isShown = (highlight: LessonHighlight): boolean =>
    isRowOf(highlight, member) ||
    (isTakeover && highlight.kind === 'member' && highlight.name === member.name);
  return (
    <tr data-down={isDown(member) || undefined} {...highlightProps(highlights, isShown)}>
      <th scope="row">
        {member.name}
        {isDown(member) && <span className="visually-hidden"> {downWord(member)}</span>}
      </th>
      {children}
    </tr>
  );
}

interface StateCellProps {
  readonly state: PersistentState | undefined;
  /** The state on disk. Fields that differ from it are marked. */
  readonly saved: PersistentState | undefined;
  readonly emptyText: string;
}

function StateCell({ state, saved, emptyText }: StateCellProps): JSX.Element {
  const messages = useMessages(englishLessonPanels).disks;
  if (state === undefined) return <td data-empty>{emptyText}</td>;
  return (
    <td>
      {FIELDS.map((field) => (
        <span key={field} data-unsaved={state[field] !== saved?.[field] || undefined}>
          <span className="visually-hidden">{messages[field]} </span>
          {state[field] ?? messages.noVote}
        </span>
      ))}
    </td>
  );
}

export function DisksPanel({ guided }: { readonly guided: PictureView }): JSX.Element {
  const { disks: messages, member: memberHeading } = useMessages(englishLessonPanels);
  const { persistentStates } = useQueries();
  const members = useMembers();
  const downWord = useDownWord();
  const states = usePanelData('disks', persistentStates);
  return (
    <PanelCard guided={guided} title={messages.title} note={messages.note}>
      <div className="panel-grid panel-disks">
        <table>
          <thead>
            <tr>
              <th scope="col">
                <span className="visually-hidden">{memberHeading}</span>
              </th>
              {PLACES.map((place) => (
                <th key={place} scope="col">
                  <strong>{messages[place]}</strong>
                  {FIELDS.map((field) => (
                    <span key={field} aria-hidden>
                      {messages[field]}
                    </span>
                  ))}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {members.map((member) => {
              const state = states?.find(({ name }) => name === member.name);
              return (
                <MemberRow key={member.name} member={member} highlights={guided.highlights}>
                  {state !== undefined && (
                    <>
                      <StateCell
                        state={state.memory}
                        saved={state.disk}
                        emptyText={messages.emptyMemory(downWord(member))}
                      />
                      <StateCell
                        state={state.disk}
                        saved={state.disk}
                        emptyText={messages.emptyDisk}
                      />
                    </>
                  )}
                </MemberRow>
              );
            })}
          </tbody>
        </table>
      </div>
    </PanelCard>
  );
}
