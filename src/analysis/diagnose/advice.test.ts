/** Checks that the rules and their advice in every language agree. */

import { describe, expect, it } from 'vitest';

import { RULES } from '#analysis/diagnose/rules/table.ts';
import type { Advice } from '#analysis/findings/advice.ts';
import { ENGLISH_ADVICE } from '#analysis/findings/advice/en/catalog.ts';
import { CHINESE_ADVICE } from '#analysis/findings/advice/zh-CN/catalog.ts';
import { PROCEDURES_BY_RULE } from '#analysis/findings/procedures/by-rule.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

/** The commands that may appear outside a procedure. Add only those that cannot lose data. */
const HARMLESS = [
  /^etcdctl (?:--\S+ )+(?:endpoint \w+|member list|alarm list|get|auth status|(?:user|role) get|user passwd|role grant-permission)(?: |$)/,
  /^(?:etcd --(?:help|version)|etcdutl check|bbolt check|docker ps|kubectl (?:get|scale) statefulset)\b/,
  /^systemctl (?:cat|show|daemon-reload|restart)\b/,
  /^curl (?:-s )?\{\w+\}\S*$/,
  /^(?:openssl (?:verify|x509|s_client)|journalctl -k|ip -brief|date -u|timedatectl)\b/,
  /^diff <\(openssl x509 [^()]+\) <\(openssl pkey [^()]+\)$/,
  /^(?:ls|df|du|namei|findmnt|fuser -v|ausearch|ss|nc|dig|getent|grep|uname|ulimit|iostat|pidstat|vmstat) /,
  /^(?:chown (?:-R )?\{etcdUser\}|chmod 700|ionice) /,
];

const isHarmless = (command: string) =>
  command.split(/ && |; | \| /).every((part) => HARMLESS.some((pattern) => pattern.test(part)));

const placeholders = (text = '') =>
  [
    ...new Set([...text.matchAll(/\{([a-z][A-Za-z]*)[|}]/g)].map(([, name = '']) => name)),
  ].toSorted();

const stepsOf = ({ check, fix }: Advice) => [...check, ...fix];

const textsOf = (advice: Advice) =>
  [
    ...advice.title,
    ...advice.what,
    advice.doubt,
    ...stepsOf(advice).flatMap(({ text, warning }) => [text, warning]),
  ].filter((text) => text !== undefined);

const sentencesIn = (value: object | string): string[] =>
  typeof value === 'string' ? [value] : Object.values(value).flatMap(sentencesIn);

/** Everything about a rule's advice that must not depend on the language. */
const shapeOf = (advice: Advice) => ({
  title: advice.title.map(placeholders),
  what: advice.what.map(placeholders),
  doubt: advice.doubt === undefined ? undefined : placeholders(advice.doubt),
  steps: [advice.check, advice.fix].map((steps) =>
    steps.map(({ text, command, warning }) => ({
      text: placeholders(text),
      command,
      warning: warning === undefined ? undefined : placeholders(warning),
    })),
  ),
});

describe.each([
  ['English', ENGLISH_ADVICE.rules],
  ['Chinese', CHINESE_ADVICE.rules],
])('the %s advice', (_, catalog) => {
  const entries = nonEmpty(Object.entries(catalog), 'advice');
  const rulesWhere = (isWrong: (advice: Advice) => boolean) =>
    entries.filter(([, advice]) => isWrong(advice)).map(([rule]) => rule);

  it('has exactly one entry per rule', () => {
    expect(Object.keys(catalog).toSorted()).toEqual(RULES.map(({ id }) => id).toSorted());
  });

  it('has a last title that needs no value', () => {
    expect(rulesWhere(({ title }) => placeholders(title.at(-1) ?? '{none}').length > 0)).toEqual(
      [],
    );
  });

  it('says what happened and what to do', () => {
    expect(rulesWhere((one) => one.what.length === 0 || stepsOf(one).length === 0)).toEqual([]);
  });

  it('closes every code span', () => {
    const isOpen = (text: string) => text.split('`').length % 2 === 0;
    expect(rulesWhere((advice) => textsOf(advice).some(isOpen))).toEqual([]);
  });

  it('leaves every command that can lose data to a procedure', () => {
    const commands = entries.flatMap(([, advice]) =>
      stepsOf(advice).flatMap(({ command }) => command ?? []),
    );
    expect(nonEmpty(commands, 'commands').filter((command) => !isHarmless(command))).toEqual([]);
  });
});

it('has the same placeholders, commands and warnings in both languages', () => {
  const [english, chinese] = [ENGLISH_ADVICE.rules, CHINESE_ADVICE.rules].map((catalog) =>
    Object.fromEntries(Object.entries(catalog).map(([rule, advice]) => [rule, shapeOf(advice)])),
  );
  expect(chinese).toEqual(english);
});

it('has no untranslated text', () => {
  const texts = [
    ...Object.values(CHINESE_ADVICE.rules).flatMap(textsOf),
    ...sentencesIn(CHINESE_ADVICE.procedures),
  ];
  expect(texts.filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
});

it('offers procedures only for rules that exist', () => {
  expect(
    [...PROCEDURES_BY_RULE.keys()].filter((id) => !RULES.some((rule) => rule.id === id)),
  ).toEqual([]);
});

it('has the same code in the sentences of the procedures in both languages', () => {
  const [english, chinese] = [ENGLISH_ADVICE, CHINESE_ADVICE].map(({ procedures }) =>
    sentencesIn(procedures).map((text) =>
      text
        .match(/`[^`]*`|\{\w+\}/g)
        ?.filter((code) => !/brackets|括号/.test(code))
        .toSorted(),
    ),
  );
  expect(chinese).toEqual(english);
});
