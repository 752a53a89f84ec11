/** The page's fonts. They cover Latin letters, and other scripts use system fonts. */

import sans from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2';
import mono from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2';

/** The families must match tokens.css. */
export const FONTS = [
  { family: 'Inter Variable', weight: '100 900', address: sans },
  { family: 'JetBrains Mono Variable', weight: '100 800', address: mono },
] as const;

/** Adds the fonts to a page or a worker, and resolves once each has loaded or failed. */
export async function loadFonts(fonts: FontFaceSet): Promise<void> {
  await Promise.allSettled(
    FONTS.map(({ family, weight, address }) => {
      const font = new FontFace(family, `url("${address}")`, { weight, display: 'swap' });
      fonts.add(font);
      return font.load();
    }),
  );
}
