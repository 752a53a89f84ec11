/** English messages for sharing that also appear outside the share dialog. */

export const englishShare = {
  sensitive: {
    credentials: 'This run contains credentials (passwords, tokens or private keys).',
    'real-data': 'This run contains keys and values from a real cluster.',
  },
  notEncrypted:
    'Links, QR codes, embeds and files are not encrypted. Anyone who receives one can read this data.',
  senderNote: 'Sender’s note:',
  dismissNote: 'Dismiss the note',
  copyLink: 'Copy link',
  copied: 'Copied.',
  copyManually: 'Copy manually',
  notCopied: 'The clipboard is unavailable. Copy the text below.',
  showQr: 'QR code',
  openFile: 'Open a file…',
  dropHere: 'Drop a saved run, a scenario, logs or a cluster snapshot to open it',
};
