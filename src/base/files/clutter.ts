/** Recognizes the files that operating systems and editors leave in folders. */

/** The files of Finder, Explorer and Dolphin, and the swap and lock files of editors. */
const METADATA =
  /^(?:\.DS_Store|__MACOSX|Thumbs\.db|desktop\.ini|\.directory|\..+\.sw[a-p])$|^\.[_#]/i;
const BACKUP = /^#(.+)#$|^(.+)(?:~|\.bak|\.orig)$/i;

/** Returns whether a file name belongs to a tool, and never holds the user's own text. */
export const isMetadata = (name: string): boolean => METADATA.test(name);

/** Returns the name of the file that a backup was made from, or undefined for other files. */
export function originalOf(name: string): string | undefined {
  const [, autosaved, copied] = BACKUP.exec(name) ?? [];
  return autosaved ?? copied;
}

/** Returns whether any part of a relative path is metadata or a backup. */
export const isClutter = (path: string): boolean =>
  path.split(/[/\\]/).some((name) => isMetadata(name) || originalOf(name) !== undefined);
