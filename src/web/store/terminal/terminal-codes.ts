/**
 * What a program prints besides text: this terminal clears itself and goes back to the beginning of a line. Other codes
 * change nothing, and are not shown.
 */

/* eslint-disable no-control-regex */
const CLEAR = /\u001b\[[23]J|\u001bc/g;
const CODE =
  /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|[ -/]*[0-Z\\^-~])/g;
/** A code whose end is still to come, or a return that may belong to a line end. */
const BEGUN = /(?:\r|\u001b(?:\[[0-?]*[ -/]*|\][^\u0007\u001b]*\u001b?|[ -/]*))$/;
const UNSEEN = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g;
/* eslint-enable no-control-regex */

/** Characters of a code that does not end: over that it is none. */
const CODE_MAX = 200;

export interface Printed {
  /** All that stood before is gone. */
  readonly clears: boolean;
  readonly text: string;
  /** To be put before what comes next. */
  readonly held: string;
}

/** Reads what a program printed. */
export function readPrinted(text: string): Printed {
  const begun = BEGUN.exec(text)?.[0] ?? '';
  const held = begun.length > CODE_MAX ? '' : begun;
  const whole = text.slice(0, text.length - begun.length);
  const pieces = whole.split(CLEAR);
  return {
    clears: pieces.length > 1,
    text: (pieces.at(-1) ?? '').replace(CODE, '').replace(UNSEEN, ''),
    held,
  };
}

/** A line as it is seen after its returns: what follows one is written over what stood there. */
export const overwritten = (line: string): string =>
  line.includes('\r')
    ? line.split('\r').reduce((seen, part) => part + seen.slice(part.length))
    : line;
