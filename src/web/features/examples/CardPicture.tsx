/** The picture on an example's card: its subject at the key moment, and the outcome. */

import { memo, type JSX } from 'react';
import { englishExamples } from '#i18n/en/examples.ts';
import { englishObjects } from '#i18n/en/objects.ts';
import { englishPicture } from '#i18n/en/picture.ts';
import { markName } from '#i18n/member-status.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { ExampleSummary, FaultRow, RequestRow } from '#protocol/examples.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { storedValues } from '#web/features/course/picture/drawing/member-text.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import { FittedLog } from '#web/features/log/fitted/FittedLog.tsx';
import { ObjectsDrawing } from '#web/features/objects/drawing/ObjectsDrawing.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Must match the aspect ratio in examples.css. */
const SIZE = { width: 360, height: 200 } as const;

function HistoryRow({ row }: { readonly row: RequestRow | FaultRow }): JSX.Element {
  const { page, picture } = usePictureWords();
  if (row.type === 'mark')
    return (
      <p data-error={row.kind === 'crash'}>
        <b>{markName(row, page)}</b>
      </p>
    );
  // The catalog is in English. All other results are etcd's own words.
  const word = (['done', 'notFound'] as const).find(
    (key) => englishPicture.client[key] === row.result,
  );
  return (
    <p data-error={row.state === 'failed'}>
      <code>{row.request}</code> <samp>{word ? picture.client[word] : row.result}</samp>
    </p>
  );
}

function Subject({ picture }: Pick<ExampleSummary, 'picture'>): JSX.Element {
  const words = usePictureWords();
  const objectWords = useMessages(englishObjects);
  switch (picture.type) {
    case 'log':
      return <FittedLog {...picture} messages={words.page} {...SIZE} />;
    case 'history':
      return (
        <div className="example-history">
          {picture.rows.map((row, i) => (
            <HistoryRow key={i} row={row} />
          ))}
        </div>
      );
    case 'objects':
      return <ObjectsDrawing {...picture} width={SIZE.width} words={objectWords} />;
    case 'cluster': {
      const members = picture.members.map((each) => ({ ...DEFAULT_MEMBER_VIEW, ...each }));
      const values =
        picture.valueKey === undefined
          ? undefined
          : storedValues(picture.valueKey, picture.values, words.picture);
      const scene = clusterViewScene(
        { ...picture, members, values, clients: [] },
        {
          ...SIZE,
          messages: words.page,
          size: 'thumbnail',
          details: values ? ['roles', 'quorum'] : ['roles', 'quorum', 'terms'],
        },
      );
      return <ClusterDrawing scene={scene} />;
    }
  }
}

export const CardPicture = memo(function CardPicture({
  picture,
  output,
  violated,
}: ExampleSummary): JSX.Element {
  const messages = useMessages(englishExamples);
  return (
    <div className="example-picture">
      <div className="example-subject" aria-hidden>
        <Subject picture={picture} />
      </div>
      {output.map(({ source, text, isError }, i) => (
        <p key={i} className="example-outcome" data-error={isError} aria-hidden>
          <code>{source}</code> → <samp>{text}</samp>
        </p>
      ))}
      {violated !== undefined && (
        <p className="example-outcome" data-error>
          {messages.violated(violated)}
        </p>
      )}
    </div>
  );
});
