/** The flags that every etcdctl command accepts. */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';

const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    name: 'cacert',
    type: 'string',
    defaultValue: '',
    usage: 'CA file for verifying server certificates',
  },
  {
    name: 'cert',
    type: 'string',
    defaultValue: '',
    usage: 'TLS client certificate file',
  },
  {
    name: 'command-timeout',
    type: 'duration',
    defaultValue: '5s',
    usage: 'time limit for commands that are not long-running',
  },
  { name: 'debug', type: 'bool', defaultValue: 'false', usage: 'print the settings first' },
  {
    name: 'dial-timeout',
    type: 'duration',
    defaultValue: '2s',
    usage: 'time limit for authenticating when the client connects',
  },
  {
    name: 'discovery-srv',
    shorthand: 'd',
    type: 'string',
    defaultValue: '',
    usage: 'domain for discovering endpoints from SRV records',
  },
  {
    name: 'discovery-srv-name',
    type: 'string',
    defaultValue: '',
    usage: 'suffix of the SRV service name',
  },
  {
    name: 'endpoints',
    type: 'strings',
    defaultValue: '127.0.0.1:2379',
    usage: 'client addresses of the members',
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
    usage: 'also accept SRV records of non-TLS endpoints',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'bool',
    defaultValue: 'false',
    usage: 'do not verify server certificates; does not enable TLS',
  },
  {
    name: 'insecure-transport',
    type: 'bool',
    defaultValue: 'true',
    usage: 'connect without TLS unless certificates are given',
  },
  {
    name: 'keepalive-time',
    type: 'duration',
    defaultValue: '2s',
    usage:
      'with several endpoints, idle time before a member is pinged; at least 10s, or 0 for never',
  },
  {
    name: 'keepalive-timeout',
    type: 'duration',
    defaultValue: '6s',
    usage: 'with several endpoints, time to wait for a ping reply before leaving the member',
  },
  { name: 'key', type: 'string', defaultValue: '', usage: 'private key file for --cert' },
  { name: 'password', type: 'string', defaultValue: '', usage: 'password for --user' },
  { name: 'user', type: 'string', defaultValue: '', usage: 'authenticate as name[:password]' },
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
    usage: 'maximum response size in bytes; 0 means unlimited',
  },
  {
    name: 'max-request-bytes',
    type: 'int64',
    defaultValue: '0',
    usage: 'maximum request size in bytes; 0 means 2 MiB',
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
