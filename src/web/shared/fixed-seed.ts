/** Lets a browser test replace the page's random seeds. Visitors never have this cookie. */

export const SEED_COOKIE = 'etcd-playground-test-seed';
/** Leaves each caller a range of consecutive seeds. */
const STRIDE = 1000;

/** Returns the next seed of a test, which differs after a reload and in another tab. */
export function takeFixedSeed(): number | undefined {
  try {
    const found = new RegExp(`(?:^|; )${SEED_COOKIE}=(\\d{1,9})(?:;|$)`).exec(document.cookie);
    if (found === null) return undefined;
    const seed = Number(found[1]);
    document.cookie = `${SEED_COOKIE}=${seed + STRIDE}; path=/`;
    return seed;
  } catch {
    // A sandboxed frame cannot read cookies.
    return undefined;
  }
}
