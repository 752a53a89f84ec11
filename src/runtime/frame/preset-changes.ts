/** Compares a run's options with those of the preset that the page offers. */

import { PAPER_CLUSTER } from '#protocol/controller.ts';
import type { PresetChanges } from '#protocol/frame.ts';
import { changedFlags } from '#sim/run/format-play-new.ts';
import { presetRunOptions, type RunOptions } from '#sim/run/options.ts';
import { recordedFlagWords } from '#terminal/recorded-launch.ts';

/** These options only tell which release of the playground recorded the run. */
const RECORDING = { failover: undefined, clientRetries: undefined, compatibilityLevel: undefined };
const WITHOUT_PAPER_RULES = { rejectStaleTerms: false, paperElections: false };

function compare({ settings = {}, ...options }: RunOptions): PresetChanges {
  const { preset, profile } = options;
  const flags = changedFlags(
    { ...WITHOUT_PAPER_RULES, ...options, ...RECORDING },
    { ...WITHOUT_PAPER_RULES, ...presetRunOptions(preset, profile), ...(preset && PAPER_CLUSTER) },
  );
  const serverFlags = recordedFlagWords(settings).map((word) => {
    const at = word.indexOf('=');
    return { flag: word.slice('--'.length, at), value: word.slice(at + 1) };
  });
  return { profile, settings: [...flags, ...serverFlags] };
}

/** Every frame needs the result, and a run's options never change. */
const known = new WeakMap<RunOptions, PresetChanges>();

export function presetChangesOf(options: RunOptions): PresetChanges {
  const changes = known.get(options) ?? compare(options);
  known.set(options, changes);
  return changes;
}
