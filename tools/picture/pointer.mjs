/** A drawn mouse pointer, because screenshots do not include the real one. */

const ARROW =
  '<svg xmlns="http://www.w3.org/2000/svg" width="22" height="28">' +
  '<path d="M2 2v20l5-4.5 3.5 8 3.5-1.5-3.5-8H18z" fill="#1b1f24" stroke="#fff" ' +
  'stroke-width="1.5" stroke-linejoin="round"/></svg>';
const MOVE_MILLIS = 500;
const PRESS_MILLIS = 300;

/** Adds the pointer to the page at `start`. */
export async function addPointer(page, start) {
  const pointer = await page.evaluateHandle(
    ({ arrow, x, y }) => {
      const image = new Image();
      image.src = `data:image/svg+xml,${encodeURIComponent(arrow)}`;
      image.style.cssText = `position: fixed; left: -2px; top: -2px; z-index: 9999;
        pointer-events: none; transform-origin: 2px 2px; translate: ${x}px ${y}px`;
      return document.body.appendChild(image);
    },
    { arrow: ARROW, ...start },
  );
  const animate = (keyframes, duration) =>
    pointer.evaluate(
      async (image, options) => {
        await image.animate(options.keyframes, options.timing).finished;
      },
      { keyframes, timing: { duration, easing: 'ease-in-out', fill: 'forwards' } },
    );
  return {
    /** Moves to an element and clicks it. */
    async click(locator) {
      const { x, y, width, height } = await locator.boundingBox();
      await animate({ translate: `${x + width * 0.6}px ${y + height * 0.6}px` }, MOVE_MILLIS);
      await animate({ scale: [1, 0.7, 1] }, PRESS_MILLIS);
      await locator.click();
    },
  };
}
