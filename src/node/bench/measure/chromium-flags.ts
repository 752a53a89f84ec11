/** How tests and benchmarks start Chromium: also as root, without a graphics card, and asking no other host. */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Raster in one thread and in whole tiles: screenshots come out the same. */
export const SAME_PICTURES = ['--disable-partial-raster', '--num-raster-threads=1'];
