/** Lists the run's branches with their time ranges, and lets the user switch between them. */

import { useRef, useState, type JSX } from 'react';
import { englishCompare } from '#i18n/en/compare.ts';
import type { BranchView } from '#protocol/controller.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { BookmarkList } from '#web/features/timeline/BookmarkList.tsx';
import { DeleteQuestion, focusNeighbor } from '#web/shared/components/DeleteQuestion.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { useBranchHead } from '#web/features/timeline/use-branch-head.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns the branches in depth-first order, each with its depth. */
function inTreeOrder(
  branches: readonly BranchView[],
  parent?: number,
  depth = 0,
): readonly { readonly branch: BranchView; readonly depth: number }[] {
  return branches
    .filter((branch) => branch.parent === parent)
    .sort((a, b) => a.forkedAt - b.forkedAt || a.id - b.id)
    .flatMap((branch) => [{ branch, depth }, ...inTreeOrder(branches, branch.id, depth + 1)]);
}

export function BranchRow({
  branch,
  depth,
}: {
  readonly branch: BranchView;
  readonly depth: number;
}): JSX.Element {
  const messages = useMessages();
  const comparing = useMessages(englishCompare);
  const { goToBranch, renameBranch, deleteBranch, showComparison } = useActions();
  const head = useBranchHead(branch);
  const title = messages.branches.name(branch.id, branch.name);
  const row = useRef<HTMLLIElement>(null);
  const deleteButton = useRef<HTMLButtonElement>(null);
  const [isAsking, setAsking] = useState(false);
  const answer = (agreed: boolean): void => {
    setAsking(false);
    if (!agreed) return deleteButton.current?.focus();
    focusNeighbor(row.current);
    deleteBranch(branch.id);
  };
  return (
    <li
      ref={row}
      tabIndex={-1}
      className="branch"
      style={{ marginInlineStart: `${Math.min(depth, 6) * 18}px` }}
      aria-current={branch.current}
    >
      <div>
        <strong>{title}</strong>{' '}
        <span className="quiet">{messages.branches.span(branch.forkedAt, head)}</span>
      </div>
      {branch.firstAction !== undefined && (
        <code className="branch-first-action">{branch.firstAction}</code>
      )}
      <Row align="end" wrap className="branch-actions">
        <NameField
          label={messages.branches.rename}
          name={branch.name}
          onName={(name) => renameBranch(branch.id, name)}
        />
        {branch.current ? (
          <span className="here">{messages.branches.here}</span>
        ) : (
          <>
            <Button
              aria-label={`${messages.branches.go}: ${title}`}
              onClick={() => goToBranch(branch.id)}
            >
              {messages.branches.go}
            </Button>
            <Button
              aria-label={`${comparing.compare}: ${title}`}
              onClick={() => showComparison(branch.id)}
            >
              {comparing.compare}
            </Button>
            <Button
              actsOnce
              ref={deleteButton}
              variant="text"
              aria-label={`${messages.branches.delete}: ${title}`}
              aria-expanded={isAsking}
              onClick={() => setAsking(true)}
            >
              {messages.branches.delete}
            </Button>
          </>
        )}
      </Row>
      {isAsking && !branch.current && (
        <DeleteQuestion
          question={messages.branches.confirm(title)}
          cancelText={messages.branches.cancel}
          confirmText={messages.branches.deleteBranch}
          onAnswer={answer}
        />
      )}
    </li>
  );
}

export function BranchesDialog(): JSX.Element {
  const messages = useMessages();
  const branches = useAppState((state) => state.branches);
  return (
    <Dialog title={messages.branches.title}>
      <p>{messages.branches.explained}</p>
      <Stack as="ul" gap={12}>
        {inTreeOrder(branches).map(({ branch, depth }) => (
          <BranchRow key={branch.id} branch={branch} depth={depth} />
        ))}
      </Stack>
      <BookmarkList />
    </Dialog>
  );
}
