/** A running cluster's moving parts are on a canvas. They must look and act as they do in SVG. */
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import sharp from 'sharp';
import type { Frame } from '#protocol/frame.ts';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { etcdctlAt, pausedLink } from '../support/paused-link.ts';
import { expect, Playground, test } from '../support/playground.ts';

/** The value would be a ligature in the font of entries. */
const LINK = pausedLink(
  {
    ...newRunSpec(7, { ...defaultRunOptions(), nodes: 3 }),
    commands: [etcdctlAt(2_500_000, 'put', 'a', '==>b')],
  },
  2_508_000,
  {},
);

declare global {
  interface Window {
    painter: Worker;
    /** The last picture of each canvas, as JSON. */
    pictures: Map<number, string>;
  }
}

interface ComlinkMessage {
  readonly id?: string;
  readonly type?: string;
  readonly argumentList?: readonly { readonly value?: { readonly frame?: Frame } }[];
}

/**
 * Stops a running page halfway through the first frame with a message of a kind. The simulation
 * worker sends no frame until the page has answered the previous one.
 */
function holdAt(kind: string): void {
  let isHeld = false;
  const watch = ({ data }: MessageEvent<ComlinkMessage | null>): void => {
    const frame = data?.argumentList?.[0]?.value?.frame;
    if (!frame?.rate || !frame.messages.some((message) => message.kind === kind)) return;
    if (isHeld) throw new Error('a frame arrived during the hold');
    isHeld = true;
    let wall = performance.now();
    performance.now = () => wall;
    // The page compares the two clocks, and postpones updates if an animation frame seems late.
    const animate = requestAnimationFrame;
    window.requestAnimationFrame = (draw) => animate(() => draw(wall));
    setTimeout(() => {
      wall += (frame.until - frame.now) / frame.rate / 2000;
      document.documentElement.dataset['held'] = '';
    });
  };
  const port = MessagePort.prototype;
  const [listen, post] = [Reflect.get(port, 'addEventListener'), Reflect.get(port, 'postMessage')];
  // The page answers in its own listener, so this one must come first.
  port.addEventListener = function (this: MessagePort, ...args: unknown[]) {
    Reflect.apply(listen, this, ['message', watch]);
    Reflect.apply(listen, this, args);
  };
  port.postMessage = function (this: MessagePort, ...args: [ComlinkMessage | null]) {
    if (!isHeld || args[0]?.type !== 'RAW') Reflect.apply(post, this, args);
  };
  window.pictures = new Map();
  window.Worker = class extends Worker {
    constructor(address: string | URL, options?: WorkerOptions) {
      super(address, options);
      if (!String(address).includes('painter')) return;
      window.painter = this;
      const send = this.postMessage.bind(this);
      this.postMessage = (
        requests: readonly { id: number; picture?: string }[],
        ...rest: unknown[]
      ) => {
        for (const { id, picture } of requests) if (picture) window.pictures.set(id, picture);
        Reflect.apply(send, this, [requests, ...rest]);
      };
    }
  };
}

/** Stops the worker's clock until each frame is answered, so a stalled page misses no message. */
function keepInStep(): void {
  const now = performance.now.bind(performance);
  let skipped = 0;
  let stoppedAt: number | undefined;
  performance.now = () => stoppedAt ?? now() - skipped;
  let lastId: string | undefined;
  const resume = ({ data }: MessageEvent<ComlinkMessage | null>): void => {
    if (data?.id === lastId) [skipped, stoppedAt] = [now() - performance.now(), undefined];
  };
  const post = Reflect.get(MessagePort.prototype, 'postMessage');
  MessagePort.prototype.postMessage = function (
    this: MessagePort,
    ...args: [ComlinkMessage | null]
  ) {
    Reflect.apply(post, this, args);
    const [sent] = args;
    if (sent?.argumentList?.[0]?.value?.frame === undefined) return;
    stoppedAt = performance.now();
    lastId = sent.id;
    this.addEventListener('message', resume);
  };
}

/** Resolves once the painter has painted everything that it has been sent. */
const untilPainted = (): Promise<void> =>
  new Promise((resolve) => {
    window.painter.addEventListener('message', () => resolve(), { once: true });
    window.painter.postMessage([{ type: 'confirm', id: 1 }]);
  });

async function openHeld(
  browser: Browser,
  kind: string,
  options: BrowserContextOptions = {},
  link = LINK,
) {
  const context = await browser.newContext({ reducedMotion: 'no-preference', ...options });
  const page = await context.newPage();
  page.on('pageerror', (error) => expect.soft(error).toBeUndefined());
  await page.addInitScript(holdAt, kind);
  await page.goto(`./#${link}`);
  await expect(page.locator('.timeline-slider[aria-valuetext^="2.50"]')).toBeVisible({
    timeout: 60_000,
  });
  const simulators = () => page.workers().filter((worker) => worker.url().includes('simulation'));
  await expect.poll(simulators).toHaveLength(1);
  await simulators()[0]?.evaluate(keepInStep);
  await page.getByLabel(/^(?:Speed|速度)$/).selectOption('0.001');
  await page.keyboard.press('Escape');
  await page.locator('.transport-buttons button').nth(1).click();
  await expect(page.locator('[data-held] [data-painted]')).toBeVisible({ timeout: 60_000 });
  await expect(page.locator('.playhead, .timer, .msg')).toHaveCount(0);
  await new Playground(page).drawn();
  await page.evaluate(untilPainted);
  return page;
}

