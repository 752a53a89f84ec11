/**
 * `openssl x509` and `openssl verify`, which runbooks use to inspect certificates (created by `play
 * certs`), plus `rand` and `base64`.
 */

import { elementAt } from '#base/assert.ts';
import { sha1 } from '@noble/hashes/legacy.js';

import { readOptions, unsupported, type Options } from '#terminal/shell/commands/options.ts';
import { calendar } from '#terminal/text/dates.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import { readAll } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { openDevice } from '#terminal/shell/words/random.ts';
import { base64 } from '#base/text/base64.ts';
import { fromUtf8, toHex, utf8 } from '#base/bytes.ts';
import {
  decodeCertificateBlock,
  encodeCertificatePem,
  isCertificateBlock,
  pemBlocks,
  type Certificate,
  type DistinguishedName,
} from '#base/tls/certificate.ts';
import { readAuthorities } from '#base/tls/files.ts';
import { verifyLikeOpenSsl, type CertificateError } from '#base/tls/verify.ts';

const nameText = ({ common, organization }: DistinguishedName): string =>
  [
    ...(organization === '' ? [] : [`O = ${organization}`]),
    ...(common === '' ? [] : [`CN = ${common}`]),
  ].join(', ');

/** Formats a date like `Dec 22 07:42:55 2026 GMT`. */
function dateText(seconds: number): string {
  const c = calendar(seconds * 1000);
  return `${c.monthName} ${String(c.day).padStart(2)} ${c.hour}:${c.minute}:${c.second} ${c.year} GMT`;
}

const otherNames = ({ dnsNames, addresses }: Certificate): string =>
  [
    ...dnsNames.map((name) => `DNS:${name}`),
    ...addresses.map((address) => `IP Address:${address}`),
  ].join(', ');

const extension = (certificate: Certificate, indent = ''): string => {
  const names = otherNames(certificate);
  return names === '' ? '' : `${indent}X509v3 Subject Alternative Name: \n${indent}    ${names}\n`;
};

const pairs = (hex: string): string => (hex.toUpperCase().match(/../g) ?? []).join(':');

function whole(c: Certificate): string {
  return (
    `Certificate:\n    Data:\n        Version: 3 (0x2)\n        Serial Number:\n            ${pairs(c.serial).toLowerCase()}\n` +
    `        Issuer: ${nameText(c.issuer)}\n        Validity\n            Not Before: ${dateText(c.notBefore)}\n            Not After : ${dateText(c.notAfter)}\n` +
    `        Subject: ${nameText(c.subject)}\n        X509v3 extensions:\n            X509v3 Basic Constraints: critical\n                CA:${c.isAuthority ? 'TRUE' : 'FALSE'}\n` +
    extension(c, '            ')
  );
}

/** Output formatters by option name. */
const FIELDS: Readonly<Record<string, (c: Certificate) => string>> = {
  subject: (c) => `subject=${nameText(c.subject)}\n`,
  issuer: (c) => `issuer=${nameText(c.issuer)}\n`,
  startdate: (c) => `notBefore=${dateText(c.notBefore)}\n`,
  enddate: (c) => `notAfter=${dateText(c.notAfter)}\n`,
  dates: (c) => `notBefore=${dateText(c.notBefore)}\nnotAfter=${dateText(c.notAfter)}\n`,
  serial: (c) => `serial=${c.serial.toUpperCase()}\n`,
  fingerprint: (c) => `SHA1 Fingerprint=${pairs(toHex(sha1(utf8(encodeCertificatePem(c)))))}\n`,
  text: whole,
};

function* load<W>(frame: ExecContext<W>, path: string | undefined): Task<string | undefined, W> {
  if (path === undefined) return fromUtf8(yield* readAll(frame.streams.stdin));
  const answer = yield* frame.state.shared.host.file({
    type: 'read',
    path: resolvePath(path, frame.state.cwd),
  });
  return answer.type === 'data' ? fromUtf8(answer.data) : undefined;
}

const firstIn = (text: string): Certificate | undefined => {
  const block = pemBlocks(text).find(isCertificateBlock);
  return block === undefined ? undefined : decodeCertificateBlock(block);
};

const nowOf = <W>({ state: { shared } }: ExecContext<W>): number =>
  Math.floor((shared.host.epochMillis() + shared.host.now() / 1000) / 1000);

