/** Checks the form of every procedure. `src/node/cli/diagnose/procedures` runs them. */

import { expect, it } from 'vitest';

import type { DescribedStep } from '#analysis/findings/describe.ts';
import { COMPARISONS } from '#analysis/findings/procedures/comparison-steps.ts';
import type { StepDefinition } from '#analysis/findings/procedures/step-definition.ts';
import { STEPS, type StepId } from '#analysis/findings/procedures/steps.ts';
import { PROVABLE_TARGETS } from '#analysis/findings/procedures/targets.ts';
import { MANAGED, SELF_MANAGED } from '#analysis/findings/setup.ts';
import { BARE_SETUP } from '#analysis/findings/testing/bare-diagnosis.ts';
import { everyProcedure } from '#analysis/findings/testing/every-procedure.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { placeholdersIn } from '#base/text/template.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const PLATFORMS = [...SELF_MANAGED, ...MANAGED];
const ALL = nonEmpty(everyProcedure(englishAdvice, PLATFORMS), 'procedures');

const LOSES_DATA =
  /\b(?:rm|truncate|dd|del|compact|revoke|disarm|delete|reset|restore|remove-member|member (?:remove|update))\b|force-new|\.old-/;

const definitionOf = (id: StepId): StepDefinition => STEPS[id];

function templateOf(id: StepId) {
  const { command = '' } = definitionOf(id);
  return typeof command === 'string' ? command : command(BARE_SETUP);
}

const commandsOf = (some: typeof ALL) =>
  some.flatMap(({ procedure }) => procedure.steps.flatMap(({ command }) => command ?? []));

it('prints every step somewhere', () => {
  const printed = new Set(ALL.flatMap(({ procedure }) => procedure.steps.map(({ id }) => id)));
  expect([...printed].toSorted()).toEqual(Object.keys(STEPS).toSorted());
});

it('warns of each loss, which follows a premise and a backup, and precedes a proof', () => {
  for (const { procedure } of ALL) {
    const effects = procedure.steps.map(({ id }) => definitionOf(id).effect);
    expect(effects.join(' '), procedure.id).toMatch(
      /^(?:looks-up )*confirms (?:(?!destroys)\S+ )*saves .*proves$/,
    );
    const risky = procedure.steps.filter(
      ({ command = '' }) =>
        LOSES_DATA.test(command) && !command.includes('--data-dir=etcd-compare/'),
    );
    expect(risky.filter(({ warning }) => warning === undefined)).toEqual([]);
  }
});

it('copies a member’s data before it removes the member or moves its files', () => {
  const replacesData =
    /^(?:move(?:Data|Database|Wal|Snapshots)Aside|(?:reset|replace|rebuild|restore)On|followController)/;
  const replacing = ALL.filter(({ procedure }) =>
    procedure.steps.some(({ id }) => replacesData.test(id)),
  );
  for (const { procedure } of nonEmpty(replacing, 'procedures')) {
    const first = procedure.steps.findIndex(({ id }) => definitionOf(id).effect === 'destroys');
    const before = procedure.steps.slice(0, first).map(({ text }) => toPlainText(text));
    expect(before.join(' '), procedure.id).toMatch(/Keep the cop(?:y|ies) until .* confirmed/);
  }
});

it('compares a member’s data with the kept data before it gives any up', () => {
  const replacing = everyProcedure(englishAdvice, SELF_MANAGED)
    // The only member is rebuilt from its own database.
    .filter(
      ({ rule, setup, procedure }) =>
        rule !== 'db-behind-snapshot' ||
        !setup.isOnlyMember ||
        procedure.id !== 'rebuild-from-member',
    )
    .map(({ procedure }) => procedure.steps.map(({ id }) => id))
    .filter((ids) => ids.includes('moveDataAside'));
  const comparisons = Object.values(COMPARISONS).map((ids) => ids.join());
  for (const ids of nonEmpty(replacing, 'procedures')) {
    const first = ids.findIndex((id) => definitionOf(id).effect === 'destroys');
    expect(ids.slice(0, first).join()).toMatch(
      new RegExp(`copyData,.*(?:${comparisons.join('|')})`),
    );
    expect(ids.slice(0, first)).toContain('dropForceFlag');
  }
});

it('ends a comparison with the number of the step that follows it', () => {
  const isLast = ({ id }: { id: StepId }) => id === 'acceptCluster';
  const numberIn = (step?: DescribedStep) =>
    Number(/go to step (\d+) of “\w/.exec(toPlainText(step?.text ?? []))?.[1]);
  const comparing = ALL.map(({ procedure }) => procedure).filter(({ steps }) => steps.some(isLast));
  for (const { steps, mainSteps, aside } of nonEmpty(comparing, 'procedures')) {
    const last = steps.findIndex(isLast);
    const question = steps.findIndex(({ id }) => id === 'askHistory');
    expect(numberIn(steps[last])).toBe(last + 2);
    const shown = aside?.steps[steps.slice(question + 1).findIndex(isLast)] ?? mainSteps[last];
    expect(mainSteps[numberIn(shown) - 1]).toEqual(steps[last + 1]);
  }
});

