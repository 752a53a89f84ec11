/**
 * Templates, for sentences whose values arrive as plain data. A placeholder has one of three forms:
 *
 * - `{member}` is the value itself.
 * - `{count|time|times}` is a number followed by its singular or plural noun.
 * - `{voters:list}` is a comma-separated value, written as a list in the template's language.
 */

import { assertDefined } from '#base/assert.ts';

const PLACEHOLDER = /\{([a-z][A-Za-z]*)(?:(:list)|\|([^|{}]+)\|([^|{}]+))?\}/g;

type ValueName<Placeholder> = Placeholder extends `${infer Name}|${string}`
  ? Name
  : Placeholder extends `${infer Name}:list`
    ? Name
    : Placeholder;

type Placeholders<Template> = Template extends `${string}{${infer Placeholder}}${infer Rest}`
  ? ValueName<Placeholder> | Placeholders<Rest>
  : never;

/** The values that a template needs. It must be one literal, because `+` loses the type. */
export type TemplateValues<Template> = Readonly<Record<Placeholders<Template>, string | number>>;

type Values = Readonly<Record<string, string | number | undefined>>;

interface FillOptions {
  /** Joins the items of a `:list`. By default, they keep their commas. */
  readonly list?: (items: readonly string[]) => string;
  /** Returns the text for a missing value. By default, a missing value is a bug. */
  readonly missing?: (name: string) => string;
  /** Protects each value that is present, for example by quoting it for a shell. */
  readonly escape?: (value: string) => string;
}

export const placeholdersIn = (template: string): string[] =>
  [...template.matchAll(PLACEHOLDER)].map(([, name = '']) => name);

export const canFill = (template: string, values: Values): boolean =>
  placeholdersIn(template).every((name) => values[name] !== undefined);

/** Replaces the placeholders in one pass, so braces inside a value stay as they are. */
export function fillTemplate<Template extends string>(
  template: Template,
  values: TemplateValues<Template> & Values,
  { list, missing, escape = (value) => value }: FillOptions = {},
): string {
  return template.replaceAll(
    PLACEHOLDER,
    (_, name: string, asList?: string, singular?: string, plural?: string) => {
      const value = values[name];
      const text =
        value === undefined
          ? assertDefined(missing, `value ${name} of "${template}"`)(name)
          : escape(`${value}`);
      if (asList !== undefined && list !== undefined) return list(text.split(/, ?/));
      return singular === undefined ? text : `${text} ${value === 1 ? singular : plural}`;
    },
  );
}
