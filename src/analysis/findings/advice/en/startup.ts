import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  LIST_FLAGS,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/en/startup/common.ts';
import { bootstrap } from '#analysis/findings/advice/en/startup/bootstrap.ts';
import { flags } from '#analysis/findings/advice/en/startup/flags.ts';
import { host } from '#analysis/findings/advice/en/startup/host.ts';
import { removedMember } from '#analysis/findings/advice/en/startup/removed-member.ts';
import { versions } from '#analysis/findings/advice/en/startup/versions.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

export const startup: RuleAdvice = {
  ...removedMember,
  ...versions,
  ...host,
  ...flags,
  ...bootstrap,
  'start-invalid-setting': {
    title: titles('{member} rejects one of its settings.'),
    what: [
      'etcd checks its settings at startup, and exits at the first invalid one. The ' +
        'quoted line gives the reason.',
      ...RECOVERED,
    ],
    check: [LIST_FLAGS, SHOW_SETTINGS],
    fix: [{ text: 'Correct that setting, and start etcd again.' }],
  },
  'start-failed': {
    title: titles('{member} failed to start.'),
    what: [
      'The quoted line gives the reason. etcd says "discovery failed" for most errors at ' +
        'startup, even if you do not use discovery.',
      ...RECOVERED,
    ],
    doubt:
      'No rule covers this error, so the cause may not be a setting. The complete log of ' +
      'this start would show which step failed.',
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'If the member ran before, undo the last change to its settings. Keep its data ' +
          'directory.',
      },
    ],
  },
};
