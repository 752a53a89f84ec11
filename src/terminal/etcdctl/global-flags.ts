/** The flags that every etcdctl command accepts. */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';

const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    name: 'cacert',
    type: 'string',
    defaultValue: '',
    usage: 'file of the authorities whose servers are trusted',
  },
  {
    name: 'cert',
    type: 'string',
    defaultValue: '',
    usage: 'file of a certificate to show to the server',
  },
  {
    name: 'command-timeout',
    type: 'duration',
    defaultValue: '5s',
    usage: 'how long a short command may take',
  },
  { name: 'debug', type: 'bool', defaultValue: 'false', usage: 'print the settings first' },
  {
    name: 'dial-timeout',
    type: 'duration',
    defaultValue: '2s',
    usage: 'accepted and without effect',
  },
  {
    name: 'discovery-srv',
    shorthand: 'd',
    type: 'string',
    defaultValue: '',
    usage: 'domain whose SRV records name the endpoints',
  },
  {
    name: 'discovery-srv-name',
    type: 'string',
    defaultValue: '',
    usage: 'added to the name of the service',
  },
  {
    name: 'endpoints',
    type: 'strings',
    defaultValue: '127.0.0.1:2379',
    usage: 'where members answer clients',
  },
  {
    name: 'hex',
    type: 'bool',
    defaultValue: 'false',
    usage: 'print keys and values in hexadecimal',
  },
  {
    name: 'insecure-discovery',
    type: 'bool',
    defaultValue: 'true',
    usage: 'take records of endpoints without TLS too',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'bool',
    defaultValue: 'false',
    usage: 'trust every server; needs TLS by another flag',
  },
  {
    name: 'insecure-transport',
    type: 'bool',
    defaultValue: 'true',
    usage: 'no TLS, unless certificates are given',
  },
  {
    name: 'keepalive-time',
    type: 'duration',
    defaultValue: '2s',
    usage: 'accepted and without effect',
  },
  {
    name: 'keepalive-timeout',
    type: 'duration',
    defaultValue: '6s',
    usage: 'accepted and without effect',
  },
  { name: 'key', type: 'string', defaultValue: '', usage: 'file of the key of --cert' },
  { name: 'password', type: 'string', defaultValue: '', usage: 'password of --user' },
  { name: 'user', type: 'string', defaultValue: '', usage: 'name[:password] to log in with' },
  {
    name: 'write-out',
    shorthand: 'w',
    type: 'string',
    defaultValue: 'simple',
    usage: 'output format: fields, json, protobuf, simple, table',
  },
];

/** Added in 3.6. */
const SIZE_FLAGS: readonly FlagSpec[] = [
  {
    name: 'max-recv-bytes',
    type: 'int64',
    defaultValue: '0',
    usage: 'largest answer to a single call; 0: any',
  },
  {
    name: 'max-request-bytes',
    type: 'int64',
    defaultValue: '0',
    usage: 'largest request of a single call; 0: 2 MiB',
  },
];

/** Added in 3.7. */
const TOKEN_FLAG: FlagSpec = {
  name: 'auth-jwt-token',
  type: 'string',
  defaultValue: '',
  usage: 'token to send instead of logging in with --user',
};

/** Returns a release's global flags, in the order of etcdctl's help. */
export function globalFlags(profile: string): readonly FlagSpec[] {
  const { hasSizeFlags, hasTokenFlag } = clientRules(profile);
  return [
    ...GLOBAL_FLAGS,
    ...(hasSizeFlags ? SIZE_FLAGS : []),
    ...(hasTokenFlag ? [TOKEN_FLAG] : []),
  ].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
