/** Shows a recalled command's line breaks in the input line, which cannot contain any. */

/** As long as a line break, so that positions in the field and in the command are the same. */
const MARK = '↵';

export const withBreakMarks = (command: string): string => command.replaceAll('\n', MARK);

/** Applies an edit of the field to its command. A mark that the user types stays a character. */
export function withFieldEdit(command: string, edited: string): string {
  const shown = withBreakMarks(command);
  const shorter = Math.min(shown.length, edited.length);
  let [head, tail] = [0, 0];
  while (head < shorter && shown[head] === edited[head]) head++;
  while (head + tail < shorter && shown.at(-1 - tail) === edited.at(-1 - tail)) tail++;
  const inserted = edited.slice(head, edited.length - tail);
  return command.slice(0, head) + inserted + command.slice(command.length - tail);
}
