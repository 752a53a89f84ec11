/** Formats file errors the way command-line tools print them. */

/** Capitalizes a {@link FileFailure} message as coreutils does: `No such file or directory`. */
export const capitalizeError = (message: string): string =>
  message.slice(0, 1).toUpperCase() + message.slice(1);
