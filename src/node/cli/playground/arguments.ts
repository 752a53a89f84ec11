/** Command-line parsing for `etcd-playground`. */

import { parseArgs, type ParseArgsConfig } from 'node:util';

import { errorMessage } from '#base/error-message.ts';
import type { RunOptionsInput } from '#terminal/sim-command.ts';
import { DEFAULT_PROFILE, PROFILE_CHOICES_TEXT, profileOf, releaseOf } from '#base/etcd-version.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import {
  TLS_FLAGS,
  tlsOptionsError,
  tlsOptionsOf,
  type TlsOptions,
} from '#node/server/tls/options.ts';
import {
  CHAOS_FLAGS,
  readChaosArguments,
  type ChaosArguments,
} from '#node/cli/playground/chaos-arguments.ts';
import { splitEtcdFlags } from '#node/cli/playground/etcd-arguments.ts';
import { SUBCOMMANDS } from '#node/cli/subcommand-table.ts';

export interface HeadlessArguments {
  readonly type: 'headless';
  /** Scenario file. If undefined, the cluster runs without faults. */
  readonly file: string | undefined;
  /** Cluster options from the command line. A `clientPort` of 0 picks a free port. */
  readonly cluster: RunOptionsInput;
  readonly fast?: true;
  readonly tls?: TlsOptions | undefined;
  /** etcd's own flags. They are checked later, because the scenario may choose the version. */
  readonly flags?: readonly string[];
  readonly chaos?: ChaosArguments;
  readonly trace: string | undefined;
  readonly save: string | undefined;
  /** Whether to print the cluster's addresses as a line of JSON. */
  readonly json?: true;
  /** Command to run alongside the cluster. If empty, the cluster runs until it is stopped. */
  readonly command: readonly string[];
}

type AccessArguments = Readonly<Partial<Record<keyof typeof ACCESS, string | undefined>>>;
type Environment = Readonly<Record<string, string | undefined>>;

export interface SiteArguments {
  readonly type: 'site';
  readonly host: string;
  /** Undefined for the default port. */
  readonly port: number | undefined;
  /**
   * Client port of the first member. Use 0 for a free port, or undefined to keep the page's
   * setting.
   */
  readonly clientPort: number | undefined;
  readonly open: boolean;
  /** Endpoints of a remote cluster to show. If undefined, the page simulates its own. */
  readonly attach?: readonly string[] | undefined;
  /** Whether pages may modify remote clusters. */
  readonly write: boolean;
  /** Certificate files and credentials for that cluster. */
  readonly access?: AccessArguments | undefined;
}

export type Arguments =
  | { readonly type: 'help' | 'version' }
  | HeadlessArguments
  | SiteArguments
  | { readonly type: 'error'; readonly message: string };

const HEADLESS = {
  seed: { type: 'string' },
  nodes: { type: 'string' },
  profile: { type: 'string' },
  'enable-v2': { type: 'boolean' },
  fast: { type: 'boolean' },
  trace: { type: 'string' },
  save: { type: 'string' },
  ...TLS_FLAGS,
  ...CHAOS_FLAGS,
  json: { type: 'boolean' },
} as const;
/** Flag names match etcdctl's. */
const ACCESS = {
  cacert: { type: 'string' },
  cert: { type: 'string' },
  key: { type: 'string' },
  user: { type: 'string' },
  password: { type: 'string' },
} as const;
const SITE = {
  port: { type: 'string' },
  host: { type: 'string' },
  'no-open': { type: 'boolean' },
  attach: { type: 'string' },
  write: { type: 'boolean' },
  ...ACCESS,
} as const;
/** Loopback addresses. */
const LOCAL = ['127.0.0.1', 'localhost', '::1'];
export const OPTIONS = {
  headless: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean' },
  'client-port': { type: 'string' },
  ...HEADLESS,
  ...SITE,
} as const satisfies ParseArgsConfig['options'];

const NODES_MAX = 9;
const CLIENT_PORT_MAX = 64_000;
const PORT_MAX = 65_535;

class UsageError extends Error {}

function parseIntegerFlag(
  name: string,
  text: string | undefined,
  min: number,
  max: number,
): number | undefined {
  if (text === undefined) return undefined;
  const value = /^\d{1,16}$/.test(text) ? Number(text) : NaN;
  if (!(value >= min && value <= max))
    throw new UsageError(
      `--${name} must be an integer between ${min} and ${max}, got ${JSON.stringify(text)}`,
    );
  return value;
}

/** Reads a flag or its ETCDCTL_ variable. As in etcdctl, an empty variable counts as unset. */
function flagOrVariable(
  name: keyof AccessArguments,
  flags: AccessArguments,
  env: Environment,
): string | undefined {
  const variable = `ETCDCTL_${name.toUpperCase()}`;
  const [flag, inherited] = [flags[name], env[variable] === '' ? undefined : env[variable]];
  if (flag === '') throw new UsageError(`--${name} must not be empty`);
  if (flag !== undefined && inherited !== undefined && flag !== inherited)
    throw new UsageError(
      `--${name} conflicts with ${variable}. Remove the flag or unset the variable.`,
    );
  return flag ?? inherited;
}

