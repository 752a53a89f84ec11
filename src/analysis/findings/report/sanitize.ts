/**
 * Prepares a diagnosis for publication. It changes the data instead of the finished text, so that
 * commands stay correctly quoted and the advice keeps its own words.
 */

import type { Diagnosis, PastProblem } from '#analysis/findings/diagnosis.ts';
import { proseOf } from '#analysis/findings/report/free-form.ts';
import { Masker } from '#analysis/findings/report/masker.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { escapeRegExp } from '#base/text/escape-regexp.ts';
import {
  CURL_LOGIN_OPTION,
  LOGIN_NAME,
  PASSWORD_NAME,
  URL_PASSWORD,
} from '#base/text/secret-names.ts';

/** `name` is that of the finding's value, if the text is one, or `FREE_FORM` or `LANE`. */
type Rewrite = (text: string, name?: string) => string;

const FREE_FORM = 'free-form evidence';
const LANE = 'member in the timeline';

const problemsIn = ({ findings }: Diagnosis): PastProblem[] =>
  findings.flatMap((finding) => [finding, ...(finding.past ?? [])]);

function rewriteTimeline(incident: Incident, rewrite: Rewrite): Diagnosis['timeline'] {
  const names = new Map(incident.lanes.map(({ member }) => [member, rewrite(member, LANE)]));
  const nameOf = (member: string): string => names.get(member) ?? rewrite(member, LANE);
  const lanes = incident.lanes.map((lane) => ({ ...lane, member: nameOf(lane.member) }));
  const events = incident.events.map((event) => ({
    ...event,
    member: nameOf(event.member),
    toldBy: [],
    ...(event.alarm !== undefined && { alarm: rewrite(event.alarm) }),
  }));
  const dropped = { files: [], clocks: [], elections: [], successions: [], initial: [] };
  return { incident: { ...incident, ...dropped, lanes, events }, quotes: {} };
}

/** Rewrites all text that came from the input, and drops the parts that reports do not show. */
function rewriteText(diagnosis: Diagnosis, rewrite: Rewrite): Diagnosis {
  const all = (texts: readonly string[]): string[] => texts.map((text) => rewrite(text));
  const rewriteProblem = <T extends PastProblem>(problem: T): T => ({
    ...problem,
    member: problem.member === undefined ? undefined : rewrite(problem.member),
    values: Object.fromEntries(
      Object.entries(problem.values).map(([name, value]) => [
        name,
        typeof value === 'string' ? rewrite(value, name) : value,
      ]),
    ),
  });
  return {
    members: diagnosis.members.map((member) => ({
      ...member,
      name: rewrite(member.name),
      peerUrls: all(member.peerUrls),
      clientUrls: all(member.clientUrls),
      flags: {},
    })),
    files: diagnosis.files.map((file) => ({ ...file, name: rewrite(file.name) })),
    findings: diagnosis.findings.map((finding) => ({
      ...rewriteProblem(finding),
      replaces: undefined,
      past: finding.past?.map(rewriteProblem),
      targets: Object.fromEntries(
        Object.entries(finding.targets).map(([name, value]) => [
          name,
          value && rewrite(value, name),
        ]),
      ),
      evidence: finding.evidence.map((one) => ({
        ...one,
        text: rewrite(one.text, one.isFreeForm === true ? FREE_FORM : undefined),
      })),
    })),
    setup: diagnosis.setup,
    timeline: diagnosis.timeline && rewriteTimeline(diagnosis.timeline.incident, rewrite),
    configuredCluster: undefined,
  };
}

const REDACTED = 'REDACTED';

const KEY = '(?:secret|access|api|private|encryption|account)[-_]?key(?:[-_]?id)?';
/** A report is published, so it also hides keys and tokens. A plain `key` is etcd's, or a file. */
const NAME = `${PASSWORD_NAME}|${KEY}|secret|token`;

/** Whether a flag or a value of this name is a secret. `--auth-token` only selects a token type. */
const isSecretName = (name: string): boolean =>
  new RegExp(`(?:${NAME})s?$|^discovery$`, 'i').test(name) && name !== 'auth-token';

