/** For errors that a missing `--` can cause. PowerShell drops it on the way to npm's launchers. */
export const DASHES_HINT = "A command goes after --. In PowerShell, write '--' with the quotes.";
