/** Checks the form of every procedure. `src/node/cli/diagnose/procedures` runs them. */

import { expect, it } from 'vitest';

import { STEPS, type StepDefinition, type StepId } from '#analysis/findings/procedures/steps.ts';
import { PROVABLE_TARGETS } from '#analysis/findings/procedures/targets.ts';
import { MANAGED, SELF_MANAGED } from '#analysis/findings/setup.ts';
import { BARE_SETUP } from '#analysis/findings/testing/bare-diagnosis.ts';
import { everyProcedure } from '#analysis/findings/testing/every-procedure.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { placeholdersIn } from '#base/text/template.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const PLATFORMS = [...SELF_MANAGED, ...MANAGED];
const ALL = nonEmpty(everyProcedure(englishAdvice, PLATFORMS), 'procedures');

const LOSES_DATA =
  /\b(?:rm|truncate|dd|del|compact|revoke|disarm|reset|restore|member (?:remove|update))\b|force-new|\.old-/;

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

it('warns of each loss, after a backup and before a final check', () => {
  for (const { procedure } of ALL) {
    const effects = procedure.steps.map(({ id }) => definitionOf(id).effect);
    expect(effects.join(' '), procedure.id).toMatch(/^(?:(?!destroys)\S+ )*saves .*checks$/);
    const risky = procedure.steps.filter(({ command = '' }) => LOSES_DATA.test(command));
    expect(risky.filter(({ warning }) => warning === undefined)).toEqual([]);
  }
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
    const unquoted = command.replaceAll(/'[^']*'|^systemctl daemon-reload && /g, '');
    return !/[;|"\n]/.test(unquoted) && /<[a-z-]+>/.test(unquoted.split(' && ')[0] ?? '');
  };
  expect(nonEmpty(open, 'commands').filter((command) => !isGuarded(command))).toEqual([]);
});

it('prints no command that changes members or files where a platform manages them', () => {
  const referrals = everyProcedure(englishAdvice, MANAGED).filter(
    ({ procedure }) => procedure.id !== 'reclaim-space',
  );
  const commands = nonEmpty(commandsOf(referrals), 'commands');
  expect(commands.filter((one) => LOSES_DATA.test(one) || /\bmv |member /.test(one))).toEqual([]);
});

it('adds learners since 3.4, and selects the v3 API before', () => {
  for (const one of everyProcedure(englishAdvice, SELF_MANAGED))
    for (const command of commandsOf([one]).filter((line) => line.includes('etcdctl'))) {
      const isOld = one.setup.version === '3.3.27';
      expect(command.startsWith('ETCDCTL_API=3 '), command).toBe(isOld);
      expect(command.includes('--learner'), command).toBe(!isOld && command.includes('member add'));
    }
});
