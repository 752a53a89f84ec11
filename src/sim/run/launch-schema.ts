/** Schema and limits for launch flags from a link or a stored run. */

import * as v from 'valibot';

import type { LaunchFlags } from '#terminal/launch.ts';
import {
  JWT_OPTIONS,
  type SettingDefinition,
  type SettingTable,
  type SettingValues,
} from '#etcd/api/settings/definition.ts';
import { CORE_SETTINGS, EXTRA_SETTINGS, LONG_MICROS } from '#etcd/api/settings/table.ts';
import {
  SHARED_SETTINGS,
  type FlatSettings,
  type GivenSettings,
} from '#etcd/api/settings/values.ts';

/** Maximum length of a token, URL or directory, in UTF-16 code units. */
const TEXT_MAX = 256;
const URLS_MAX = 8;
const CLUSTER_MAX = 32;

const whole = (min: number, max: number) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.maxValue(max));
const optional = v.exactOptional;
const name = v.pipe(v.string(), v.regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/, 'not a name'));
const text = v.pipe(v.string(), v.minLength(1), v.maxLength(TEXT_MAX));
const url = v.pipe(text, v.regex(/^(?:https?|unixs?):\/\/[^\s,=]+$/, 'not a URL'));
const urls = v.pipe(v.array(url), v.minLength(1), v.maxLength(URLS_MAX));
const autoCompaction = v.variant('mode', [
  v.object({ mode: v.literal('off') }),
  v.object({ mode: v.literal('periodic'), retentionMicros: whole(1000, LONG_MICROS) }),
  v.object({
    mode: v.literal('revision'),
    retentionRevisions: whole(1, Number.MAX_SAFE_INTEGER),
  }),
]);

export function settingSchema(setting: SettingDefinition): v.GenericSchema {
  switch (setting.type) {
    case 'bool':
    case 'choice':
    case 'gate':
      return v.boolean();
    case 'uint':
    case 'int':
    case 'duration':
      return whole(...setting.range);
    case 'millis':
      return v.pipe(whole(...setting.range), v.multipleOf(1000));
    case 'file':
    case 'urls':
      return text;
    case 'name':
      return name;
    case 'jwt':
      return v.pipe(
        text,
        v.regex(JWT_OPTIONS, 'not of the form jwt,sign-method=RS256,ttl=1000000us'),
      );
    case 'compaction':
      return autoCompaction;
  }
}

type OptionalSchemas<Values> = {
  readonly [Field in keyof Values]: v.ExactOptionalSchema<
    v.GenericSchema<Values[Field]>,
    undefined
  >;
};

function optionalSchemas<Table extends SettingTable>(
  table: Table,
): OptionalSchemas<SettingValues<Table>> {
  const entries = Object.entries(table).map(([field, row]) => [
    field,
    optional(settingSchema(row)),
  ]);
  // Each schema accepts the type of its row.
  return Object.fromEntries(entries) as OptionalSchemas<SettingValues<Table>>;
}

export const CORE_SCHEMAS = optionalSchemas(CORE_SETTINGS);

const settings = { ...CORE_SCHEMAS, settings: optional(v.object(optionalSchemas(EXTRA_SETTINGS))) };

/** Settings for every member of a run. */
export const sharedSettingsSchema: v.GenericSchema<unknown, FlatSettings> = v.strictObject(
  Object.fromEntries(SHARED_SETTINGS.map((s) => [s.field, optional(settingSchema(s))])),
);

/** Flags of a `launch` command. */
export const launchFlagsSchema = v.object({
  name,
  dataDir: optional(text),
  peerUrls: optional(urls),
  listenPeerUrls: optional(urls),
  clientUrls: optional(urls),
  listenClientUrls: optional(urls),
  initialCluster: optional(
    v.pipe(
      v.array(v.object({ name: text, peerUrls: urls })),
      v.minLength(1),
      v.maxLength(CLUSTER_MAX),
    ),
  ),
  initialClusterToken: optional(text),
  initialClusterState: optional(v.picklist(['new', 'existing'])),
  forceNewCluster: optional(v.boolean()),
  ...settings,
}) satisfies v.GenericSchema<unknown, LaunchFlags>;

/** Flag changes in a `start-member` command. */
export const launchChangesSchema = v.object({
  ...settings,
  forceNewCluster: optional(v.boolean()),
}) satisfies v.GenericSchema<unknown, GivenSettings>;