/** Returns the pixels of the cluster view and the timeline. Blurring hides the antialiasing. */
async function pixelsOf(page: Page, style = ''): Promise<Buffer[]> {
  await new Playground(page).drawn();
  const areas = await page.locator('.cluster-view-area, .timeline-place').all();
  const shots = [];
  for (const area of areas) shots.push(await area.screenshot({ style }));
  return Promise.all(shots.map((shot) => sharp(shot).blur(1).raw().toBuffer()));
}

const differences = (a: Buffer[], b: Buffer[]): number[] =>
  a.map(
    (one, area) => one.filter((value, at) => Math.abs(value - (b[area]?.[at] ?? 0)) > 24).length,
  );

for (const [name, kind, options] of [
  ['entries on a laptop', 'append', {}],
  [
    'answers in Chinese on a dark phone',
    'append-ack',
    {
      colorScheme: 'dark',
      locale: 'zh-CN',
      viewport: { width: 390, height: 844 },
      deviceScaleFactor: 2,
    },
  ],
] as const)
  test(`paints ${name} as the drawing does once the painter fails`, async ({ browser }) => {
    const page = await openHeld(browser, kind, { ...options, bypassCSP: true });
    const painted = await pixelsOf(page);
    const inked = differences(painted, await pixelsOf(page, '.motion-canvas { opacity: 0 }'));
    await page.evaluate(() => window.painter.dispatchEvent(new Event('error')));
    await expect(page.locator('.motion-canvas > canvas')).toHaveCount(0);
    await expect(page.locator('.msg').first()).toBeVisible();
    const wrong = differences(painted, await pixelsOf(page));
    expect(inked).toHaveLength(2);
    for (const [area, count] of inked.entries()) expect(wrong[area]).toBeLessThan(count / 100);
    await page.context().close();
  });

/** Repaints each canvas with all of its shapes stretched over the whole drawing. */
function floodCanvases(): void {
  for (const [id, text] of window.pictures) {
    const picture: { shapes: unknown[][] } = JSON.parse(text);
    picture.shapes = picture.shapes.map(([paint]) => [paint, '', ['rect', 0, 0, 2000, 2000, 0]]);
    window.painter.postMessage([{ type: 'paint', id, picture: JSON.stringify(picture) }]);
  }
}

test('nothing is painted over a tally', async ({ browser }) => {
  const page = await openHeld(browser, 'append');
  const shotOf = (selector: string): Promise<Buffer> => page.locator(selector).first().screenshot();
  const [disc, cell] = [await shotOf('.disc'), await shotOf('.tally-cell')];
  await page.evaluate(floodCanvases);
  await expect.poll(async () => disc.equals(await shotOf('.disc'))).toBe(false);
  expect(cell.equals(await shotOf('.tally-cell'))).toBe(true);
  await page.context().close();
});

test('a moving message can be clicked', async ({ browser }) => {
  const page = await openHeld(browser, 'append');
  const centerOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((disc) => {
        const { x, y, width } = disc.getBoundingClientRect();
        return { x: x + width / 2, y: y + width / 2 };
      });
  const [from, to] = [await centerOf('.role-leader .disc'), await centerOf('.role-follower .disc')];
  const message = page.locator('[data-hit="message"]');
  let step = 0;
  await expect(async () => {
    const share = (step++ % 12) / 12;
    await page.mouse.move(from.x + share * (to.x - from.x), from.y + share * (to.y - from.y));
    await new Playground(page).drawn();
    expect(await message.count()).toBeGreaterThan(0);
  }).toPass({ intervals: [0] });
  await message.first().click();
  await expect(page.getByRole('region', { name: 'Selected message' })).toContainText('MsgApp');
  await page.context().close();
});

test('a bundle of messages has its tooltip while the cluster runs', async ({ browser }) => {
  const commands = Array.from({ length: 60 }, (_, at) => etcdctlAt(2_500_000 + at, 'get', 'a'));
  const link = pausedLink({ ...newRunSpec(7, defaultRunOptions()), commands }, 2_500_100, {});
  const page = await openHeld(browser, 'call', {}, link);
  const { x, y } = await page.locator('svg[data-painted]').evaluate((svg: SVGSVGElement) => {
    const count = /translate\(([\d.]+) ([\d.]+)\)",\["text",\d+,\d+,"×/.exec(
      [...window.pictures.values()].join(),
    );
    if (count === null) throw new Error('no bundle is painted');
    const box = svg.getBoundingClientRect();
    const scale = box.width / svg.viewBox.baseVal.width;
    return { x: box.x + scale * Number(count[1]), y: box.y + scale * Number(count[2]) };
  });
  await page.mouse.move(x, y);
  await expect(page.locator('.msg-bundle:hover > title')).toContainText('messages');
  await page.context().close();
});
