/** Everything that one language needs to explain violations. English defines the kinds of facts. */

import type { CAUSES } from '#analysis/build-raft/explain/en/causes.ts';
import type { DISK_FACTS } from '#analysis/build-raft/explain/en/disk.ts';
import type { EFFICIENCY } from '#analysis/build-raft/explain/en/efficiency.ts';
import type { LIVENESS } from '#analysis/build-raft/explain/en/liveness.ts';
import type { SNAPSHOT_FACTS } from '#analysis/build-raft/explain/en/snapshots.ts';
import type { VIOLATIONS } from '#analysis/build-raft/explain/en/violations.ts';
import type { FactWording, RuleWording, Target } from '#analysis/build-raft/explain/wording.ts';
import type { TemplateValues } from '#base/text/template.ts';
import type { Rule } from '#protocol/build-raft/verdict.ts';

type English = typeof VIOLATIONS &
  typeof CAUSES &
  typeof LIVENESS &
  typeof DISK_FACTS &
  typeof SNAPSHOT_FACTS &
  typeof EFFICIENCY;

export type FactKind = keyof English;

/** The values that a fact's sentence needs. */
export type FactValues<Kind extends FactKind> = TemplateValues<English[Kind]['text']>;

export interface ExplanationCatalog {
  readonly rules: Readonly<Record<Rule, RuleWording>>;
  readonly facts: Readonly<Record<FactKind, FactWording>>;
  /** The titles of the suite's tests, by ID. */
  readonly tests: Readonly<Record<string, string>>;
  readonly goTo: Readonly<Record<Target, string>>;
  readonly list: (items: readonly string[]) => string;
  /** The text between two sentences of a paragraph. */
  readonly sentenceGap: string;
  /** Ends a sentence that closes with an error's own text. */
  readonly period: string;
}
