/** The texts that make a bookmark a slide. */

/** Maximum length of each of a bookmark's texts. */
export const BOOKMARK_TEXT_MAX = 280;

export interface Slide {
  /** The caption, which is shown on arrival. */
  readonly name: string;
  /** Shown before the run plays to the bookmark. Omitted if there is none. */
  readonly question?: string;
  /** In the syntax of a lesson's `picture:` line. If it is omitted, the run decides. */
  readonly picture?: string;
}

/** Returns only a bookmark's texts, in a fixed order and without the optional ones that are empty. */
export const slideOf = ({ name, question, picture }: Slide): Slide => ({
  name,
  ...(question ? { question } : {}),
  ...(picture ? { picture } : {}),
});
