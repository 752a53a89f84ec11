/** English messages for exporting pictures and clips. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishExport = defineNamespace('export', {
  title: 'Export for slides',
  format: 'Format',
  video: 'Video',
  content: 'Content',
  contents: { all: 'Everything', cluster: 'Cluster', log: 'Log' },
  theme: 'Theme',
  light: 'Light',
  dark: 'Dark',
  caption: 'Caption',
  captionText: 'Text above the picture',
  part: 'Part to export',
  whole: 'Start to finish',
  range: 'Time range',
  from: 'From (s)',
  to: 'To (s)',
  speed: 'Speed',
  speeds: { 0.5: 'Half speed', 1: 'Normal', 2: 'Double speed' },
  preview: 'Preview',
  progress: 'Export progress',
  save: 'Download',
  cancel: 'Cancel',
  notes: {
    png: 'PNG, 1920 × 1080. For PowerPoint, Keynote and Google Slides.',
    svg: 'SVG with embedded fonts. Chinese text uses system fonts. If your slide program changes the fonts, use PNG.',
    gif: 'Looping GIF, 1280 × 720. For PowerPoint, Keynote and Google Slides.',
    mp4: 'MP4 (H.264), 1920 × 1080. For PowerPoint, Keynote and Google Slides.',
    webm: 'WebM, 1920 × 1080, because this browser cannot encode MP4. For Google Slides and recent PowerPoint for Windows. For Keynote, use GIF.',
    none: 'This browser cannot encode video on this page. Use GIF, or open the site over HTTPS in a recent browser.',
  },
  preparing: 'Preparing…',
  saving: 'Exporting. Keep this tab in view.',
  saved: (name: string): string => `Downloaded ${name}.`,
  length: (seconds: number, minutes: number): string =>
    `Length: ${seconds} s (limit: ${minutes} minutes). The preview shows the last frame.`,
  motionless: 'Almost no time passes here, so the clip is a still picture.',
  tooLarge:
    'The cluster holds so much data in this range that this tab may run out of memory. Choose an earlier range.',
  tooLong: (minutes: number): string =>
    `The clip would be longer than ${minutes} minutes. Choose a shorter range or a higher speed.`,
  badRange: (first: number, last: number): string =>
    `Enter a start and a later end between ${first} and ${last} seconds.`,
  failed: (reason: string): string => `The export failed: ${reason}`,
});
