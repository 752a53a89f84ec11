/**
 * Chromium flags for tests and benchmarks. They allow running as root and without a GPU, and
 * disable background network traffic.
 */
export const CHROMIUM_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Rasterizes whole tiles on a single thread so that screenshots are deterministic. */
export const DETERMINISTIC_RASTER_FLAGS = ['--disable-partial-raster', '--num-raster-threads=1'];
