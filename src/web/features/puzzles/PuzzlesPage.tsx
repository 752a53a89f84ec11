/** The Break Raft pages: the list, a built-in puzzle, or a puzzle from a file. */

import { useEffect, useState, type JSX } from 'react';
import { assertDefined } from '#base/assert.ts';
import { decodeStrictly } from '#base/files/encoding.ts';
import { englishPuzzles } from '#i18n/en/puzzles.ts';
import type { PuzzleRunner } from '#protocol/puzzle.ts';
import { HasMarkup } from '#web/features/course/Sentence.tsx';
import { openBuiltIn, openPuzzle, type OpenPuzzle } from '#web/features/puzzles/open-puzzle.ts';
import { PuzzleList } from '#web/features/puzzles/PuzzleList.tsx';
import { PuzzlePlayer } from '#web/features/puzzles/PuzzlePlayer.tsx';
import { PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { useFragment } from '#web/shared/hooks/use-fragment.ts';
import { useLinkError } from '#web/shared/hooks/use-link-error.ts';
import type { Route } from '#web/store/navigation/route.ts';
import '#web/features/puzzles/puzzles.css';

const FILE_BYTES_MAX = 1_000_000;

const useLoadRunner = (): (() => Promise<PuzzleRunner>) =>
  assertDefined(usePage().loadPuzzleRunner, 'a page that can run puzzles');

function BuiltIn({
  id,
  fragment,
}: {
  readonly id: string;
  readonly fragment: string;
}): JSX.Element {
  const { loadingPage } = useMessages().navigation;
  const { store } = usePage().playground;
  const loadRunner = useLoadRunner();
  const [open, setOpen] = useState<OpenPuzzle>();
  const [failure, setFailure] = useState<Error>();
  useEffect(() => {
    const saved = store.getState().course.puzzles?.[id]?.moves ?? [];
    loadRunner()
      .then((runner) => openBuiltIn(runner, id, saved, fragment))
      .then(setOpen, setFailure);
  }, [id, fragment, store, loadRunner]);
  if (failure !== undefined) throw failure;
  return open ? (
    <PuzzlePlayer open={open} />
  ) : (
    <p className="quiet" role="status">
      {loadingPage}
    </p>
  );
}

function ListOrFile({ unknownId }: { readonly unknownId: string | undefined }): JSX.Element {
  const { errors } = useMessages(englishPuzzles);
  const loadRunner = useLoadRunner();
  const linkError = useLinkError(unknownId && errors.unknown(unknownId));
  const route = useAppState((state) => state.route);
  const [opened, setOpened] = useState<{
    readonly route: Route;
    readonly result: OpenPuzzle | string;
  }>();
  const [failure, setFailure] = useState<Error>();
  if (failure !== undefined) throw failure;
  const openFile = async (file: File): Promise<OpenPuzzle | string> => {
    const buffer =
      file.size > FILE_BYTES_MAX ? undefined : await file.arrayBuffer().catch(() => undefined);
    const source = buffer && decodeStrictly(new Uint8Array(buffer));
    if (source === undefined) return errors.unreadable(file.name);
    const runner = await loadRunner();
    const read = await runner.read(source);
    return read.type === 'ok'
      ? openPuzzle(runner, source, read.puzzle)
      : errors.file(file.name, read.line, read.message);
  };
  // Following a link closes the file, even if it leads to the same address.
  const shown = opened?.route === route ? opened.result : undefined;
  if (typeof shown === 'object') return <PuzzlePlayer open={shown} />;
  return (
    <PuzzleList
      notice={linkError}
      fileError={shown}
      onFile={(file) =>
        void openFile(file).then((result) => setOpened({ route, result }), setFailure)
      }
    />
  );
}

export function PuzzlesPage(): JSX.Element {
  const id = useAppState(({ route }) => route.path?.split('/')[1]);
  const fragment = useFragment();
  return (
    <HasMarkup value>
      {id !== undefined && PUZZLES.some((each) => each.id === id) ? (
        <BuiltIn key={id + fragment} id={id} fragment={fragment} />
      ) : (
        <ListOrFile unknownId={id} />
      )}
    </HasMarkup>
  );
}
