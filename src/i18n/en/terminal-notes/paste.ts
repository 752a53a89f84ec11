import type { PasteNoteId } from '#base/notes/paste-notes.ts';

export const pasteNotes: Readonly<Record<PasteNoteId, string>> = {
  'fixed-dashes': 'Changed typographic dashes to hyphens.',
  'fixed-quotes': 'Changed typographic quotes to straight quotes.',
  'fixed-continuation': 'Repaired a missing or misplaced `\\` in a long command.',
  'fixed-comment': 'Changed `//` to `#`, which starts a comment in the shell.',
  'fixed-variable': 'Changed a Windows variable assignment to `export`.',
  'repair-not-run':
    'These lines did not run, because a correction could change what they delete. Check them, ' +
    'then paste them from here:',
  'skipped-options':
    'Skipped {count|line|lines} of options. To add options to a command, end the line above ' +
    'them with `\\`:',
  placeholder: '`{text}` looks like a placeholder. Replace it with your own value.',
  'skipped-comments':
    'Skipped as comments. If `#` is the tutorial’s root prompt, run these lines without it:',
  'skipped-text':
    'Skipped {count|line|lines} of sample output or unknown commands (`help` lists the commands):',
  'skipped-unprompted': 'Skipped {count|line|lines} without a prompt as sample output:',
  'not-commands':
    'Nothing ran, because this text has no known commands. To save it as a file, type this ' +
    'command, paste the text, and press Ctrl-D:',
  'removed-root-prompt':
    'Removed `#`, which could be a root prompt or a comment. Press Enter to run the command.',
  'kept-root-prompt':
    'The `#` could be a root prompt or a comment. To run the command, remove it and press Enter.',
  'incomplete-paste': 'The pasted command is incomplete. Type the rest, or press Ctrl-C.',
  'paste-too-long': 'Nothing ran, because a paste can have at most {limit} characters.',
  'paste-waits':
    'Pasted commands are waiting for this one to end. To run them alongside it, open a new ' +
    'terminal and paste them there. Ctrl-C stops this command and cancels them:',
  'paste-dropped': 'Skipped the rest of the paste:',
};
