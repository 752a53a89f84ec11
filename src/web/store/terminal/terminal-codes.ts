/**
 * Handles terminal control codes. Only clear screen and carriage return are supported, and all
 * other codes are stripped.
 */

/* eslint-disable no-control-regex */
const CLEAR = /\u001b\[[23]J|\u001bc/g;
const CODE =
  /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|[ -/]*[0-Z\\^-~])/g;
/**
 * Matches an incomplete trailing escape sequence, or a carriage return that may be part of CRLF.
 */
const INCOMPLETE_CODE = /(?:\r|\u001b(?:\[[0-?]*[ -/]*|\][^\u0007\u001b]*\u001b?|[ -/]*))$/;
const UNSEEN = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g;
/* eslint-enable no-control-regex */

/** Maximum length of an incomplete escape sequence. Longer ones are discarded. */
const CODE_MAX = 200;

export interface ParsedOutput {
  /** Whether the screen was cleared before this text. */
  readonly clears: boolean;
  readonly text: string;
  /** Incomplete suffix to prepend to the next chunk. */
  readonly held: string;
}

/** Parses a chunk of program output. */
export function parseTerminalOutput(text: string): ParsedOutput {
  const begun = INCOMPLETE_CODE.exec(text)?.[0] ?? '';
  const held = begun.length > CODE_MAX ? '' : begun;
  const whole = text.slice(0, text.length - begun.length);
  const pieces = whole.split(CLEAR);
  return {
    clears: pieces.length > 1,
    text: (pieces.at(-1) ?? '').replace(CODE, '').replace(UNSEEN, ''),
    held,
  };
}

/** Applies carriage returns, so that text after each one overwrites the start of the line. */
export const applyCarriageReturns = (line: string): string =>
  line.includes('\r')
    ? line.split('\r').reduce((seen, part) => part + seen.slice(part.length))
    : line;
