/**
 * Checks text contrast in both themes, and that consecutive terms differ in lightness as well as
 * hue.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TERM_COLORS } from '#web/shared/drawing/term-color.ts';

const css = readFileSync(new URL('tokens.css', import.meta.url), 'utf8');

function tokens(block: string): ReadonlyMap<string, string> {
  const start = css.indexOf(block);
  const body = css.slice(start, css.indexOf('\n}', start));
  return new Map(
    [...body.matchAll(/(--[\w-]+):\s*(#[0-9a-f]{6});/g)].map((match) => [
      match[1] ?? '',
      match[2] ?? '',
    ]),
  );
}

/** Returns the WCAG relative luminance. */
function luminance(hex: string): number {
  const [r = 0, g = 0, b = 0] = [1, 3, 5].map((at) => {
    const c = channel(hex, at) / 255;
    return c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [light = 0, dark = 0] = [luminance(a), luminance(b)].sort((x, y) => y - x);
  return (light + 0.05) / (dark + 0.05);
}

const channel = (hex: string, at: number): number => Number.parseInt(hex.slice(at, at + 2), 16);
const distance = (a: string, b: string): number =>
  Math.hypot(...[1, 3, 5].map((at) => channel(a, at) - channel(b, at)));

describe.each([
  ['light', ':root {'],
  ['dark', ":root[data-theme='dark']"],
])('%s theme', (_, block) => {
  const theme = tokens(block);
  const color = (name: string): string => theme.get(name) ?? '';

  it('has at least 4.5:1 contrast between each term’s text and fill', () => {
    for (let term = 0; term <= TERM_COLORS; term += 1)
      expect(
        contrast(color(`--term-${term}-ink`), color(`--term-${term}-fill`)),
        `term ${term}`,
      ).toBeGreaterThanOrEqual(4.5);
  });

  it('has at least 4.5:1 contrast between text and backgrounds', () => {
    for (const ground of ['--ground', '--card', '--sunk']) {
      for (const ink of ['--ink', '--ink2', '--red', '--plum', '--blue', '--prompt'])
        expect(contrast(color(ink), color(ground)), `${ink} on ${ground}`).toBeGreaterThanOrEqual(
          4.5,
        );
    }
  });

  it('has at least 3:1 contrast for meaningful lines', () => {
    for (const line of [
      '--link',
      '--control',
      '--grey-dot',
      '--violet',
      '--blue',
      '--red',
      '--plum',
    ])
      expect(contrast(color(line), color('--card')), line).toBeGreaterThanOrEqual(3);
  });

  it('keeps the eight terms of Figure 7 apart from each other and from failures', () => {
    const fills = [1, 2, 3, 4, 5, 6, 7, 8].map((term) => `--term-${term}-fill`);
    for (const [at, fill] of fills.entries())
      for (const other of [...fills.slice(at + 1), '--red', '--red-ground'])
        expect(distance(color(fill), color(other)), `${fill} and ${other}`).toBeGreaterThan(30);
  });

  it('gives consecutive terms different lightness', () => {
    for (let term = 1; term <= TERM_COLORS; term += 1) {
      const next = (term % TERM_COLORS) + 1;
      expect(
        Math.abs(luminance(color(`--term-${term}-fill`)) - luminance(color(`--term-${next}-fill`))),
        `terms ${term} and ${next}`,
      ).toBeGreaterThan(0.015);
    }
  });
});