function accessOf(flags: AccessArguments, env: Environment): AccessArguments {
  const read = (name: keyof AccessArguments): string | undefined =>
    flagOrVariable(name, flags, env);
  const files = { cacert: read('cacert'), cert: read('cert'), key: read('key') };
  if ((files.cert === undefined) !== (files.key === undefined))
    throw new UsageError('--cert and --key must be used together');
  const [user, password] = [read('user'), read('password')];
  if (user === undefined) {
    if (flags.password !== undefined) throw new UsageError('--password needs --user');
    return files;
  }
  // As in etcdctl, a separate password makes any colon part of the name.
  if (password !== undefined) return { ...files, user, password };
  const [, name, inline] = /^([^:]+):(.+)$/s.exec(user) ?? [];
  if (name === undefined)
    throw new UsageError(
      '--user needs a name and a password. Set ETCDCTL_PASSWORD, or use NAME:PASSWORD.',
    );
  return { ...files, user: name, password: inline };
}

function attachOf(
  text: string,
  flags: AccessArguments,
  env: Environment,
): Pick<SiteArguments, 'attach' | 'access'> {
  const access = accessOf(flags, env);
  const requiresTls = /^(?:0|f|false)$/i.test(env['ETCDCTL_INSECURE_TRANSPORT'] ?? '');
  try {
    return {
      attach: readEndpoints(text, {
        ca: access.cacert,
        cert: access.cert,
        key: access.key,
        requiresTls,
      }),
      access,
    };
  } catch (error) {
    throw new UsageError(`--attach: ${errorMessage(error)}`);
  }
}

/**
 * Reads the words after the command's name.
 * @param env supplies the ETCDCTL_ variables for `--attach`
 */
export function readArguments(args: readonly string[], env: Environment = {}): Arguments {
  const cut = args.indexOf('--');
  const command = cut === -1 ? [] : args.slice(cut + 1);
  const { own, flags } = splitEtcdFlags(cut === -1 ? args : args.slice(0, cut), OPTIONS);
  try {
    const { values, positionals } = parseArgs({
      args: own,
      options: OPTIONS,
      allowPositionals: true,
      strict: true,
    });
    if (values.help === true) return { type: 'help' };
    if (values.version === true) return { type: 'version' };
    const isHeadless = values.headless === true;
    const misplaced = Object.keys(isHeadless ? SITE : HEADLESS).find((name) =>
      Object.hasOwn(values, name),
    );
    if (misplaced !== undefined)
      throw new UsageError(
        `--${misplaced} ${isHeadless ? 'cannot be used with --headless' : 'needs --headless'}`,
      );
    const clientPort = parseIntegerFlag('client-port', values['client-port'], 0, CLIENT_PORT_MAX);
    if (!isHeadless) {
      if (flags.length > 0)
        throw new UsageError(`${flags[0]} is a flag of etcd, and needs --headless`);
      const [extra = command[0]] = positionals;
      if (extra !== undefined)
        throw new UsageError(`${JSON.stringify(extra)}: files and commands need --headless`);
      const host = values.host ?? '127.0.0.1';
      const { attach, access } =
        values.attach === undefined ? {} : attachOf(values.attach, values, env);
      if (attach !== undefined && !LOCAL.includes(host))
        throw new UsageError(
          '--attach cannot be combined with --host, because a real cluster is only shown on this machine',
        );
      const accessFlag = Object.keys(ACCESS).find((name) => Object.hasOwn(values, name));
      if (attach === undefined && accessFlag !== undefined)
        throw new UsageError(`--${accessFlag} needs --attach`);
      return {
        type: 'site',
        host,
        port: parseIntegerFlag('port', values.port, 0, PORT_MAX),
        clientPort,
        open: values['no-open'] !== true,
        attach,
        write: values.write === true,
        ...(access === undefined ? {} : { access }),
      };
    }
    if (positionals.length > 1)
      throw new UsageError(
        `unexpected argument ${JSON.stringify(positionals[1])}: pass only one scenario file`,
      );
    if (cut !== -1 && command.length === 0) throw new UsageError('a command must follow --');
    const profile = profileOf(values.profile);
    if (values.profile !== undefined && profile === undefined)
      throw new UsageError(
        `--profile must be ${PROFILE_CHOICES_TEXT}, got ${JSON.stringify(values.profile)}`,
      );
    if (values['enable-v2'] === true && profile !== undefined && !releaseOf(profile).hasV2)
      throw new UsageError(
        `--enable-v2 is not available in etcd ${releaseOf(profile).api}, which has no v2 API. Use --profile 3.5.`,
      );
    const tls = tlsOptionsOf(values);
    const tlsError = tls && flags.length === 0 ? tlsOptionsError(tls) : undefined;
    if (tlsError !== undefined) throw new UsageError(tlsError);
    const cluster = {
      seed: parseIntegerFlag('seed', values.seed, 0, Number.MAX_SAFE_INTEGER),
      nodes: parseIntegerFlag('nodes', values.nodes, 1, NODES_MAX),
      profile,
      enableV2: values['enable-v2'],
      clientPort,
    };
    const chaos = readChaosArguments(values, cluster.seed, command);
    if (typeof chaos === 'string') throw new UsageError(chaos);
    return {
      type: 'headless',
      ...(chaos === undefined ? {} : { chaos }),
      file: positionals[0],
      cluster: Object.fromEntries(
        Object.entries(cluster).filter(([, value]) => value !== undefined),
      ),
      ...(values.fast === true ? { fast: true } : {}),
      ...(tls === undefined ? {} : { tls }),
      ...(flags.length === 0 ? {} : { flags }),
      trace: values.trace,
      save: values.save,
      ...(values.json === true ? { json: true } : {}),
      command,
    };
  } catch (error) {
    if (error instanceof UsageError || (error instanceof TypeError && 'code' in error))
      return { type: 'error', message: error.message };
    throw error;
  }
}

