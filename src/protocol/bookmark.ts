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

/** Returns only a bookmark's texts, in a fixed order and without an empty question or picture. */
export const slideOf = ({ name, question, picture }: Slide): Slide => ({
  name,
  ...(question ? { question } : {}),
  ...(picture ? { picture } : {}),
});

/** The clicker's last move in Present mode. It applies until the run leaves this span. */
export interface ClickerPlace {
  /** The bookmark at the end of the span. Undefined if the run was already past the last one. */
  readonly bookmark: number | undefined;
  readonly branch: number;
  /** Virtual µs. */
  readonly from: number;
  readonly to: number;
  /** Whether the bookmark's question waits for the next press. */
  readonly isAsking: boolean;
  readonly isLast: boolean;
}

/** Returns whether a moment (virtual µs) on a branch is before a place's bookmark, or at it. */
export function relationTo(
  place: ClickerPlace | undefined,
  branch: number | undefined,
  moment: number,
): 'before' | 'at' | undefined {
  if (place === undefined || place.branch !== branch) return undefined;
  if (moment < place.from || moment > place.to) return undefined;
  return moment < place.to || (place.isAsking && place.from === place.to) ? 'before' : 'at';
}
