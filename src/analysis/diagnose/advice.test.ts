/** Checks that the rules and their advice in every language agree. */

import { describe, expect, it } from 'vitest';

import { RULES } from '#analysis/diagnose/rules/table.ts';
import type { RuleText } from '#analysis/findings/advice.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import { SHARED_STEPS } from '#analysis/findings/advice/steps.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { placeholdersIn } from '#base/text/template.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { messages as chineseAdvice } from '#i18n/zh-CN/advice.ts';

/** The commands that may appear outside a procedure. Add only those that cannot lose data. */
const HARMLESS = [
  /^etcdctl (?:--\S+ )+(?:endpoint \w+|member list|alarm list|get|auth status|(?:user|role) get|user passwd|role grant-permission)(?: |$)/,
  /^(?:etcd --(?:help|version)|etcdutl check|bbolt check|docker ps|kubectl (?:get|scale) statefulset)\b/,
  /^systemctl (?:cat|show|daemon-reload|restart)\b/,
  /^(?:journalctl -u|crictl (?:ps|logs)|talosctl logs|containerd config dump|free -m|head -1)\b/,
  /^journalctl _TRANSPORT=kernel$/,
  /^curl (?:-s )?\{\w+\}\S*$/,
  /^(?:openssl (?:verify|x509|s_client)|journalctl -k|ip -brief|date -u|timedatectl)\b/,
  /^diff <\(openssl x509 [^()]+\) <\(openssl pkey [^()]+\)$/,
  /^(?:ls|df|du|namei|findmnt|fuser -v|ausearch|ss|nc|dig|getent|grep|uname|ulimit|iostat|pidstat|vmstat) /,
  /^(?:chown (?:-R )?\{etcdUser\}|chmod 700|ionice) /,
];

const isHarmless = (command: string) =>
  command.split(/ && |; | \| /).every((part) => HARMLESS.some((pattern) => pattern.test(part)));

const sentencesIn = (value: object | string): string[] =>
  typeof value === 'string' ? [value] : Object.values(value).flatMap(sentencesIn);

/** Replaces each sentence with the names of its values, which must not depend on the language. */
const shapeOf = (value: object | string): object =>
  typeof value === 'string'
    ? new Set(placeholdersIn(value))
    : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shapeOf(part)]));

describe('the steps', () => {
  const lists = [...STEPS_BY_RULE].map(([rule, { check, fix }]) => ({
    rule,
    steps: [...check, ...fix],
  }));
  const all = lists.flatMap(({ steps }) => steps);

  it('say what to do for each rule, and for no other', () => {
    expect([...STEPS_BY_RULE.keys()].toSorted()).toEqual(RULES.map(({ id }) => id).toSorted());
    expect(lists.filter(({ steps }) => steps.length === 0)).toEqual([]);
  });

  it('have distinct IDs within a rule', () => {
    for (const { rule, steps } of lists) {
      const ids = steps.map((step) => (typeof step === 'string' ? step : step.id));
      expect(ids, rule).toEqual([...new Set(ids)]);
    }
  });

  it('include every shared step', () => {
    expect(Object.keys(SHARED_STEPS).filter((id) => !all.includes(id))).toEqual([]);
  });

  it('leave every command that can lose data to a procedure', () => {
    const commands = [...all, ...Object.values<{ command?: string }>(SHARED_STEPS)].flatMap(
      (step) => (typeof step === 'string' ? [] : (step.command ?? [])),
    );
    expect(nonEmpty(commands, 'commands').filter((command) => !isHarmless(command))).toEqual([]);
  });
});

describe.each([
  ['English', englishAdvice],
  ['Chinese', chineseAdvice],
])('the %s advice', (_, catalog) => {
  const entries = nonEmpty(Object.entries<RuleText>(catalog.rules), 'advice');
  const rulesWhere = (isWrong: (advice: RuleText) => boolean) =>
    entries.filter(([, advice]) => isWrong(advice)).map(([rule]) => rule);

  it('has exactly one entry per rule', () => {
    expect(Object.keys(catalog.rules).toSorted()).toEqual(RULES.map(({ id }) => id).toSorted());
  });

  it('has a last title that needs no value', () => {
    expect(rulesWhere(({ title }) => placeholdersIn(title.at(-1) ?? '{none}').length > 0)).toEqual(
      [],
    );
  });

  it('says what happened', () => {
    expect(rulesWhere(({ what }) => what.length === 0)).toEqual([]);
  });

  it('closes every code span', () => {
    expect(sentencesIn(catalog).filter((text) => text.split('`').length % 2 === 0)).toEqual([]);
  });
});

it('has the same sentences and placeholders in both languages', () => {
  expect(shapeOf(chineseAdvice)).toEqual(shapeOf(englishAdvice));
});

it('has no untranslated text', () => {
  expect(sentencesIn(chineseAdvice).filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
});

it('has the same code in the sentences of the procedures in both languages', () => {
  const [english, chinese] = [englishAdvice, chineseAdvice].map(({ procedures }) =>
    sentencesIn(procedures).map((text) =>
      text
        .match(/`[^`]*`|\{\w+\}/g)
        ?.filter((code) => !/brackets|括号/.test(code))
        .toSorted(),
    ),
  );
  expect(chinese).toEqual(english);
});