/** In each pattern, the first group stays and the rest of the match is the secret. */
const SECRETS: readonly RegExp[] = [
  // Flags, variables, YAML, JSON, protobuf text and Python. `auth token: ` is prose, followed by an
  // error. A quote inside the secret has more backslashes than the opening one.
  ...[
    String.raw`((?:${PASSWORD_NAME}|${KEY}|secret|(?<! )token| token(?==))(?:\\{0,3}["'])?(?:=|: {0,8})(\\{0,3})")(?!\2")[^]+?(?=(?<!\\)\2"|$)`,
    `((?:${NAME})(?:=|: {0,8}|': u?)')[^']+`,
    String.raw`((?:${NAME})=|(?:(?<! )password|(?:^| {2})password|passphrase|${KEY}|[-_](?:passwd|secret|token)): {1,8})[^\s"'\\]\S*`,
    String.raw`(--[\w-]{0,40}(?:${NAME}) {1,8})(?:"[^"]*"|'[^']*'|[^\s-]\S*)`,
  ].map((source) => new RegExp(source, 'gi')),
  /(\b(?:Bearer|Basic) )[\w+/=.-]{8,}/g,
  URL_PASSWORD,
  new RegExp(
    String.raw`((?:--(?:\w{1,20}-)?${LOGIN_NAME}[= ]| -u |curl .{0,400}?(?<= )${CURL_LOGIN_OPTION} ?|ETCD(?:CTL)?_(?:\w{1,20}_)?${LOGIN_NAME}(?:=|: ))["']?[^\s:]{1,200}:)[^\s"']+`,
    'gi',
  ),
  // A MySQL data source name, as in the datastore endpoint of k3s
  /(\w:)(?!\/\/)\S{1,200}(?=@(?:tcp|unix)\()/g,
  // Go's dumps of a client's settings, and the join token of k3s and RKE2
  /((?:Password|Token|Secret|(?:Secret|Access)Key(?:ID)?):)[^\s"'\\]\S*/g,
  /(\bK10)[\da-f]{20,}::\S+/g,
  /(discovery\.etcd\.io\/)\w+/g,
  // A JSON web token, and etcd's simple token (auth/simple_token.go), which 3.3 logs in prose.
  /(^|[^\w-])eyJ[\w-]+(?:\.[\w-]*){0,2}/g,
  /(^|\W)[A-Za-z]{16}\.\d+\b/g,
  /(invalid auth token: |deleting token )\S+/g,
  // A stored value in a slow request. It may contain anything, including quotes.
  /(\b(?:Val|PrevValue|value):\\{0,3}")[^]*?(?= with result "[^"]*" took too long \([^()]*\) to execute$|$)/g,
  // A long v2 request is quoted without its middle, which may have included `Val:`.
  /(\bMethod:\\{0,3}"(?:PUT|POST|DELETE)[^…]{0,400}…)[^]*?(?= with result "[^"]*" took too long \([^()]*\) to execute$|$)/g,
];

const redactSecrets = (text: string): string =>
  SECRETS.reduce((rest, pattern) => rest.replaceAll(pattern, `$1${REDACTED}`), text);

export function withoutSecrets(diagnosis: Diagnosis): Diagnosis {
  const settings = [
    ...diagnosis.members.flatMap(({ flags }) => Object.entries(flags)),
    ...problemsIn(diagnosis).flatMap(({ values }) => Object.entries(values)),
  ];
  // A known secret is also removed where nothing marks it as one.
  const known = settings
    .flatMap(([name, value]) => (isSecretName(name) && typeof value === 'string' ? [value] : []))
    .filter((secret) => secret !== '' && secret !== 'etcd')
    .map((secret) => new RegExp(`(?<![\\w/.-])${escapeRegExp(secret)}(?![\\w/-]|\\.\\w)`, 'g'));
  // Without the value, a sentence that only states a secret is left out.
  const withoutValues = <T extends PastProblem>(problem: T): T => ({
    ...problem,
    values: Object.fromEntries(
      Object.entries(problem.values).filter(([name]) => !isSecretName(name)),
    ),
  });
  const findings = diagnosis.findings.map((finding) => ({
    ...withoutValues(finding),
    past: finding.past?.map(withoutValues),
  }));
  return rewriteText({ ...diagnosis, findings }, (text) =>
    known.reduce((rest, secret) => rest.replaceAll(secret, REDACTED), redactSecrets(text)),
  );
}

const KEY_VALUE = /^(?:key|prefix|keyPrefix)$/;
const HOST_VALUE = /^(?:host|hostname|serverName)$|Host$/;
const MEMBER_VALUE = /^(?:peer|leader|name|other)$|Member$/;

export function masked(diagnosis: Diagnosis): Diagnosis {
  const fileNames = diagnosis.files.map(({ name }) => name);
  const texts: string[] = [];
  const names = [
    ...diagnosis.members.map(({ name }) => name),
    ...problemsIn(diagnosis).flatMap(({ member }) => member ?? []),
  ];
  rewriteText(diagnosis, (text, name = '') => {
    if (MEMBER_VALUE.test(name)) names.push(text);
    // In a URL, the first group of an IPv6 address would pass for a host name.
    texts.push(HOST_VALUE.test(name) && !/:[^:]*:/.test(text) ? `http://${text}` : text);
    return text;
  });
  const masker = new Masker(texts, names);

  // Any part of a path may be a host's or a user's name, so only placeholders are kept.
  const maskFileName = (path: string): string => {
    const extension = /(?:\.(?:log|txt|json|ya?ml|conf|env|sh|service))?(?:\.gz)?$/.exec(path);
    const stem = path.slice(0, extension?.index).split(/[/\\]/).at(-1) ?? '';
    const placeholder = masker.mask(stem);
    const isReplaced = placeholder !== stem && /^(?:ip|host|member)-\d+$/.test(placeholder);
    const number = fileNames.indexOf(path) + 1;
    return `file-${number}${isReplaced ? `-${placeholder}` : ''}${extension?.[0] ?? ''}`;
  };
  return rewriteText(diagnosis, (text, name = '') => {
    if (name === LANE) return masker.maskMember(text);
    if (fileNames.includes(text) && !names.includes(text)) return maskFileName(text);
    if (name === FREE_FORM) return proseOf(masker.mask(text));
    return KEY_VALUE.test(name) ? masker.maskKey(text) : masker.mask(text);
  });
}
