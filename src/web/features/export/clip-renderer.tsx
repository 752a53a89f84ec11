/**
 * Draws the frames of a clip with the page's own components. They render in a hidden frame from a
 * separate store, so that the window's size, the page's theme and the live run play no part.
 */

import { Suspense } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { createStore } from 'zustand/vanilla';
import { assertDefined } from '#base/assert.ts';
import type { ClipFrame, ClipQuery, ClipSource } from '#protocol/clip.ts';
import { fetchAsset, loadFonts, type EmbeddedFont } from '#web/features/export/fonts.ts';
import { Slide, SLIDE, type SlideOptions } from '#web/features/export/Slide.tsx';
import { standaloneSvg } from '#web/features/export/standalone-svg.ts';
import { largestFile } from '#web/features/objects/drawing/quota-card.tsx';
import { PlaygroundContext, type PageContext } from '#web/shared/hooks/playground-context.ts';
import { simulatedSource } from '#web/store/actions/data-actions.ts';
import type { Playground } from '#web/store/playground.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { runIllustrationOf } from '#web/store/navigation/illustration.ts';

export interface PictureOptions extends SlideOptions {
  readonly theme: PlaygroundState['theme'];
}

export interface ClipRenderer {
  readonly frameCount: number;
  /** Returns a frame as SVG source. Calls run one after another. */
  readonly draw: (index: number, options: PictureOptions) => Promise<string>;
}

let lastId = 0;

/** Returns an empty document with the page's styles. It makes no requests, so it works offline. */
async function openDocument(
  fonts: readonly EmbeddedFont[],
  closed: AbortSignal,
): Promise<Document> {
  const sheets = await Promise.all(
    [...document.styleSheets].map(async ({ href, ownerNode }) =>
      href === null ? (ownerNode?.textContent ?? '') : (await fetchAsset(href)).text(),
    ),
  );
  closed.throwIfAborted();
  const frame = document.createElement('iframe');
  frame.className = 'picture-workshop';
  frame.width = String(SLIDE.width);
  frame.height = String(SLIDE.height);
  frame.inert = true;
  frame.ariaHidden = 'true';
  // Unlike a blank frame, one with `srcdoc` is never in quirks mode.
  frame.srcdoc = '<!doctype html>';
  closed.addEventListener('abort', () => frame.remove());
  await new Promise((resolve) => {
    frame.addEventListener('load', resolve);
    closed.addEventListener('abort', resolve);
    document.body.append(frame);
  });
  closed.throwIfAborted();
  const view = assertDefined(frame.contentDocument?.defaultView ?? undefined, 'a frame');
  const sheet = new view.CSSStyleSheet();
  sheet.replaceSync(sheets.join('\n'));
  view.document.adoptedStyleSheets = [sheet];
  view.document.documentElement.lang = document.documentElement.lang;
  for (const { family, weight, bytes } of fonts)
    view.document.fonts.add(await new FontFace(family, bytes, { weight }).load());
  return view.document;
}

/** Returns a context that is fixed at one frame. Its queries are added to `pending`. */
function contextAt(
  live: Playground,
  id: number,
  shown: ClipFrame,
  pending: Promise<unknown>[],
): PageContext {
  // Hooks compare queries by identity.
  const known: Partial<Record<ClipQuery, unknown>> = {};
  const queries = new Proxy(live.queries, {
    get: (_, name: ClipQuery) =>
      (known[name] ??= (argument: unknown): Promise<unknown> => {
        const result = live.queries.queryClip(id, name, argument);
        pending.push(result);
        return result;
      }),
  });
  const { language, hasSquares } = live.store.getState();
  const store = createStore<PlaygroundState>(() => ({
    ...live.store.getInitialState(),
    ...shown,
    // A slide has the run's picture only if the page does.
    stored:
      runIllustrationOf(live.store.getState()) === undefined
        ? { ...shown.stored, illustration: undefined }
        : shown.stored,
    language,
    hasSquares,
  }));
  return {
    playground: { ...live, store, queries, source: simulatedSource(queries) },
    isExport: true,
    ticker: {
      now: () => shown.frame.now,
      subscribe: () => () => undefined,
      still: () => false,
      beforePaint: () => () => undefined,
      isBusy: () => false,
      stagger: (update) => update(),
    },
  };
}

/** Returns the size of the largest database in the first frame, so that its bar can shrink. */
async function bytesAtStart(live: Playground, id: number): Promise<number> {
  const { queries } = contextAt(live, id, await live.queries.clipFrame(id, 0), []).playground;
  const [quota] = await queries.objects([{ type: 'quota', argument: '' }]);
  return quota?.type === 'quota' ? largestFile(quota.databases) : 0;
}

const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Opens a clip until `closed` is aborted. Returns undefined if it is too long. */
export async function openRenderer(
  live: Playground,
  source: ClipSource,
  closed: AbortSignal,
): Promise<ClipRenderer | undefined> {
  closed.throwIfAborted();
  const id = ++lastId;
  closed.addEventListener('abort', () => void live.queries.closeClip(id));
  const [frameCount, fonts] = await Promise.all([live.queries.openClip(id, source), loadFonts()]);
  if (frameCount === undefined) return undefined;
  const earlierBytes = source.type === 'step' ? await bytesAtStart(live, id) : 0;
  const page = await openDocument(fonts, closed);
  const place = page.body.appendChild(page.createElement('div'));

  const draw: ClipRenderer['draw'] = async (index, { theme, ...options }) => {
    closed.throwIfAborted();
    const pending: Promise<unknown>[] = [];
    const shown = await live.queries.clipFrame(id, index);
    const context = contextAt(live, id, shown, pending);
    page.documentElement.dataset['theme'] = theme;
    const errors: unknown[] = [];
    // Components that have just mounted run their queries at once, without throttling.
    const root = createRoot(place, { onUncaughtError: (error) => void errors.push(error) });
    try {
      for (;;) {
        flushSync(() =>
          root.render(
            <PlaygroundContext value={context}>
              <Suspense fallback={<progress />}>
                <Slide {...shown} {...options} earlierBytes={earlierBytes} />
              </Suspense>
            </PlaygroundContext>,
          ),
        );
        const isTranslated = place.querySelector(':scope > progress') === null;
        await nextTask();
        closed.throwIfAborted();
        if (errors.length > 0) throw errors[0];
        if (isTranslated && pending.length === 0) {
          place.querySelector('.slide')?.toggleAttribute('data-measured', true);
          return standaloneSvg(place, fonts);
        }
        await Promise.all(pending.splice(0));
        await nextTask();
      }
    } finally {
      root.unmount();
    }
  };
  let last = Promise.resolve('');
  return {
    frameCount,
    draw: (index, options) => (last = last.catch(() => '').then(() => draw(index, options))),
  };
}
