/** English messages for the presenter's tools: detours, the QR code and the spotlight. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishClassroom = defineNamespace('classroom', {
  detour: 'This is a detour. The lesson is unchanged.',
  detourOfRun: 'This is a detour. Your run is unchanged.',
  paused: 'Press Space to run.',
  backToLecture: 'Back to the lecture',
  back: (step: number): string => `Back to step ${step}`,
  slowTimers: (seconds: number): string =>
    `The election timeout is ${seconds} s here. Start an election on:`,
  elect: (member: string): string => `Start an election on ${member}`,
  broken: (rules: string): string => `This cluster has a deliberate bug: ${rules}.`,
  noEmptyEntry:
    'Leaders skip the no-op entry here. Put a value to commit old entries and replace extra ones.',
  faults: 'Some links, disks or clocks have faults.',
  heal: 'Clear faults',
  qr: {
    scan: 'Scan to continue from here',
    cut: 'The link ends at this moment. It has no later commands or captions.',
    close: 'Close',
    local:
      'This address works only on this computer. For students to open it, host the site or serve it on your local network.',
    dense: 'This link is too long to scan from across a room. Copy it and send it instead.',
  },
  spotlight: 'Point at a member or an entry, or use 1–9 and the arrow keys. Press s to finish.',
});
