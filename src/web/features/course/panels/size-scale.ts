/** A quota that is more than this many times the file size would make the bars too short. */
const QUOTA_RATIO_MAX = 8;
/** Keeps the bar of an almost empty database short. */
const SCALE_MIN = 100_000;
const HEADROOM = 1.05;

/** Returns the size that fills a bar, and the quota if it is close enough to be drawn. */
export function sizeScale(
  largest: number,
  quota: number | undefined,
): { readonly max: number; readonly quota: number | undefined } {
  const isNear = quota !== undefined && quota > 0 && quota <= largest * QUOTA_RATIO_MAX;
  return {
    max: Math.max(largest, isNear ? quota : SCALE_MIN) * HEADROOM,
    quota: isNear ? quota : undefined,
  };
}
