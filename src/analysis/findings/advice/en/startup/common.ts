/** Text that the advice about failed starts shares. */

import type { Step } from '#analysis/findings/advice.ts';

/** At most one of these has its value. */
export const RECOVERED = [
  'A later start succeeded at {recoveredAt} UTC, so this may already be fixed.',
  'A later start succeeded (line {recoveredLine}), so this may already be fixed.',
  'It later started without its data (line {emptyLine}), which does not repair ' + 'anything.',
];

export const LIST_FILES: Step = {
  text: 'Check the sizes and dates of the data files.',
  command: 'ls -lR {dataDir}/member',
};

export const CHECK_KERNEL_LOG: Step = {
  text: 'Look for disk and file system errors in the kernel log.',
  command: 'journalctl -k -p warning',
};

export const SHOW_SETTINGS: Step = {
  text:
    'Find where the setting comes from: the unit, an environment file, a manifest or ' +
    '`--config-file`. With a configuration file, etcd ignores flags and variables.',
  command: 'systemctl cat etcd',
};

export const LIST_FLAGS: Step = { text: 'List the flags of this release.', command: 'etcd --help' };

export const LISTEN_LOCALLY: Step = {
  text:
    'Use a local IP address or `0.0.0.0` in `--listen-peer-urls` and ' +
    '`--listen-client-urls`. Host names and public addresses belong in the advertise ' +
    'URLs.',
};
