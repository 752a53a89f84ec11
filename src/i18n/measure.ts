/** Formats numbers with units, identically in both languages. */

import { MICROS_PER_SECOND } from '#base/brand.ts';

/** Formats a virtual time (µs) as seconds with three decimals and no unit: `4.811`. */
export function formatTime(micros: number): string {
  return (micros / MICROS_PER_SECOND).toFixed(3);
}

/** Formats a duration (µs) in the most readable unit: `1.31 s`, `150 ms`, `2.4 ms`, `800 µs`. */
export function formatShortDuration(micros: number): string {
  const millis = micros / 1000;
  if (millis >= 1000) return `${Number((millis / 1000).toFixed(2))} s`;
  if (millis >= 10) return `${Math.round(millis)} ms`;
  if (millis >= 1) return `${Number(millis.toFixed(1))} ms`;
  return `${Math.round(micros)} µs`;
}

/** Formats a playback speed: `1×`, `1/50×`. */
export function formatSpeed(rate: number): string {
  if (rate <= 0) return '0×';
  if (rate >= 1) return `${Number(rate.toFixed(rate < 10 ? 1 : 0))}×`;
  return `1/${Math.round(1 / rate)}×`;
}

/** Formats a fraction (0 to 1) as a percentage. */
export const formatPercent = (share: number): string => `${Math.round(share * 100)}%`;
