/**
 * Formats a fault's settings for the trace, as space-separated `name=value` pairs in the given
 * order.
 */

import type { LatencyRange } from '#terminal/sim-command.ts';

export type Setting = LatencyRange | number | boolean | string | undefined;

const valueText = (value: Exclude<Setting, undefined>): string =>
  typeof value === 'object'
    ? `${value.spiky === true ? 'spiky:' : ''}${value.minMicros}..${value.maxMicros}us`
    : `${value}`;

export const formatFaultSettings = <T extends { readonly [K in keyof T]: Setting }>(
  settings: T,
): string =>
  Object.entries<Setting>(settings)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${valueText(value)}`]))
    .join(' ');
