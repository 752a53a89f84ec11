/** fast-check arbitraries for every type of simulator command. */

import * as fc from 'fast-check';
import * as v from 'valibot';

import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { FlagKind } from '#terminal/play/play-flags.ts';
import type { Fault, Field, Fields } from '#sim/faults/definition.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { FAULTS } from '#sim/faults/registry.ts';
import { DECISIONS, takesIndex } from '#base/manual-action.ts';
import type { SettingValue } from '#etcd/api/settings/definition.ts';
import {
  nestSettings,
  SETTINGS,
  type FlatSettings,
  type Setting,
} from '#etcd/api/settings/values.ts';
import { START_SETTINGS } from '#terminal/play/play-settings.ts';

const name = fc.oneof(
  fc.stringMatching(/^[A-Za-z0-9][A-Za-z0-9._-]{0,8}$/),
  fc.constantFrom('etcd-1', 'etcd-2', 'leader', 'followers', 'all', 'you'),
);
const nodes = fc
  .uniqueArray(name, { minLength: 1, maxLength: 3 })
  .map((list): readonly string[] => list);
const text = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 12 }),
  fc.string(),
  fc.constantFrom('', '--end', '#', 'a\nb', "it's", '\ud800', '$x `y` "z" \\'),
);
const process = fc.oneof(name, fc.constantFrom('main/1', 'a b', "q'"));
const micros = fc.nat(60_000_000);
const latency = fc.tuple(micros, micros, fc.boolean()).map(([a, b, spiky]) => ({
  minMicros: Math.min(a, b),
  maxMicros: Math.max(a, b),
  ...(spiky ? { spiky: true as const } : {}),
}));
const share = fc.nat(1_000_000).map((n) => n / 10_000 / 100);
const optional = <T extends Record<string, fc.Arbitrary<unknown>>>(fields: T) =>
  fc.record(fields, { requiredKeys: [], noNullPrototype: true });
const path = fc.string({ unit: 'binary', maxLength: 10 }).map((rest) => `/${rest}`);
const url = fc.constantFrom('http://127.0.0.1:2380', 'http://localhost:1', 'http://10.0.0.1:2379');
const urls = fc.array(url, { minLength: 1, maxLength: 3 });

const autoCompaction = fc.oneof(
  fc.constant({ mode: 'off' } as const),
  fc.record(
    {
      mode: fc.constant('periodic' as const),
      retentionMicros: fc.integer({ min: 1000, max: 10 ** 10 }),
    },
    { noNullPrototype: true },
  ),
  fc.record(
    {
      mode: fc.constant('revision' as const),
      retentionRevisions: fc.integer({ min: 1, max: 10 ** 9 }),
    },
    { noNullPrototype: true },
  ),
);

function anySettingValue(setting: Setting, least: number): fc.Arbitrary<SettingValue> {
  switch (setting.type) {
    case 'bool':
    case 'choice':
    case 'gate':
      return fc.boolean();
    case 'uint':
    case 'int':
    case 'duration':
      return fc.integer({ min: Math.max(least, setting.range[0]), max: setting.range[1] });
    case 'millis':
      return fc
        .integer({ min: setting.range[0] / 1000, max: setting.range[1] / 1000 })
        .map((millis) => millis * 1000);
    case 'name':
      return fc.constant('experimental-memory-mlock');
    case 'jwt':
      return fc.constant('jwt,sign-method=RS256,ttl=1000000us');
    case 'file':
      return fc.constantFrom('server.pem', '/home/you/a b.pem');
    case 'urls':
      return urls.map((list) => list.join(','));
    case 'compaction':
      return autoCompaction;
  }
}

/**
 * Generates values for a few of the settings. With more, most members would fail to start.
 * @param least The smallest number that the command's flags can express.
 */
export const anySettings = (
  settings: readonly Setting[],
  least = -Infinity,
): fc.Arbitrary<FlatSettings> =>
  fc
    .array(
      fc.oneof(...settings.map((s) => fc.tuple(fc.constant(s.field), anySettingValue(s, least)))),
    )
    .map((entries) => Object.fromEntries(entries));

const launch = fc
  .tuple(
    name,
    optional({
      dataDir: fc.constantFrom('/home/you/a b.etcd', 'x.etcd'),
      peerUrls: urls,
      listenPeerUrls: urls,
      initialCluster: fc.uniqueArray(
        fc.record({ name, peerUrls: urls }, { noNullPrototype: true }),
        {
          minLength: 1,
          maxLength: 3,
          selector: (member) => member.name,
        },
      ),
      initialClusterToken: fc.constantFrom('t', 'a token'),
      initialClusterState: fc.constantFrom('new' as const, 'existing' as const),
      forceNewCluster: fc.boolean(),
      clientUrls: urls,
    }),
    anySettings(SETTINGS),
  )
  .map(([own, flags, settings]): SimCommand => ({
    type: 'launch',
    flags: { name: own, ...flags, ...nestSettings(settings) },
  }));

const event = fc.integer({ min: 1, max: 10 ** 9 });

