import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { sizeScale } from '#web/features/course/panels/size-scale.ts';
import { SizeCells } from '#web/features/course/panels/SizeCells.tsx';

it.each([[['NOSPACE']], [[]]])('puts the alarms %j in a cell beside the bar', (alarms) => {
  const markup = renderToStaticMarkup(
    <SizeCells
      status={{ dbSize: 20_000, dbSizeInUse: 10_000, busyUntil: undefined }}
      alarms={alarms}
      scale={sizeScale(500_000, 500_000)}
      messages={englishLessonPanels.sizes}
    />,
  );
  const cells = markup.match(/<td.*?<\/td>/g)?.map((cell) => cell.replaceAll(/<[^>]+>/g, ''));
  expect(cells).toEqual(['', alarms.join(''), englishLessonPanels.sizes.numbers('20 kB', '10 kB')]);
});