export const USAGE = `Usage:
  etcd-playground [--port N] [--host ADDRESS] [--no-open]
      Serve the playground and open it in a browser. While the page is open, etcdctl and
      other clients can connect to its cluster at 127.0.0.1:2379, 2479, 2579, …

  etcd-playground --attach ENDPOINTS [--write] [--client-port N]
      Show the members, leader, indexes, sizes and keys of a real cluster. Read-only by default.
      ENDPOINTS uses the etcdctl format: http://127.0.0.1:2379,http://127.0.0.1:2479

  etcd-playground --headless [FILE] [-- COMMAND …]
      Run a simulated cluster without a browser, serving clients at 127.0.0.1:2379, 2479, 2579, …
      FILE is a scenario whose faults are injected in real time. If COMMAND is given, run it
      against the cluster and exit with its exit code.

  etcd-playground --headless --chaos [--seeds A..B] [FILE] -- COMMAND …
      Run COMMAND once per seed, against a new cluster with random faults. Stop at the first
      failure, list its faults and save the run.

  etcd-playground SUBCOMMAND …
      Run one of the tools below. For its options, run etcd-playground SUBCOMMAND --help.

Subcommands:
${SUBCOMMANDS.map(({ name, summary }) => `  ${name.padEnd(18)}${summary}`).join('\n')}

Client ports:
  --client-port N   client port of the first member (default 2379); each further member adds 100
                    0 picks free ports, which is the default for a copy of an attached cluster

Page:
  --port N          port to serve on (default 5170, or 5173 with npm start; the next free port if in use)
  --host ADDRESS    address to serve on (default 127.0.0.1, reachable only from this machine)
  --no-open         do not open a browser

Headless:
  --seed N          random seed (default 1)
  --nodes N         number of members, 1 to 9 (default 3)
  --profile V       etcd version: ${PROFILE_CHOICES_TEXT} (default ${DEFAULT_PROFILE})
  --enable-v2       also serve the v2 API
  --fast            answer as fast as possible, without simulated network or disk latency
  --json            when ready, print one line with the endpoints and the control address
  --save FILE       on exit, save the run as a scenario that replays without the clients;
                    it starts at the last reset, so earlier tests are not saved
  --trace FILE      write the trace to FILE
  etcd's own flags, such as --auth-token-ttl=2 or --quota-backend-bytes 65536, apply to every member.
  A flag that has no effect here prints a warning.

Headless with TLS (the flags are etcd's):
  --cert-file FILE, --key-file FILE
                    serve clients over TLS with this certificate and key
  --auto-tls        serve clients over TLS with a self-signed certificate
  --trusted-ca-file FILE
                    require client certificates issued by this CA
  --client-cert-auth
                    use the Common Name of a client's certificate as its user name
  --client-crl-file FILE
                    reject the client certificates in this revocation list
  --tls-min-version V, --tls-max-version V
                    TLS1.2 or TLS1.3
  --cipher-suites LIST
                    allowed TLS 1.2 cipher suites, separated by commas

Headless with --chaos:
  --seeds A..B      seeds to run (default 1..20); --seed N runs only one
  --timeout D       fail a seed if COMMAND runs for longer than this (default 10m)
  --save FILE       where to save the failing run (default chaos-seed-N.play)

Attached:
  --write           allow changes to real clusters; the page asks you to confirm each command
  --cacert FILE     verify server certificates with this CA bundle
  --cert FILE, --key FILE
                    client certificate and key
  --user NAME[:PASSWORD], --password PASSWORD
                    authenticate as NAME
  ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY, ETCDCTL_USER and ETCDCTL_PASSWORD can replace these flags.

  --help, --version
`;
