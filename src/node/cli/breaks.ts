/**
 * `npm run breaks [-- [--check] RULE…]`: breaks each named rule, or every rule that has a recipe.
 * It shrinks the first violation to a scenario, prints it and updates the rule's row in
 * docs/internals/checkers.md. Scenarios for known etcd issues are saved to `testdata/regressions`.
 * `--check` only searches, which is much faster than shrinking, and writes no files.
 * The last line is `N rules, M not found`, and the exit code is 1 if M > 0.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { BREAK_RECIPES, findBreak } from '#analysis/chaos/break-recipes.ts';
import { shrink } from '#analysis/chaos/shrink.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { BROKEN_RULES, type BrokenRule } from '#base/broken-rule.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

const DOCUMENT = fileURLToPath(new URL('../../../docs/internals/checkers.md', import.meta.url));
const BEGIN = '<!-- table written by npm run breaks -->\n';
const END = '<!-- end of the table -->';
const HEAD = '| Rule | Fault mix | First seed | Violation | Commands |\n|---|---|--:|---|--:|\n';

/** Saves the scenario for a known etcd issue. known-issues.test.ts checks its result. */
function saveKnownIssue(rule: BrokenRule, issue: number, said: string, text: string): void {
  const head = `# Reproduces etcd issue ${issue} with --break ${rule}. Expected behavior: ${said}.\n`;
  const play = `# npm run scenario -- testdata/regressions/${rule}.play --check --break ${rule}\n`;
  writeFileSync(
    fileURLToPath(new URL(`../../../testdata/regressions/${rule}.play`, import.meta.url)),
    `${head}${play}${text}`,
  );
}

/** Returns the rule's table row, or undefined if no violation was found. */
function rowOf(rule: BrokenRule): string | undefined {
  const recipe = BREAK_RECIPES[rule];
  const found = recipe === undefined ? undefined : findBreak(rule, recipe, createEtcdHost);
  const [violation] = found?.result.violations ?? [];
  if (recipe === undefined || found === undefined || violation === undefined) return undefined;
  const { spec, endedAt, healedAt } = found.result;
  const short = shrink(
    { spec, property: violation.property, endedAt, healedAt, disruption: found.disruption },
    createEtcdHost,
  );
  console.log(
    `== ${rule}, seed ${found.seed}\n${short === undefined ? formatViolation(violation) : `${short.text}# ${formatViolation(short.violation)}`}`,
  );
  const { issue } = recipe;
  if (issue !== undefined && short !== undefined)
    saveKnownIssue(rule, issue, recipe.rule, short.text);
  const cells = [
    `\`${rule}\``,
    recipe.mix,
    found.seed,
    violation.property,
    `${spec.commands.length} → ${short?.commands ?? 'not minimized'}`,
  ];
  return `| ${cells.join(' | ')} |\n`;
}

/** Prints the rule's first violation. Returns whether there is one. */
function check(rule: BrokenRule): boolean {
  const recipe = BREAK_RECIPES[rule];
  const found = recipe === undefined ? undefined : findBreak(rule, recipe, createEtcdHost);
  const [violation] = found?.result.violations ?? [];
  if (found === undefined || violation === undefined) return false;
  console.log(`== ${rule}, seed ${found.seed}\n${formatViolation(violation)}`);
  return true;
}

/** Updates the rule's row. Returns whether a violation was found. */
function update(rule: BrokenRule): boolean {
  const row = rowOf(rule);
  if (row !== undefined) writeRow(rule, row);
  return row !== undefined;
}

/** Inserts or replaces a row, keeping the table in rule order. */
function writeRow(rule: BrokenRule, row: string): void {
  const [before = '', rest = ''] = readFileSync(DOCUMENT, 'utf8').split(BEGIN);
  const [table = '', after = ''] = rest.split(END);
  const rows = new Map<string, string>();
  for (const line of [...table.split('\n'), row.trimEnd()]) {
    const name = /^\| `([a-z-]+)`/.exec(line)?.[1];
    if (name !== undefined) rows.set(name, name === rule ? row : `${line}\n`);
  }
  const ordered = BROKEN_RULES.flatMap((name) => rows.get(name) ?? []);
  writeFileSync(DOCUMENT, `${before}${BEGIN}\n${HEAD}${ordered.join('')}\n${END}${after}`);
}

function main(args: readonly string[]): number {
  const names = args.filter((arg) => arg !== '--check');
  const isFound = args.includes('--check') ? check : update;
  const unknown = names.find((name) => !BROKEN_RULES.some((rule) => rule === name));
  if (unknown !== undefined) {
    console.error(
      `unknown rule ${unknown}: expected one of ${BROKEN_RULES.join(', ')}\nusage: npm run breaks [-- [--check] RULE…]`,
    );
    return 2;
  }
  const rules = BROKEN_RULES.filter((rule) =>
    names.length === 0 ? BREAK_RECIPES[rule] !== undefined : names.includes(rule),
  );
  const missing = rules.filter((rule) => {
    if (isFound(rule)) return false;
    console.log(`== ${rule}: nothing found`);
    return true;
  });
  console.log(`${rules.length} rules, ${missing.length} not found`);
  return missing.length === 0 ? 0 : 1;
}

process.exitCode = main(process.argv.slice(2));
