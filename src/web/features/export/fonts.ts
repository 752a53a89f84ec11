/** The page's fonts as data. */

import { FONTS } from '#web/shared/styles/font-files.ts';

export interface EmbeddedFont {
  readonly family: string;
  readonly weight: string;
  readonly bytes: ArrayBuffer;
  readonly base64: string;
}

/** Fails with a message that `isLoadFailure` recognizes, also if the download breaks off. */
export async function fetchAsset(address: string): Promise<Blob> {
  try {
    const response = await fetch(address);
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return await response.blob();
  } catch (cause) {
    throw new Error(`${address} could not be loaded`, { cause });
  }
}

export const loadFonts = (): Promise<readonly EmbeddedFont[]> =>
  Promise.all(
    FONTS.map(async ({ family, weight, address }) => {
      const bytes = await (await fetchAsset(address)).arrayBuffer();
      const binary = Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte));
      return { family, weight, bytes, base64: btoa(binary.join('')) };
    }),
  );

export const fontRules = (fonts: readonly EmbeddedFont[]): string =>
  fonts
    .map(
      ({ family, weight, base64 }) =>
        `@font-face{font-family:'${family}';font-weight:${weight};src:url(data:font/woff2;base64,${base64})}`,
    )
    .join('');
