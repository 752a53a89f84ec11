/**
 * Parses fault settings in trace format (`walLatency=2000..8000us full=true`) for use in sentences.
 */

import { formatShortDuration } from '#i18n/measure.ts';

export interface FaultSetting {
  readonly name: string;
  /** Raw value from the trace. */
  readonly value: string;
  /**
   * Display value. Latencies become ranges and fractions become percentages. Other values are
   * unchanged.
   */
  readonly text: string;
}

export function parseFaultSettings(setting: string): readonly FaultSetting[] {
  return setting
    .split(' ')
    .filter((part) => part !== '')
    .map((part) => {
      const at = part.indexOf('=');
      const name = at < 0 ? part : part.slice(0, at);
      const value = at < 0 ? 'true' : part.slice(at + 1);
      return { name, value, text: valueText(name, value) };
    });
}

function valueText(name: string, value: string): string {
  const range = /^(?:spiky:)?(\d+)\.\.(\d+)us$/.exec(value);
  if (range !== null) {
    const [least, most] = [
      formatShortDuration(Number(range[1])),
      formatShortDuration(Number(range[2])),
    ];
    return least === most ? least : `${least}–${most}`;
  }
  if (name === 'loss' || name === 'duplicate' || name === 'reorder')
    return `${Number((Number(value) * 100).toFixed(2))}%`;
  const jump = /^-?(\d+)us$/.exec(value);
  return jump === null ? value : formatShortDuration(Number(jump[1]));
}
