/** Parses the value of `--feature-gates`. */

import { parseBool } from '#base/text/go-bool.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { featureGatesOf, type FeatureGate } from '#etcd/api/settings/gates.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';

const STAGES: ReadonlyMap<string, FeatureGate['stage']> = new Map([
  ['AllAlpha', 'alpha'],
  ['AllBeta', 'beta'],
]);

export const hasFeatureGate = (name: string, profile: string): boolean =>
  featureGatesOf(profile).some((gate) => gate.name === name);

/**
 * Parses `A=true,B=false`. `AllAlpha` and `AllBeta` apply to gates that are not set individually.
 * @throws ServerStartError
 */
export function readGates(
  text: string,
  gates: readonly FeatureGate[],
): ReadonlyMap<FeatureGate, boolean> {
  const refuse = (why: string): never => {
    throw new ServerStartError(
      'usage',
      `invalid value ${goQuote(text)} for flag -feature-gates: ${why}`,
    );
  };
  const named = new Map<FeatureGate, boolean>();
  const stages = new Map<FeatureGate['stage'], boolean>();
  for (const pair of text.split(',').map((part) => part.trim())) {
    if (pair === '') continue;
    const [name = '', value] = pair.split('=').map((part) => part.trim());
    const stage = STAGES.get(name);
    const gate = gates.find((one) => one.name === name);
    if (stage === undefined && gate === undefined) refuse(`unrecognized feature gate: ${name}`);
    if (value === undefined) return refuse(`missing bool value for ${name}`);
    if (parseBool(value) === undefined)
      refuse(
        `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`,
      );
    if (gate !== undefined) named.set(gate, parseBool(value) === true);
    if (stage !== undefined) stages.set(stage, parseBool(value) === true);
  }
  for (const gate of gates) {
    const whole = stages.get(gate.stage);
    if (whole !== undefined && !named.has(gate)) named.set(gate, whole);
  }
  return named;
}
