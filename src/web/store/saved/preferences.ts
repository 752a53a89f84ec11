/** User preferences, stored in localStorage and validated on read. */

import { fieldsOf } from '#base/serializable.ts';
import { supportedLanguages } from '#i18n/registry/language.ts';
import type { Language } from '#i18n/locales.ts';
import { SIDE_PANEL_TABS, type SidePanelTab } from '#web/store/side-panels.ts';

export type Theme = 'light' | 'dark';
export type ClusterViewChoice = 'ring' | 'time';
export type StepChoice = (typeof STEP_CHOICES)[number];
export const STEP_CHOICES = ['event', 'message', 'state', 'term'] as const;

export interface PanelSizes {
  readonly side: number;
  readonly log: number;
  readonly terminal: number;
}

export interface Preferences {
  /** Undefined to follow the browser's language. */
  readonly language: Language | undefined;
  /** Undefined to follow the system theme. */
  readonly theme: Theme | undefined;
  /** Whether the log is open. Undefined means the default, which is open. */
  readonly log: boolean | undefined;
  /** Whether the user last opened `railTab`, rather than the Client or Terminal tab. */
  readonly rail: boolean;
  readonly railTab: SidePanelTab;
  /** Whether the Terminal tab is selected instead of the Client tab. */
  readonly terminal: boolean;
  /** Whether the cluster view shows the ring or the space-time diagram. */
  readonly stage: ClusterViewChoice;
  /** Whether the ring is shown as a table. */
  readonly table: boolean;
  /** Panel sizes set by the user, in px. 0 means the default size. */
  readonly sizes: PanelSizes;
  readonly everyEvent: boolean;
  /** Whether a copied diagnosis report has placeholders for addresses and names. */
  readonly maskReport: boolean;
  readonly step: StepChoice;
  /**
   * Step size in presentation mode, where stepping through an election event by event would take
   * too many presses.
   */
  readonly roomStep: StepChoice;
  /** Milestones. Those that only earlier releases use are kept as they are. */
  readonly seen: readonly string[];
}

/** The preferences that a shared run replaces while it is shown. */
export type LayoutPreferences = Pick<
  Preferences,
  'stage' | 'table' | 'log' | 'rail' | 'railTab' | 'terminal'
>;

export function layoutIn({
  stage,
  table,
  log,
  rail,
  railTab,
  terminal,
}: Preferences): LayoutPreferences {
  return { stage, table, log, rail, railTab, terminal };
}

export const DEFAULT_PREFERENCES: Preferences = {
  language: undefined,
  theme: undefined,
  log: undefined,
  rail: false,
  railTab: 'why',
  terminal: false,
  stage: 'ring',
  table: false,
  sizes: { side: 0, log: 0, terminal: 0 },
  everyEvent: false,
  maskReport: false,
  step: 'event',
  roomStep: 'state',
  seen: [],
};

/** Storage for preferences: localStorage in the browser, or a map in tests. */
export interface PreferenceStorage {
  readonly getItem: (name: string) => string | null;
  readonly setItem: (name: string, value: string) => void;
  readonly removeItem: (name: string) => void;
}

const NAME = 'etcd-playground';

const oneOf = <T extends string>(value: unknown, choices: readonly T[]): T | undefined =>
  choices.find((choice) => choice === value);
const flag = (value: unknown, otherwise: boolean): boolean =>
  typeof value === 'boolean' ? value : otherwise;

/** Parses a stored tab name, migrating names from older versions. */
function sidePanelTabOf(value: unknown): SidePanelTab {
  if (value === 'keys') return 'data';
  return oneOf(value, SIDE_PANEL_TABS) ?? 'why';
}

/** Parses stored panel sizes. Invalid values become 0. */
function sizesFrom(value: unknown): PanelSizes {
  const stored = fieldsOf(value);
  const size = (name: keyof PanelSizes): number => {
    const found = stored[name];
    return typeof found === 'number' && found >= 0 && found <= 4000 ? Math.round(found) : 0;
  };
  return { side: size('side'), log: size('log'), terminal: size('terminal') };
}

function parse(text: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Reads the preferences, using defaults for missing or invalid values. */
export function readPreferences(storage: PreferenceStorage | undefined): Preferences {
  let text: string | null = null;
  try {
    text = storage?.getItem(NAME) ?? null;
  } catch {
    // The browser may block storage entirely. Use the defaults.
  }
  if (text === null) return DEFAULT_PREFERENCES;
  const stored = parse(text);
  const seen: readonly unknown[] = Array.isArray(stored['seen']) ? stored['seen'] : [];
  return {
    language: oneOf(stored['language'], supportedLanguages()),
    theme: oneOf(stored['theme'], ['light', 'dark']),
    log: typeof stored['log'] === 'boolean' ? stored['log'] : undefined,
    rail: flag(stored['rail'], false),
    railTab: sidePanelTabOf(stored['railTab']),
    terminal: flag(stored['terminal'], false),
    everyEvent: flag(stored['everyEvent'], false),
    maskReport: flag(stored['maskReport'], false),
    stage: oneOf(stored['stage'], ['ring', 'time']) ?? 'ring',
    table: flag(stored['table'], false),
    sizes: sizesFrom(stored['sizes']),
    step: oneOf(stored['step'], STEP_CHOICES) ?? 'event',
    roomStep: oneOf(stored['roomStep'], STEP_CHOICES) ?? 'state',
    seen: seen.filter((milestone) => typeof milestone === 'string'),
  };
}

/** Saves the preferences, and returns whether the storage accepted them. */
export function writePreferences(
  storage: PreferenceStorage | undefined,
  preferences: Preferences,
): boolean {
  try {
    storage?.setItem(NAME, JSON.stringify(preferences));
    return true;
  } catch {
    // Storage is full or blocked. Preferences still work until the page is closed.
    return false;
  }
}

/** Deletes the stored preferences. */
export function deletePreferences(storage: PreferenceStorage | undefined): void {
  try {
    storage?.removeItem(NAME);
  } catch {
    // Storage is blocked, so nothing was stored.
  }
}
