/** English messages for the share dialog. */

export const englishShare = {
  title: 'Share this run',
  sensitive: {
    credentials: 'This run contains credentials (passwords, tokens or private keys).',
    'real-data': 'This run contains keys and values from a real cluster.',
  },
  notEncrypted:
    'Links, QR codes, embeds and files are not encrypted. Anyone who receives one can read this data.',
  link: 'A link',
  linkExplained:
    'The link itself holds the seed, the options and every command up to now. It opens at this moment, and nothing is sent to any server.',
  opens: 'How it opens',
  paused: 'paused at this moment',
  running: 'running',
  copyLink: 'Copy the link',
  copied: 'Copied.',
  showQr: 'QR code',
  qrLabel: 'The link to this run as a QR code',
  linkTooLong: (length: number): string =>
    `The link to this run would be ${length} characters long, more than browsers and chat programs accept. Save it as a file instead.`,
  qrTooLong: (length: number): string =>
    `The link is ${length} characters long, too long for a QR code that a camera can read. Save the run as a file instead.`,
  files: 'Files',
  saveRun: 'Save the run',
  saveTrace: 'Save its trace (JSON)',
  openFile: 'Open a file…',
  dropHere: 'Drop a saved run, a scenario, logs or a cluster snapshot to open it',
  dropExplained:
    'A saved run, a trace, a scenario, a lesson, a client history, the logs of real etcd members or a snapshot file of a real cluster can also be dropped anywhere on this page.',
  tools: 'For other tools',
  svg: 'Space-time diagram (SVG)',
  png: 'Space-time diagram (PNG)',
  mermaid: 'Copy as Mermaid',
  mermaidOfSelection: 'Copy the selection as Mermaid',
  shiviz: 'Save for ShiViz',
  stretch: 'The most recent part of the run',
  embed: 'On another page',
  embedExplained: 'Just the stage, for a lesson or a slide.',
  copyEmbed: 'Copy the HTML',
  failed: (reason: string): string => `That did not work: ${reason}`,
  working: 'Working…',
  noHistory: 'There is nothing to draw yet.',
};
