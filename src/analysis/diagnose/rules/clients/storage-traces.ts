/** The traces that kube-apiserver logs for storage calls that take over half a second. */

import { DELAYS } from '#analysis/diagnose/rank-findings.ts';
import {
  hasBurst,
  isExcerpt,
  longestMillis,
  MINUTE,
  quoteLongest,
  roundedDuration,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { countOf, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';

/**
 * A trace of its own or, in later releases, one inside that of the API request. At the start of a
 * line, `Trace[1]:` is read as a program's name.
 */
const CALL: LogMessage = {
  pattern:
    /(?:^|Trace\[\d+\]:) *\[?"[\w()=]{1,40} etcd3.{0,1000}?(?:total time: | (?=[\d.]+ms \())(?<took>[\d.hms]+s)/,
  speakers,
};

/** An excerpt may keep only the step that waited for etcd. */
const STEP: LogMessage = {
  pattern:
    /(?:^|Trace\[\d+\]:) *(?:---"(?:Txn call \w+|Transaction committed)"(?: \S{1,200})? |\[\S+\] \[(?=\S+ Transaction committed))(?<took>[\d.hms]+s)/,
  speakers,
};

const KINE: LogMessage = {
  pattern: /kine\.sock|^Kine available|^Slow SQL/,
  speakers,
  isGeneric: true,
};

export const STORAGE_TRACE_RULES: readonly Rule[] = [
  {
    id: 'client-storage-slow',
    cause: 'requests-slow',
    messages: [CALL, STEP, KINE],
    detect: (facts) => {
      const [calls, steps] = [facts.occurrences(CALL), facts.occurrences(STEP)];
      const all = (calls.length > 0 ? calls : steps).filter((one) => tookMillis(one) >= SECOND / 2);
      const long = all.filter((one) => tookMillis(one) >= SECOND);
      // Every cluster has a few.
      const standsOut = isExcerpt(facts)
        ? long.length > 0 || countOf(all) >= 3
        : hasBurst(long, 3, 5 * MINUTE) || hasBurst(all, 10, 5 * MINUTE);
      if (!standsOut || facts.occurrences(KINE).length > 0) return [];
      return [
        {
          member: undefined,
          isCertain: false,
          isSymptom: true,
          isClientOnly: true,
          evidence: quoteLongest(all),
          signs: all,
          values: { count: countOf(all), worst: roundedDuration(longestMillis(all)) },
          rivals: { why: 'same-period', causes: ['requests-slow', 'no-quorum', ...DELAYS] },
        },
      ];
    },
  },
];