it('leads from a “yes” to the hash check, which is not among the main steps', () => {
  const asking = everyProcedure(englishAdvice, SELF_MANAGED).flatMap(({ procedure }) =>
    procedure.aside === undefined ? [] : { ...procedure, asideSteps: procedure.aside.steps },
  );
  for (const { mainSteps, asideSteps } of nonEmpty(asking, 'procedures')) {
    expect(asideSteps.slice(-4)).toMatchObject(
      ['acceptCluster', 'writeTestKey', 'checkSameData', 'repeatCompaction'].map((id) => ({ id })),
    );
    expect(toPlainText(asideSteps.at(-4)?.text ?? [])).toContain('come back for the hash check');
    expect(mainSteps.map(({ command }) => command).join()).not.toContain('hashkv');
  }
});

it('reads a range of keys only from a copy', () => {
  const reads = commandsOf(ALL)
    .flatMap((command) => command.split('etcdctl '))
    .filter((request) => /--prefix|--from-key/.test(request));
  for (const read of nonEmpty(reads, 'reads')) expect(read).toMatch(/^--endpoints=unix:/);
});

it('saves the snapshot for a comparison after the member has stopped', () => {
  const outlines = ALL.map(({ procedure }) => procedure.steps.map(({ id }) => id).join());
  for (const ids of nonEmpty(
    outlines.filter((one) => one.includes('unpackSaved')),
    'procedures',
  ))
    expect(ids).toMatch(/stop(?:Pod|Unit|Service|ByHand),.*saveSnapshot,/);
});

it('checks for a backup before it stops anything to restore one', () => {
  const outlines = everyProcedure(englishAdvice, SELF_MANAGED)
    .filter(({ procedure }) => procedure.id === 'restore-backup')
    .map(({ procedure }) => procedure.steps.map(({ id }) => id).join());
  for (const ids of nonEmpty(outlines, 'procedures'))
    expect(ids).toMatch(/chooseSnapshot,.*stopClients,/);
});

it('says when to stop in each step that confirms a premise', () => {
  const confirming = ALL.flatMap(({ procedure }) => procedure.steps).filter(
    ({ id }) => definitionOf(id).effect === 'confirms',
  );
  expect(
    confirming.filter(
      (step) =>
        !toPlainText([...step.text, ...step.outcomes.flat(), ...(step.expect ?? [])]).includes(
          'stop here',
        ),
    ),
  ).toEqual([]);
});

it('mentions authentication in each procedure that sends requests', () => {
  for (const one of ALL.filter((some) => commandsOf([some]).join().includes('--endpoints')))
    expect(one.procedure.intro.map(toPlainText).join(), one.procedure.id).toContain('--user=root');
});

it('never takes a value from a rule', () => {
  const names = ALL.flatMap(({ procedure }) =>
    procedure.steps.flatMap(({ id }) => placeholdersIn(templateOf(id))),
  );
  const values = Object.fromEntries([...names, ...PROVABLE_TARGETS].map((name) => [name, 'guess']));
  expect(everyProcedure(englishAdvice, PLATFORMS, { member: 'guess', values })).toEqual(ALL);
});

it('shows how to find each placeholder before it is needed', () => {
  for (const { procedure } of ALL) {
    // The introduction explains this one.
    const known = new Set<string>(['allEndpoints']);
    for (const { id } of procedure.steps) {
      for (const name of definitionOf(id).reveals ?? []) known.add(name);
      const missing = placeholdersIn(templateOf(id)).filter((name) => !known.has(name));
      expect(missing, `${procedure.id} ${id}`).toEqual([]);
    }
  }
});

it('leaves placeholders unquoted and in the first command, where the shell fails on them', () => {
  const open = commandsOf(ALL).filter((command) => /<[a-z-]+>/.test(command));
  const isGuarded = (command: string) => {
    const unquoted = command.replaceAll(
      /'[^']*'|^systemctl daemon-reload && | && \([^()]*\)$/g,
      '',
    );
    return !/[;|"\n]/.test(unquoted) && /<[a-z-]+>/.test(unquoted.split(' && ')[0] ?? '');
  };
  expect(nonEmpty(open, 'commands').filter((command) => !isGuarded(command))).toEqual([]);
});

it('leaves adding members and restoring to a platform that manages them', () => {
  const commands = nonEmpty(commandsOf(everyProcedure(englishAdvice, MANAGED)), 'commands');
  expect(
    commands.filter((one) =>
      /member (?:add|update)|snapshot restore(?!.*=etcd-compare\/)/.test(one),
    ),
  ).toEqual([]);
});

it('gives a link wherever it says to follow a page', () => {
  const steps = ALL.flatMap(({ procedure }) => procedure.steps);
  expect(
    steps.filter(
      ({ text, link }) => toPlainText(text).includes('this page') !== (link !== undefined),
    ),
  ).toEqual([]);
});

it('never says to follow a platform’s restore on every member', () => {
  for (const { procedure } of everyProcedure(englishAdvice, MANAGED))
    expect(procedure.intro.map(toPlainText).join()).not.toContain('each step on every member');
});

it('adds learners since 3.4, and selects the v3 API before', () => {
  for (const one of everyProcedure(englishAdvice, SELF_MANAGED))
    for (const command of commandsOf([one])
      .flatMap((line) => line.split(/ &&? (?:while )?|; /))
      .filter((part) => part.includes('etcdctl'))) {
      const isOld = one.setup.version === '3.3.27';
      expect(command.startsWith('ETCDCTL_API=3 '), command).toBe(isOld);
      expect(command.includes('--learner'), command).toBe(!isOld && command.includes('member add'));
    }
});
