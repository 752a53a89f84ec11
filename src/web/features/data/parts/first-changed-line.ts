/**
 * Returns the index of the first line that was changed, added or removed. Returns -1 if there is
 * none, or if both texts have a single line.
 */
export function firstChangedLine(before: string, after: string): number {
  const [oldLines, newLines] = [before.split('\n'), after.split('\n')];
  const longer = oldLines.length > newLines.length ? oldLines : newLines;
  return longer.length === 1 ? -1 : longer.findIndex((_, at) => oldLines[at] !== newLines[at]);
}
