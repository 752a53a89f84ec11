/** English messages for files that could not be opened. */

import { describeFileType, type UnsupportedFileType } from '#base/files/file-type.ts';
import { formatFileReadError } from '#base/files/read-error.ts';
import { formatLessonMistake } from '#protocol/lesson-mistake.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';

/** Suggested next step for each unsupported file type, or an empty string if there is none. */
const SUGGESTIONS: Readonly<Record<UnsupportedFileType, string>> = {
  snapshot: '',
  'simulated-snapshot': ' Use `etcdctl snapshot status` to inspect it.',
  history: '',
  'member-log': '',
  configuration: '',
  image: '',
  archive: ' Extract it, then open the files inside.',
  document: '',
  page: ' To open a run from a link, paste the link into the address bar.',
  data: '',
};

function reasonText(reason: OpenFileError): string {
  switch (reason.type) {
    case 'unreadable':
      return 'the browser cannot read it.';
    case 'problem':
      return `${formatFileReadError(reason.problem)}.`;
    case 'other':
      return `it looks like ${describeFileType(reason.kind)}.${SUGGESTIONS[reason.kind]}`;
    case 'no-log':
      return 'it contains no etcd log, configuration or status output.';
    case 'run':
      return `${reason.where === '' ? '' : `${reason.where}: `}${reason.message}.`;
    case 'lesson':
      return `the lesson has a mistake. ${reason.where}: ${formatLessonMistake(reason.mistake)}.`;
    case 'script':
      return `it was read as a scenario or a lesson, and one of its lines is invalid. ${reason.message}`;
  }
}

export const englishFiles = {
  reason: reasonText,
  notOpened: (name: string, reason: OpenFileError): string =>
    `${name} was not opened: ${reasonText(reason)}\nThe current cluster is unchanged.`,
};
