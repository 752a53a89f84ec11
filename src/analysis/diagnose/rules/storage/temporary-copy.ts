/** k3s and RKE2 first run etcd on a copy of its data. A crash there proves little. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { SERVER_SETTINGS, TEMPORARY_DIRECTORY } from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM, asFallback } from '#analysis/diagnose/rules/startup/failed-start.ts';

/** pkg/cluster/bootstrap.go in k3s. */
const TEMPORARY_START: LogMessage = {
  pattern: /Starting temporary etcd to reconcile/,
  speakers: ANY_PROGRAM,
};

function isOnCopy(facts: Facts, error: Occurrence): boolean {
  const start = latest(
    facts
      .occurrences(SERVER_SETTINGS, TEMPORARY_START)
      .filter(
        (one) => one.file === error.file && one.source === error.source && isAfter(error, one),
      ),
  );
  return (
    TEMPORARY_DIRECTORY.test(error.text) ||
    (start !== undefined &&
      (TEMPORARY_START.pattern.test(start.text) ||
        TEMPORARY_DIRECTORY.test(start.values['data-dir'] ?? '')))
  );
}

/** Puts a rule before the given ones that takes over if a member's last error was on the copy. */
export function withTemporaryCopy(
  { id, cause }: Pick<Rule, 'id' | 'cause'>,
  rules: readonly Rule[],
): Rule[] {
  const onCopy: Rule = {
    id,
    cause,
    messages: [TEMPORARY_START],
    detect: (facts) =>
      facts.platformSigns.platforms.some((platform) => platform === 'k3s' || platform === 'rke2')
        ? rules
            .flatMap((rule) => rule.detect(facts))
            .filter(({ errors = [] }) => {
              const last = latest(errors);
              return last !== undefined && isOnCopy(facts, last);
            })
            .map((found) => ({ ...found, isCertain: false }))
        : [],
  };
  return [onCopy, ...rules.map((rule) => asFallback(rule, [onCopy]))];
}
