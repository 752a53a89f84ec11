/** English messages for the share dialog. */

import { formatTime } from '#i18n/measure.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';
import type { RunRest } from '#protocol/shared-run.ts';

const counted = (count: number, one: string, many = `${one}s`): readonly string[] =>
  count === 0 ? [] : [`${count} ${count === 1 ? one : many}`];
const sentence = (start: string, parts: readonly string[]): readonly string[] =>
  parts.length === 0 ? [] : [`${start} ${new Intl.ListFormat('en').format(parts)}.`];

export const englishShareDialog = defineNamespace('share-dialog', {
  title: 'Share this run',
  exportExplained: 'Save a picture, an animated GIF or a video.',
  note: (max: number): string => `Note for the recipient (optional, up to ${max} characters)`,
  noteExample: 'PreVote is off. Press Run and watch the term.',
  moment: (micros: number): string =>
    `The link, QR code, embed and file open at ${formatTime(micros)} s, when you opened this dialog.`,
  copyMoment: (micros: number): string =>
    `The run below is a copy of the cluster at ${formatTime(micros)} s, without the explanations and later steps.`,
  rest: ({ end, commands, bookmarks, branches, breakpoints }: RunRest): string =>
    [
      ...sentence('The recipient also gets', [
        ...counted(commands, 'later command'),
        ...counted(bookmarks, 'later bookmark'),
        ...(end === undefined ? [] : [`the timeline up to ${formatTime(end)} s`]),
      ]),
      ...sentence('The file includes', [
        ...counted(branches, 'other branch', 'other branches'),
        ...counted(breakpoints, 'breakpoint'),
      ]),
    ].join(' '),
  handout: 'Only up to this moment',
  handoutExplained:
    'The recipient gets no later commands, later bookmarks, other branches or breakpoints. Your run stays as it is.',
  handoutLink:
    'The link contains the seed, the options, and the commands and bookmarks up to this moment. Nothing is sent to a server.',
  handoutFile: 'The run’s file ends at this moment, and has no name.',
  stepIsOriginal:
    'This link opens the original step. To share the cluster as you see it, use the link below.',
  notARun:
    'An unchanged example or lesson is not saved as a run, because the file would lack its explanations and later steps.',
  stepQrTooLong: 'The link is too long for a QR code that a camera can read. Shorten the note.',
  link: 'Link',
  linkExplained:
    'The link contains the seed, the options, and all commands and bookmarks of the current branch. Nothing is sent to a server.',
  onlyThisBranch: 'A link contains only the current branch. To share the others, save a file.',
  opens: 'Initial state',
  paused: 'paused at this moment',
  running: 'running',
  qrLabel: 'QR code for this run',
  linkTooLong: (length: number): string =>
    `The link to this run would be ${length} characters long, more than browsers and chat programs accept. Save it as a file instead.`,
  qrTooLong: (length: number): string =>
    `The link is ${length} characters long, too long for a QR code that a camera can read. Shorten the note if there is one, or save the run as a file.`,
  files: 'Files',
  fileHas: (branches: number, hasUndone: boolean): string =>
    `The run’s file has ${branches === 1 ? '1 branch' : `${branches} branches`}, with all names, bookmarks and breakpoints.${hasUndone ? ' It leaves out the branches that Undo left behind. To include one, name it.' : ''}`,
  fileCut: 'The whole run is too large for a file, so the file has only the current branch.',
  saveRun: 'Save run',
  saveTrace: 'Save trace (JSON)',
  dropExplained:
    'You can also drop a file anywhere on this page: a saved run, trace, scenario, lesson, client history, etcd log or etcd snapshot.',
  tools: 'Export',
  svg: 'Space-time diagram (SVG)',
  png: 'Space-time diagram (PNG)',
  mermaid: 'Copy as Mermaid',
  mermaidOfSelection: 'Copy selection as Mermaid',
  shiviz: 'Save for ShiViz',
  stretch: 'The most recent part of the run',
  embed: 'Embed',
  embedExplained: 'Embed this view in a web page or slide.',
  embedStep: 'Embed this step, with its explanations, in a web page or slide.',
  embedSide: 'Include the side panels',
  copyEmbed: 'Copy HTML',
  failed: (reason: string): string => `The operation failed: ${reason}`,
  working: 'Working…',
  noHistory: 'There is nothing to export yet.',
});
