import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import {
  LISTEN_LOCALLY,
  LIST_FLAGS,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CORRECT_VALUE: Step = {
  text:
    'Correct the value. URLs need a scheme and a port, and sizes are plain numbers of ' + 'bytes.',
};

export const flags: RuleAdvice = {
  'start-unknown-flag': {
    title: titles('{member} was started with a flag that it does not know.'),
    what: [
      'This release has no `--{flag}`.',
      'The flag is misspelled, or belongs to a different release. For example, 3.6 ' +
        'removed `--enable-v2` and the `--proxy` flags.',
      ...RECOVERED,
    ],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [
      {
        text:
          'Correct or remove the flag. The upgrade guide of each release lists the flags that ' +
          'changed.',
      },
    ],
  },
  'start-invalid-value': {
    title: titles('{member} rejects the value of a flag.'),
    what: ['The value of `--{flag}` is missing or has the wrong form.', ...RECOVERED],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [CORRECT_VALUE],
  },
  'start-invalid-variable': {
    title: titles('{member} rejects the value of an environment variable.'),
    what: ['The value of `{variable}` has the wrong form.', ...RECOVERED],
    check: [SHOW_SETTINGS, { text: 'Look for quotes or comments that became part of the value.' }],
    fix: [CORRECT_VALUE],
  },
  'start-stray-argument': {
    title: titles('The command line of {member} has a word that is not a flag.'),
    what: ['etcd takes only flags, and stops reading at the first other word.', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Write Boolean flags as `--flag=true`. Remove spaces inside lists and after a `\\` ' +
          'at the end of a line, and do not repeat `etcd` in the arguments of a container.',
      },
    ],
  },
  'start-variable-conflict': {
    title: titles('{member} has the same setting as both a flag and a variable.'),
    what: [
      '`{variable}` is set, and so is its flag.',
      'Since 3.4, etcd refuses to start in this case, even if the values are equal.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Keep only one of the two. etcd reads `ETCD_` variables automatically, so the unit ' +
          'does not need to pass them as flags.',
      },
    ],
  },
  'start-config-file': {
    title: titles('{member} cannot load its configuration.'),
    what: [
      'A file that the settings name is missing, is not valid YAML, or has a value of the ' +
        'wrong type.',
      'The file is `{path}`.',
      'The parser stopped at line {line}.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Correct the path or the file. `--config-file` expects YAML, not `ETCD_NAME=…` ' +
          'lines, and a list of URLs is one string with commas.',
      },
    ],
  },
  'start-election-timeout': {
    title: titles('{member} rejects its election timeout or heartbeat interval.'),
    what: [
      'The election timeout is {election}.',
      'The heartbeat interval is {heartbeat}.',
      'Both must be positive, and the timeout must be at least five times the interval ' +
        'and at most 50 seconds.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Set `--election-timeout` to about ten times `--heartbeat-interval`, in ' +
          'milliseconds. Use the same values on all members.',
      },
    ],
  },
  'start-advertise-missing': {
    title: titles('{member} has no client URL to advertise.'),
    what: [
      '`--listen-client-urls` is set, so etcd also requires `--advertise-client-urls`.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [{ text: 'Set `--advertise-client-urls` to the URL at which clients reach this member.' }],
  },
  'start-listen-host-name': {
    title: titles('A listen URL of {member} has no IP address.'),
    what: [
      'etcd rejected `{url}`.',
      'The only host name that it accepts in a listen URL is `localhost`.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [LISTEN_LOCALLY],
  },
  'start-invalid-url': {
    title: titles('The settings of {member} contain an invalid URL.'),
    what: ['Each URL needs a scheme, a host and a port, and cannot have a path.', ...RECOVERED],
    check: [SHOW_SETTINGS, { text: 'Look for empty variables, spaces and trailing slashes.' }],
    fix: [
      {
        text:
          'Write URLs as `https://HOST:PORT`, and `--initial-cluster` as `NAME=URL` pairs ' +
          'with commas between them.',
      },
    ],
  },
  'start-compaction': {
    title: titles('{member} rejects its compaction settings.'),
    what: [
      'The mode must be `periodic` or `revision`, and the retention must be a number or a ' +
        'duration.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Correct `--auto-compaction-mode` or `--auto-compaction-retention`. Durations have ' +
          'no unit for days, so write `24h`.',
      },
    ],
  },
};
