import { expect, it } from 'vitest';
import { flattenSvg } from '#web/shared/canvas/flatten-svg.ts';
import type { StyleNode } from '#web/shared/canvas/svg-styles.ts';
import { sampleMessage } from '#web/shared/testing/samples.ts';
import { english } from '#i18n/en/page.ts';
import type { MessageView } from '#protocol/frame.ts';
import { boxAt } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { messageForm } from '#web/features/cluster/drawing/flight/message-place.ts';
import {
  BundleDrawing,
  MessageDrawing,
  MessageLabel,
} from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { renderToStaticMarkup } from 'react-dom/server';

const styles: StyleNode = { child: () => styles, paint: () => 0 };
const place = { x: 50, y: 20 };
const label = { text: 'lost', box: boxAt(90, 0, 40, 16), isDistant: true };

it.each(Object.keys(english.kinds) as MessageView['kind'][])(
  'a canvas gets every shape of %s',
  (kind) => {
    const form = messageForm(kind);
    const shape = {
      message: sampleMessage({ kind }),
      form,
      place,
      path: [{ x: 0, y: 0 }, place] as const,
      label,
    };
    const chip = { term: 2, label: 'a=1', width: 60, height: 24 };
    const drawing = (
      <svg>
        <MessageDrawing shape={{ ...shape, lost: false }} label="" />
        <MessageDrawing shape={{ ...shape, lost: true, chip }} label="" />
        <MessageLabel shape={{ ...shape, lost: true }} />
        <BundleDrawing
          bundle={{ key: '', from: 'a', to: 'b', form, place, count: 3, entries: 0 }}
          label=""
        />
      </svg>
    );
    const shapes = flattenSvg(drawing, styles);
    const markup = renderToStaticMarkup(drawing);
    expect(shapes.map(([, , [tag]]) => tag)).toEqual(markup.match(/(?<=<)(?!svg|g\b|title)\w+/g));
    // The painter would ignore or refuse anything else.
    expect(markup).not.toMatch(
      / (?:c[xy]|d[xy]|fill|stroke|opacity|font-size)=|(?:scale|matrix)\(/,
    );
  },
);
