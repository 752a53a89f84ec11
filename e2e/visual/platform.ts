/**
 * Tracks the platform that the screenshots were taken on. Other platforms render text differently.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { cleanUp } from '#node/files/busy-files.mjs';

export interface Platform {
  /** Includes the release on Linux, where the distribution supplies the font rasterizer. */
  readonly os: string;
  readonly arch: string;
  /**
   * The executable's name, which distinguishes the headless shell from Chrome, Chromium and Edge.
   */
  readonly browser: string;
  readonly browserMajor: number;
}

export interface Comparison {
  /** Name of the folder in `screenshots` that holds the baselines. */
  readonly folder: string;
  /** Why pixels are compared loosely, or undefined if they are compared strictly. */
  readonly notice: string | undefined;
}

function operatingSystem(): string {
  if (process.platform !== 'linux' || !existsSync('/etc/os-release')) return process.platform;
  const release = readFileSync('/etc/os-release', 'utf8');
  const values = ['ID', 'VERSION_ID'].flatMap(
    (key) => new RegExp(`^${key}="?([\\w.-]+)`, 'm').exec(release)?.[1] ?? [],
  );
  return ['linux', ...values].join('-');
}

/** Describes this machine. Without an executable, Playwright starts its own browser. */
export function currentPlatform(executable: string | undefined, version: string): Platform {
  return {
    os: operatingSystem(),
    arch: process.arch,
    browser:
      executable === undefined
        ? 'playwright'
        : basename(executable, '.exe').toLowerCase().replaceAll(' ', '-'),
    browserMajor: Number.parseInt(version, 10),
  };
}

const nameOf = ({ os, arch, browser, browserMajor }: Platform): string =>
  `${os}-${arch}-${browser}-${browserMajor}`;

/** Chooses how to compare screenshots with the baselines in `root`. */
export function chooseComparison(root: string, current: Platform, forceLoose: boolean): Comparison {
  // Written by `adoptPlatform`.
  const recorded = JSON.parse(readFileSync(join(root, 'platform.json'), 'utf8')) as Platform;
  const folder = nameOf(recorded);
  if (folder === nameOf(current) && !forceLoose) return { folder, notice: undefined };
  const reason = forceLoose
    ? 'VISUAL_LOOSE is set'
    : `the baselines are from ${folder} and this is ${nameOf(current)}`;
  return {
    folder,
    notice: `Visual tests compared text exactly but pixels only loosely, because ${reason}.`,
  };
}

/**
 * Makes `current` the baselines' platform and deletes the screenshots of any other. After a partial
 * update, the remaining tests therefore fail for lack of a baseline. Several workers may call this
 * at once.
 */
export async function adoptPlatform(root: string, current: Platform): Promise<Comparison> {
  const folder = nameOf(current);
  const screenshots = join(root, 'screenshots');
  mkdirSync(join(screenshots, folder), { recursive: true });
  for (const other of readdirSync(screenshots).filter((name) => name !== folder))
    await cleanUp(join(screenshots, other));
  writeFileSync(join(root, 'platform.json'), `${JSON.stringify(current, undefined, 2)}\n`);
  return { folder, notice: undefined };
}
