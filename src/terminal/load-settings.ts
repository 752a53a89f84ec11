/** The settings of `play traffic start` and the command lines of the clients it starts. */

import { elementAt } from '#base/assert.ts';

/** The kinds of requests a load client can send. */
export const LOAD_KINDS = ['put', 'get', 'list', 'del', 'txn', 'watch', 'lease'] as const;
export type LoadKind = (typeof LOAD_KINDS)[number];

export interface LoadSettings {
  readonly clients: number;
  /** Requests per second across all clients. */
  readonly rate: number;
  readonly mix: LoadMix;
  /** Number of distinct keys. */
  readonly keys: number;
  /** Value size in bytes. */
  readonly size: number;
  readonly prefix: string;
  /** The member that all clients connect to. If undefined, members are assigned round-robin. */
  readonly through: string | undefined;
  /** `NAME:PASSWORD`, if the clients log in. */
  readonly login?: string;
}

export type LoadMix = readonly (readonly [kind: LoadKind, weight: number])[];

export const LOAD_DEFAULTS: LoadSettings = {
  clients: 4,
  rate: 50,
  mix: [
    ['put', 50],
    ['get', 40],
    ['txn', 10],
  ],
  keys: 100,
  size: 64,
  prefix: 'load/',
  through: undefined,
};

export const LOAD_PROGRAM = 'traffic-client';

export const LOAD_LIMITS = { clients: 32, rate: 5000, keys: 100_000, size: 65_536 } as const;

const isKind = (text: string): text is LoadKind => LOAD_KINDS.some((kind) => kind === text);

/** Parses a mix such as `put:50,get:40,txn:10`. Returns undefined if it is invalid. */
export function parseMix(text: string): LoadMix | undefined {
  const mix: (readonly [LoadKind, number])[] = [];
  for (const part of text.split(',')) {
    const match = /^([a-z]+)(?::(\d{1,4}))?$/.exec(part);
    if (match === null) return undefined;
    const kind = elementAt(match, 1);
    const weight = Number(match[2] ?? 1);
    if (!isKind(kind) || mix.some(([known]) => known === kind)) return undefined;
    if (weight > 0) mix.push([kind, weight]);
  }
  return mix.length === 0 ? undefined : mix;
}

export const formatLoadMix = (mix: LoadMix): string =>
  mix.map(([kind, weight]) => `${kind}:${weight}`).join(',');

/** Formats the settings as a `play traffic start` command, without the login. */
export function formatLoadCommand({
  clients,
  rate,
  mix,
  keys,
  size,
  prefix,
  through,
}: LoadSettings): string {
  const more = [
    ...(prefix === LOAD_DEFAULTS.prefix ? [] : [`--prefix ${prefix}`]),
    ...(through === undefined ? [] : [`--through ${through}`]),
  ];
  return [
    `play traffic start --clients ${clients} --rate ${rate} --mix ${formatLoadMix(mix)} --keys ${keys} --size ${size}`,
    ...more,
  ].join(' ');
}

/**
 * Returns the command line of a load client, numbered from 1. The last argument is its label in the
 * cluster view.
 */
export function loadArgv(
  settings: LoadSettings,
  client: number,
  endpoints: readonly string[],
  seed: number,
): readonly string[] {
  const { clients, rate, mix, keys, size, prefix } = settings;
  return [
    LOAD_PROGRAM,
    `--endpoints=${endpoints.join(',')}`,
    `--client=${client}`,
    `--clients=${clients}`,
    `--rate=${rate}`,
    `--keys=${keys}`,
    `--size=${size}`,
    `--prefix=${prefix}`,
    `--mix=${formatLoadMix(mix)}`,
    `--seed=${seed}`,
    ...(settings.login === undefined ? [] : [`--user=${settings.login}`]),
    `--line=${formatLoadCommand(settings)}`,
    `${rate}/s`,
  ];
}

/** Returns the value of the `--name=` argument. */
export function argvFlag(argv: readonly string[], name: string): string | undefined {
  const head = `--${name}=`;
  return argv.find((word) => word.startsWith(head))?.slice(head.length);
}
