/**
 * Restores the wording that `play` used in earlier releases, which scenario and lesson files may
 * expect. Whenever you reword one of its messages, add a row to legacy-wording.json.
 *
 * Each row maps a current phrase to its legacy phrase, and must match only text that used to have
 * the legacy phrase. `help` applies to `play help`, `errors` to the text after `play: `, and
 * `other` to all output (the shell's `help` and `play possible` have no common prefix).
 * `faultCommands` is the legacy order of the faults in the list of all commands.
 */

import { escapeRegExp } from '#base/text/escape-regexp.ts';
import LEGACY from '#terminal/play/legacy-wording.json' with { type: 'json' };
import { HELP_HEAD, HELP_TAIL } from '#terminal/play/play-help.ts';
import { PROFILE_CHOICES_TEXT, PROFILES_DEFAULT_FIRST } from '#base/etcd-version.ts';

const PLAY_HELP = new RegExp(`${escapeRegExp(HELP_HEAD)}.*?${escapeRegExp(HELP_TAIL)}`, 'gs');

/** The suggestion depends on the rejected flag, so a row cannot remove it. */
const FLAG_SUGGESTION = /(takes --FLAG=VALUE with etcd's .*")\. [^"\n]*\./g;

/** The lists of profiles grow with each etcd release. */
const LEGACY_PROFILES = {
  [PROFILES_DEFAULT_FIRST.join('|')]: '3.5|3.6|3.4.23',
  [PROFILE_CHOICES_TEXT]: '3.4.23, 3.5 or 3.6',
};

const restore = (text: string, rows: Readonly<Record<string, string>>): string =>
  Object.entries(rows).reduce(
    (result, [current, legacy]) => result.replaceAll(current, legacy),
    text,
  );

/** Returns command output with reworded messages in their legacy wording. */
export function withLegacyWording(output: string): string {
  return restore(output, LEGACY.other)
    .replaceAll(PLAY_HELP, (help) => restore(help, { ...LEGACY_PROFILES, ...LEGACY.help }))
    .replace(/(?<=there are new, start, ).*(?=, traffic)/, LEGACY.faultCommands)
    .replaceAll(FLAG_SUGGESTION, '$1')
    .replace(/play: .*/g, (error) => restore(error, { ...LEGACY_PROFILES, ...LEGACY.errors }));
}
