/** Returns a text in the form that searches compare, which ignores case and full-width letters. */
export const foldText = (text: string): string => text.normalize('NFKC').toLowerCase();
