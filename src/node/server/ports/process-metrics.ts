/**
 * CPU and file descriptor metrics for `/metrics` on real ports. The engine has neither, so they
 * describe this process, which all members share.
 */

import { readdirSync, readFileSync } from 'node:fs';

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { formatMetric, gauge, type Metric } from '#etcd/server/metrics/format.ts';

const LIMITS = '/proc/self/limits';

/** Like etcd, reports file descriptors only on Linux. */
function descriptorMetrics(): readonly Metric[] {
  try {
    const max = /^Max open files +(\d+)/m.exec(readFileSync(LIMITS, 'utf8'))?.[1];
    const open = readdirSync('/proc/self/fd').length;
    return [
      ...(max === undefined
        ? []
        : [gauge('process_max_fds', 'File descriptor limit of the playground.', Number(max))]),
      gauge('process_open_fds', 'Open file descriptors of the playground.', open),
    ];
  } catch {
    return []; // There is no /proc, or no descriptor is left to read it.
  }
}

/** Returns the text to append to a member's metrics. */
export function processMetrics(): string {
  const { user, system } = process.cpuUsage();
  const cpu = gauge(
    'process_cpu_seconds_total',
    'CPU time of the playground.',
    (user + system) / MICROS_PER_SECOND,
  );
  return [{ ...cpu, type: 'counter' } as const, ...descriptorMetrics()].map(formatMetric).join('');
}
