/** Configured flags that etcd 3.7 rejects or ignores. */

import { quoteFlags } from '#analysis/diagnose/config/checks/problem.ts';
import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import { removedSettingsOf, replacementValues } from '#analysis/diagnose/config/replacements.ts';
import { noProof } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { releaseOrder } from '#analysis/findings/setup.ts';
import { flagKindOf } from '#terminal/etcd-flags/flag-table.ts';

/** Most configurations name no version, but a log or a status output next to them may. */
const versionOf = ({ members, files }: Facts, member: ConfiguredMember): string | undefined =>
  member.version ??
  members.find(({ name }) => name === member.name)?.version ??
  files.findLast(({ version }) => version !== undefined)?.version;

function examine(facts: Facts, member: ConfiguredMember): Detection | undefined {
  const settings = removedSettingsOf(member);
  const names = settings.map(({ name }) => name);
  // `config-undefined-flag` already names the replacements.
  if (names.length === 0 || member.startError?.message.includes('not defined') === true)
    return undefined;
  const version = versionOf(facts, member);
  // The replacements do not exist before 3.6. v2 discovery suggests an old release too.
  const isOld =
    version === undefined
      ? !names.some((name) => name.startsWith('experimental-')) ||
        Object.keys(member.origins).some((name) => flagKindOf(name, '3.6') === undefined)
      : releaseOrder(version) < releaseOrder('3.6');
  if (isOld) return undefined;
  const isRemoved = releaseOrder(version) >= releaseOrder('3.7');
  const isFlag = settings.some(({ source }) => source === 'flag');
  const isFatal = isRemoved && isFlag;
  const from = (wanted: boolean): Values[string] =>
    replacementValues(settings.filter(({ source }) => (source === 'flag') === wanted))['removed'];
  return {
    member: member.name,
    evidence: quoteFlags(member, ...names),
    values: {
      ...replacementValues(settings),
      rejected: from(true),
      ignored: from(false),
      rejectingVersion: isFatal ? version : undefined,
      ignoringVersion: isRemoved && !isFlag ? version : undefined,
      earlierVersion: isRemoved ? undefined : version,
    },
    isCertain: version !== undefined,
    isMinor: !isFatal,
    isSymptom: !isFatal,
  };
}

export const REMOVED_FLAG_RULE: Rule = {
  id: 'config-removed-flag',
  cause: 'bad-config',
  messages: [],
  proof: noProof,
  detect: (facts) => facts.configured.flatMap((member) => examine(facts, member) ?? []),
};