function* x509<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const shown: ((c: Certificate) => string)[] = [];
  let [path, within, isWhole]: [string | undefined, number | undefined, boolean] = [
    undefined,
    undefined,
    true,
  ];
  for (let i = 0; i < args.length; i++) {
    const name = elementAt(args, i).replace(/^--?/, '');
    const field = Object.hasOwn(FIELDS, name) ? FIELDS[name] : undefined;
    if (field !== undefined) shown.push(field);
    else if (name === 'in') path = args[++i];
    else if (name === 'noout') isWhole = false;
    else if (name === 'checkend') within = Number(args[++i]);
    else if (name === 'inform' || name === 'nameopt' || name === 'certopt') i++;
    else if (name === 'ext') {
      const wanted = args[++i] ?? '';
      shown.push((c) =>
        wanted.includes('subjectAltName') ? extension(c) || 'No extensions in certificate\n' : '',
      );
    } else {
      yield* printError(
        frame,
        `x509: Unknown option or cipher: ${name}\nx509: Use -help for summary.\n`,
      );
      return 1;
    }
  }
  const text = yield* load(frame, path);
  const certificate = text === undefined ? undefined : firstIn(text);
  if (certificate === undefined) {
    const what =
      text === undefined
        ? 'Could not open file or uri for loading certificate from'
        : 'Could not read certificate from';
    yield* printError(frame, `${what} ${path ?? '<stdin>'}\nUnable to load certificate\n`);
    return 1;
  }
  for (const field of shown) yield* print(frame, field(certificate));
  if (within !== undefined) {
    const ends = certificate.notAfter < nowOf(frame) + within;
    yield* print(frame, `Certificate will ${ends ? '' : 'not '}expire\n`);
    return ends ? 1 : 0;
  }
  if (isWhole) yield* print(frame, encodeCertificatePem(certificate));
  return 0;
}

const ERRORS: Readonly<Partial<Record<CertificateError['type'], string>>> = {
  expired: 'error 10 at 0 depth lookup: certificate has expired',
  early: 'error 9 at 0 depth lookup: certificate is not yet valid',
  'unknown-authority': 'error 20 at 0 depth lookup: unable to get local issuer certificate',
};

/** Parses openssl's single-dash long options. */
const optionsOf = (args: readonly string[], names: string): Options =>
  readOptions(
    'openssl',
    args.map((arg) => arg.replace(/^-\b/, '--')),
    '',
    names,
  );

function* verify<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const { flags, rest } = optionsOf(args, 'CAfile: verbose');
  const trusted = flags.has('CAfile') ? yield* load(frame, flags.get('CAfile')) : '';
  const authorities = readAuthorities(trusted ?? '');
  let code = 0;
  for (const path of rest) {
    const certificate = firstIn((yield* load(frame, path)) ?? '');
    if (certificate === undefined) {
      yield* printError(
        frame,
        `Could not open file or uri for loading certificate file from ${path}\n`,
      );
      code = 2;
      continue;
    }
    const known = authorities.type === 'ok' ? authorities.value : [];
    const problem = verifyLikeOpenSsl(certificate, {
      authorities: known,
      now: nowOf(frame),
      host: undefined,
    });
    const text = problem === undefined ? undefined : ERRORS[problem.type];
    if (text === undefined) yield* print(frame, `${path}: OK\n`);
    else {
      yield* printError(
        frame,
        `${nameText(certificate.subject)}\n${text}\nerror ${path}: verification failed\n`,
      );
      code = 2;
    }
  }
  return code;
}

/** Implements `openssl rand` with pseudorandom bytes. */
function* rand<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const { flags, rest } = optionsOf(args, 'hex base64');
  const count = Number(rest[0]);
  if (!(count <= RANDOM_BYTES_MAX))
    throw unsupported('openssl', `rand ${rest.join(' ')}`, 'use head -c N /dev/urandom');
  const bytes = openDevice('/dev/urandom', frame.state).take().subarray(0, count);
  yield* print(
    frame,
    flags.has('hex')
      ? `${toHex(bytes)}\n`
      : flags.has('base64')
        ? base64(bytes).replace(/.{1,64}/g, '$&\n')
        : bytes,
  );
  return 0;
}

const RANDOM_BYTES_MAX = 4096;

function* inBase64<W>(frame: ExecContext<W>, args: readonly string[]): Task<number, W> {
  const { flags, all } = optionsOf(args, 'in: d e A base64');
  return yield* frame.command(
    ['base64', flags.has('d') ? '-d' : flags.has('A') ? '-w0' : '-w64', ...all('in')],
    frame,
  );
}

export const openssl: ShellCommand = function* (frame, [command = '', ...args]) {
  if (command === 'x509') return yield* x509(frame, args);
  if (command === 'verify') return yield* verify(frame, args);
  if (command === 'rand') return yield* rand(frame, args);
  if (command === 'base64' || (command === 'enc' && args.includes('-base64')))
    return yield* inBase64(frame, args);
  yield* printError(
    frame,
    `openssl ${command}: certificates are made with \`play certs\` here; openssl x509 and openssl verify read them\n`,
  );
  return 1;
};
