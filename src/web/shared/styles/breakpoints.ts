/**
 * The window sizes at which layouts change, in px. Media queries cannot use CSS variables, so the
 * stylesheets repeat the numbers, and tools/lint/styles.test.ts rejects any others.
 */
export const BREAKPOINTS = {
  width: {
    upright: 576,
    phone: 600,
    narrow: 760,
    tablet: 940,
    sideways: 990,
    laptop: 1240,
    desktop: 1400,
  },
  height: {
    sideways: 380,
    embed: 440,
    landscape: 520,
    projector: 600,
    short: 660,
    phone: 740,
    laptop: 790,
    desktop: 1000,
  },
} as const;

const { width, height } = BREAKPOINTS;
const TOO_SMALL = [`(width <= ${width.narrow}px)`, `(height <= ${height.landscape}px)`];

/**
 * Matches screens too narrow or short for columns, such as a phone in landscape. They show one
 * panel at a time.
 */
export const NARROW = TOO_SMALL.join(', ');

/** Matches screens whose controls must be large enough to tap. */
export const TOUCH = `${NARROW}, (pointer: coarse)`;

/**
 * Matches narrow touchscreens, where focusing a field opens a keyboard. The condition is repeated
 * for each query because `and` binds tighter than the comma.
 */
export const PHONE = TOO_SMALL.map((query) => `${query} and (pointer: coarse)`).join(', ');

/**
 * Matches windows in which the cluster's card is under 560 px wide, and so has nothing but its menu
 * beside the headline.
 */
export const UPRIGHT_PHONE = `(width < ${width.upright}px)`;

/** Matches short windows with two columns: a phone in landscape or a laptop at 200% zoom. */
export const LANDSCAPE = `(width > ${width.phone}px) and (height <= ${height.landscape}px)`;

/** Matches windows whose side column is too short for the Data tab and a second panel. */
export const SHORT_COLUMN = `(height <= ${height.phone}px)`;

/** Matches a phone on its side, where the cluster's card has no room for its caption. */
export const SIDEWAYS_PHONE = `(width > ${width.phone}px) and (width < ${width.sideways}px) and (height <= ${height.embed}px) and (pointer: coarse)`;

/** Matches a 4:3 projector and a tablet in either orientation. */
export const NOT_WIDESCREEN = '(aspect-ratio < 3 / 2)';

/** Matches frames in which an embed's controls and details give way to the members. */
export const SMALL_FRAME = `(height <= ${height.embed}px), (width <= ${width.phone}px) and (height <= ${height.landscape}px)`;

/** Returns the zoom at which a presentation, which needs 800 × 600 px, fills a window. */
export const presentationZoom = (view: { innerWidth: number; innerHeight: number }): number =>
  Math.max(1, Math.min(view.innerWidth / 800, view.innerHeight / 600));
