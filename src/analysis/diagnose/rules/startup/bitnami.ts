/** Errors with which the script in Bitnami's image gives up before it starts etcd. */

import { started } from '#analysis/diagnose/endings.ts';
import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';

export const BITNAMI_RULES: readonly Rule[] = [
  failure({
    id: 'script-headless-service',
    cause: 'network',
    isCertain: false,
    messages: [{ pattern: /Headless service domain does not have an IP/, speakers }],
    proof: started,
  }),
  failure({
    id: 'script-cannot-join',
    cause: 'client-cannot-connect',
    isCertain: false,
    isSymptom: true,
    messages: [{ pattern: /Cluster not healthy, not adding self to cluster/, speakers }],
    proof: started,
  }),
  failure({
    id: 'script-invalid-setting',
    cause: 'bad-config',
    messages: [
      {
        pattern: /\b(?<variable>ETCD_[A-Z_]+)\b|^There was no snapshot to (?:perform|restore)/,
        when: ({ format, level }) => format === 'Bitnami script' && level === 'error',
        speakers,
      },
    ],
  }),
];