const FLAG_VALUES: Readonly<Record<FlagKind, fc.Arbitrary<unknown>>> = {
  switch: fc.boolean(),
  time: micros,
  jump: fc.integer({ min: -1e12, max: 1e12 }),
  latency,
  percent: share,
  count: fc.nat(1_000_000),
  'count-or-off': fc.oneof(fc.nat(1_000_000), fc.constant(false)),
  place: fc.oneof(fc.nat(1_000_000), fc.constant('random')),
  bandwidth: fc.nat(1_000_000),
  rate: fc.integer({ min: 1, max: 9999 }).map((rate) => rate / 100),
  text: fc.stringMatching(/^[^\0]{1,40}$/u),
};

/** Values by field name, for positional arguments and for text flags with a restricted format. */
const FIELD_VALUES: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  etcd: fc.constantFrom(...PROFILES),
  nodes,
  client: fc.constant('shop'),
  at: fc.constant('walBeforeSync'),
  corruptFile: fc.constantFrom('wal', 'snap', 'wal/0000000000000000-0000000000000000.wal'),
  sides: fc
    .uniqueArray(name, { minLength: 1, maxLength: 5 })
    .map((list) => (list.length > 2 ? [list.slice(0, 2), list.slice(2)] : [list])),
  from: name,
  to: name,
};

const choicesSchema = v.object({ type: v.literal('picklist'), options: v.array(v.string()) });

function anyValue(key: string, field: Field): fc.Arbitrary<unknown> {
  const choices = 'wrapped' in field ? field.wrapped : field;
  if (field.entries) return anyValues(field.entries);
  if (field.type === 'boolean') return fc.boolean();
  if (v.is(choicesSchema, choices)) return fc.constantFrom(...choices.options);
  const values = FIELD_VALUES[key] ?? (field.flag && FLAG_VALUES[field.flag.kind]);
  if (values === undefined) throw new Error(`Add the field ${key} to FIELD_VALUES.`);
  return values.filter((value) => v.is(field, value));
}

const anyValues = (fields: Fields): fc.Arbitrary<Record<string, unknown>> =>
  fc.record(
    Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, anyValue(key, field)])),
    {
      requiredKeys: Object.keys(fields).filter((key) => fields[key]?.flag === undefined),
      noNullPrototype: true,
    },
  );

/** Faults whose fields depend on each other. */
const CUSTOM_FAULTS: Readonly<Record<string, fc.Arbitrary<SimCommand>>> = {
  message: fc.oneof(
    fc
      .tuple(event, fc.constantFrom('drop' as const, 'duplicate' as const, 'deliver' as const))
      .map(([id, action]): SimCommand => ({ type: 'message', event: id, action, delayMicros: 0 })),
    fc.tuple(event, micros).map(([id, delayMicros]): SimCommand => ({
      type: 'message',
      event: id,
      action: 'delay',
      delayMicros,
    })),
  ),
  decide: fc
    .tuple(event, fc.constantFrom(...DECISIONS), fc.nat(10 ** 9))
    .map(([id, does, index]): SimCommand => ({
      type: 'decide',
      event: id,
      does,
      ...(takesIndex(does) ? { index } : {}),
    })),
};

/** Generates a fault's commands from its definition. */
const anyFault = (fault: Fault): fc.Arbitrary<SimCommand> =>
  CUSTOM_FAULTS[fault.type] ??
  anyValues(fault.fields)
    // The values were generated from the fault's fields.
    .map((values) => ({ type: fault.type, ...values }) as SimCommand)
    .filter((command) => fault.checkFlags?.(command) === undefined)
    .filter((command) => command.type !== 'link' || command.from !== command.to);

/**
 * Any simulator command that the schema allows. Some use the member, role and client names of a
 * real run.
 */
export const anySimCommand: fc.Arbitrary<SimCommand> = fc.oneof(
  ...FAULTS.map(anyFault),
  launch,
  fc
    .tuple(name, fc.boolean(), anySettings(START_SETTINGS, 0))
    .map(([node, forceNewCluster, settings]): SimCommand => ({
      type: 'start-member',
      node,
      changes: { forceNewCluster, ...nestSettings(settings) },
    })),
  fc
    .record(
      {
        process,
        client: name,
        argv: fc
          .array(text, { maxLength: 4 })
          .map((words): readonly string[] => ['etcdctl', ...words]),
        env: fc.dictionary(fc.stringMatching(/^[A-Z_]{1,6}$/), text, {
          maxKeys: 3,
          noNullPrototype: true,
        }),
        stdin: fc.option(text, { nil: undefined }),
        columns: fc.nat(200),
      },
      { noNullPrototype: true },
    )
    .map((start): SimCommand => ({ type: 'start', ...start })),
  fc
    .tuple(process, text, fc.boolean())
    .map(([to, data, end]): SimCommand => ({ type: 'stdin', process: to, data, end })),
  fc
    .tuple(process, fc.constantFrom('INT' as const, 'TERM' as const, 'KILL' as const))
    .map(([to, signal]): SimCommand => ({ type: 'signal', process: to, signal })),
  fc
    .tuple(
      fc.constantFrom(
        'write' as const,
        'append' as const,
        'remove' as const,
        'mkdir' as const,
        'rename' as const,
      ),
      path,
      text,
      fc.boolean(),
    )
    .map(([action, at, content, base64]): SimCommand => ({
      type: 'file',
      path: at,
      text: content,
      base64,
      action,
    })),
);
