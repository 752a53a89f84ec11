/**
 * Parses shared runs (see export-run.ts). Input is validated and size-limited, and errors are
 * returned as values.
 */

import * as v from 'valibot';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';
import { isRecord } from '#base/serializable.ts';
import { profileOf } from '#base/etcd-version.ts';
import { bookmarksFromLink, checkBookmarks } from '#runtime/share/shared-bookmarks.ts';
import { fromBase64url } from '#runtime/share/base64url.ts';
import { FILE_CHARACTERS_MAX } from '#runtime/share/file-size.ts';
import {
  ACTIONS_PARAM,
  FILE_MARK,
  HEAD_PARAM,
  PLANS_FORMAT_VERSION,
  RUN_PARAM,
  RUNS_FORMAT_VERSION,
  RUNS_MARK,
  LATEST_FORMAT_VERSION,
  VIEW_PARAM_PREFIX,
} from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { checkBranches } from '#runtime/share/file-branches.ts';
import { currentBookmarks } from '#runtime/share/whole-run.ts';
import { BREAKPOINTS_MAX, CONDITION_MAX } from '#runtime/playback/breakpoints.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import { textStart } from '#base/text/shorten.ts';
import { readPlan, type StoredPlan } from '#runtime/run/stored-plan.ts';
import { dateSchema, editsSchema, idSchema } from '#runtime/run/version-schema.ts';
import { RUN_NAME_MAX } from '#protocol/saved-runs.ts';
import { inflate } from '#runtime/share/inflate.ts';
import { actionSpansSchema } from '#runtime/run/actions.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import {
  decodeRunSpec,
  validateRunSpec,
  type RunSpec,
  type RunSpecResult,
} from '#sim/commands/spec.ts';
import {
  NOTE_MAX,
  VIEW_ENTRIES_MAX,
  VIEW_VALUE_MAX,
  type ViewOptions,
} from '#protocol/shared-run.ts';
import { isMap, isScalar, isSeq, LineCounter, parseDocument, type ParsedNode } from 'yaml';

/**
 * `where` is the path to the invalid field, with a line number for files. It is empty if the error
 * concerns the whole input.
 */
export type SharedRunResult =
  | { readonly type: 'ok'; readonly run: RunExport }
  | { readonly type: 'error'; readonly where: string; readonly message: string };

/** The runs of one file. An invalid run does not affect the others. `name` may be empty. */
export interface SeveralRuns {
  readonly type: 'runs';
  readonly runs: readonly (SharedRunResult & { readonly name: string })[];
  /** Undefined for the file of a single run. An invalid plan is listed as an error in `runs`. */
  readonly plans?: readonly StoredPlan[];
}

const RUNS_MAX = 10_000;

/** Key that identifies a trace file, which also contains its run. */
const TRACE_MARK = 'etcd-playground trace';

const failed = (
  message: string,
  where = '',
): { readonly type: 'error'; readonly where: string; readonly message: string } => ({
  type: 'error',
  where,
  message,
});

/** Parses a run from a file's text, a link or a link fragment. */
export function parseSharedRun(text: string): SharedRunResult {
  const read = parseRuns(text);
  return read.type === 'runs' ? failed('it has several runs') : read;
}

/** Like {@link parseSharedRun}, but also accepts a file with several runs. */
export function parseRuns(text: string): SharedRunResult | SeveralRuns {
  const trimmed = text.trim();
  if (trimmed === '') return failed('it is empty');
  if (trimmed.startsWith('{')) return fileToRun(text);
  const hash = trimmed.indexOf('#');
  return (
    decodeLink(trimmed.slice(hash + 1)) ??
    failed(`neither a link to a run (…#${RUN_PARAM}…) nor the file of one ({"${FILE_MARK}": …)`)
  );
}

/**
 * Parses the run in a fragment, from any engine version. Returns undefined if the fragment has no
 * run.
 */
export function decodeLink(fragment: string): SharedRunResult | undefined {
  const parts = fragment.replace(/^#/, '').split('&');
  const part = parts.find((p) => p.startsWith(RUN_PARAM));
  if (part === undefined) return undefined;
  const bytes = fromBase64url(part.slice(RUN_PARAM.length));
  if (bytes === undefined || bytes.length === 0) return failed('the link is truncated or invalid');
  const inflated = inflate(bytes);
  if (typeof inflated === 'string') return failed(inflated);
  const decoded = decodeRunSpec(inflated);
  if (decoded.type === 'error') return decoded;
  const rawHead = parts.find((p) => p.startsWith(HEAD_PARAM));
  const [at = '', trace = ''] = rawHead?.slice(HEAD_PARAM.length).split('.') ?? [];
  const head =
    rawHead === undefined
      ? { type: 'ok' as const, head: undefined }
      : checkHead({ at: /^\d{1,16}$/.test(at) ? Number(at) : at, trace });
  if (head.type === 'error') return head;
  const view: Record<string, string> = {};
  for (const each of parts.filter((p) => p.startsWith(VIEW_PARAM_PREFIX))) {
    const [name = '', value = ''] = each.slice(VIEW_PARAM_PREFIX.length).split('=');
    const read = fromPercent(value);
    if (read === undefined) return failed('contains an invalid % escape', `view.${name}`);
    view[name] = read;
  }
  const parsedBookmarks = bookmarksFromLink(parts, fromPercent);
  const spans = parts.find((p) => p.startsWith(ACTIONS_PARAM))?.slice(ACTIONS_PARAM.length);
  const actions = spans?.split(',').map((span) => {
    const [from, to] = span.split('-').map(Number);
    return { from, to };
  });
  return assembleRun(decoded.spec, head.head, checkView(view), parsedBookmarks, actions);
}

/** Assembles a run from its parsed parts, or returns the first error. */
function assembleRun(
  spec: RunSpec,
  head: RunHead | undefined,
  parsedView: ReturnType<typeof checkView>,
  parsedBookmarks: ReturnType<typeof checkBookmarks>,
  rawActions: unknown,
): SharedRunResult {
  if (parsedView.type === 'error') return parsedView;
  if (parsedBookmarks.type === 'error') return parsedBookmarks;
  const parsedActions = v.safeParse(actionSpansSchema, rawActions ?? []);
  if (!parsedActions.success) return failed(parsedActions.issues[0].message, 'actions');
  const [{ bookmarks }, actions] = [parsedBookmarks, parsedActions.output];
  return {
    type: 'ok',
    run: {
      spec,
      head,
      view: parsedView.view,
      ...(bookmarks.length > 0 && { bookmarks }),
      ...(actions.length > 0 && { actions }),
    },
  };
}

function fromPercent(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch (error) {
    if (error instanceof URIError) return undefined;
    throw error;
  }
}

/** Maximum length, in characters, of a text that is re-parsed to find a line number. */
const TEXT_MAX = 4 * 1024 * 1024;

/**
 * Returns the 1-based line of the value at `path`, or of its deepest existing ancestor. JSON.parse
 * discards positions, but JSON is valid YAML and the YAML parser keeps them.
 */
function lineOfPath(text: string, path: readonly string[]): number | undefined {
  if (text.length > TEXT_MAX || isYamlTooDeep(text)) return undefined;
  const lines = new LineCounter();
  let node: ParsedNode | null = parseDocument(text, {
    lineCounter: lines,
    uniqueKeys: false,
  }).contents;
  let line = node === null ? undefined : lines.linePos(node.range[0]).line;
  for (const name of path) {
    node = childOf(node, name);
    if (node === null) break;
    ({ line } = lines.linePos(node.range[0]));
  }
  return line;
}

function childOf(node: ParsedNode | null, name: string): ParsedNode | null {
  if (isMap<ParsedNode, ParsedNode | null>(node))
    return node.items.find(({ key }) => isScalar(key) && key.value === name)?.value ?? null;
  if (isSeq<ParsedNode>(node)) return node.items[Number(name)] ?? null;
  return null;
}

function fileToRun(text: string): SharedRunResult | SeveralRuns {
  if (text.length > FILE_CHARACTERS_MAX)
    return failed(`the file is larger than ${FILE_CHARACTERS_MAX / 1024 / 1024} MiB`);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return failed(`not JSON: ${error.message}${lineOfPosition(text, error.message)}`);
  }
  if (isRecord(json) && json[RUNS_MARK] !== undefined) return readSeveral(json);
  const result = readFile(json);
  if (result.type === 'ok' || result.where === '') return result;
  const line = lineOfPath(text, result.where.split('.'));
  return line === undefined ? result : { ...result, where: `${result.where} (line ${line})` };
}

/**
 * Derives a line number from a JSON.parse error. JavaScript engines report a position, and only
 * some add the line.
 */
function lineOfPosition(text: string, message: string): string {
  const position = /at position (\d+)\b(?!.*line)/.exec(message)?.[1];
  return position === undefined
    ? ''
    : ` (line ${text.slice(0, Number(position)).split('\n').length})`;
}

function readSeveral({
  [RUNS_MARK]: form,
  runs,
  plans = [],
}: Readonly<Record<string, unknown>>): SeveralRuns | Failed {
  if (typeof form !== 'number') return failed('must be a number', RUNS_MARK);
  if (!Number.isInteger(form) || form < RUNS_FORMAT_VERSION || form > PLANS_FORMAT_VERSION)
    return failed(
      `unsupported format ${form}, expected ${RUNS_FORMAT_VERSION} to ${PLANS_FORMAT_VERSION}`,
      RUNS_MARK,
    );
  if (!Array.isArray(plans) || plans.length > RUNS_MAX)
    return failed(`must be a list of at most ${RUNS_MAX} plans`, 'plans');
  const least = plans.length === 0 ? 1 : 0;
  if (!Array.isArray(runs) || runs.length < least || runs.length > RUNS_MAX)
    return failed(`must be a list of ${least} to ${RUNS_MAX} runs`, 'runs');
  const parsed = plans.map((plan) => readPlan(plan, form < PLANS_FORMAT_VERSION));
  const invalid = parsed.flatMap(({ issues }, i) => {
    const issue = issues?.[0];
    const where = ['plans', i, issue && v.getDotPath(issue)].filter((part) => part !== null);
    return issue ? { ...failed(issue.message, where.join('.')), name: '' } : [];
  });
  const read = (json: unknown, i: number): SeveralRuns['runs'][number] => {
    const given = isRecord(json) ? json['name'] : undefined;
    const name = typeof given === 'string' ? textStart(given, RUN_NAME_MAX) : '';
    const result = readFile(json);
    if (result.type === 'ok') return { ...result, name };
    return { ...result, name, where: `runs.${i}${result.where && `.${result.where}`}` };
  };
  return {
    type: 'runs',
    runs: [...runs.map(read), ...invalid],
    plans: parsed.flatMap((each) => (each.success ? each.output : [])),
  };
}

function readFile(json: unknown): SharedRunResult {
  if (!isRecord(json)) return failed('not a run: expected a JSON object');
  if (json[TRACE_MARK] !== undefined) return readTraceFile(json);
  const {
    [FILE_MARK]: form,
    head: rawHead,
    view,
    options,
    bookmarks,
    actions,
    state,
    name,
    version,
    branches,
    breakpoints,
    ...spec
  } = json;
  if (form === undefined) return failed(`not a run: "${FILE_MARK}" is missing`);
  if (typeof form === 'object') return failed('must be a number', FILE_MARK);
  if (!v.is(formatSchema, form))
    return failed(
      `unsupported format ${JSON.stringify(form)}, expected 1 to ${LATEST_FORMAT_VERSION}`,
      FILE_MARK,
    );
  const checked = checkSpec(spec, options);
  if (checked.type === 'error') return checked;
  const head =
    rawHead === undefined ? { type: 'ok' as const, head: undefined } : checkHead(rawHead);
  if (head.type === 'error') return head;
  if (state !== undefined && typeof state !== 'string') return failed('must be a string', 'state');
  const result = assembleRun(
    checked.spec,
    head.head,
    checkView(view ?? {}),
    checkBookmarks(bookmarks ?? []),
    actions,
  );
  if (result.type === 'error') return result;
  const dated = v.safeParse(versionSchema, { version });
  if (!dated.success) return failed(dated.issues[0].message, v.getDotPath(dated.issues[0]) ?? '');
  const run = {
    ...result.run,
    ...(state !== undefined && { state }),
    ...(version !== undefined && dated.output),
  };
  const isPlain = [name, branches, breakpoints].every((field) => field === undefined);
  return isPlain ? { type: 'ok', run } : addWholeRun(run, { name, breakpoints }, branches);
}

const formatSchema = v.pipe(
  v.number(),
  v.integer(),
  v.minValue(1),
  v.maxValue(LATEST_FORMAT_VERSION),
);
const nameSchema = v.pipe(v.string(), v.trim(), v.maxLength(RUN_NAME_MAX));

const versionSchema = v.object({
  version: v.optional(
    v.strictObject({
      id: idSchema,
      edits: v.exactOptional(editsSchema),
      editedAt: v.optional(dateSchema),
      givenName: v.optional(v.pipe(nameSchema, v.nonEmpty())),
      isSuperseded: v.optional(v.boolean()),
    }),
  ),
});

const wholeSchema = v.object({
  name: v.optional(nameSchema, ''),
  breakpoints: v.optional(
    v.pipe(
      v.array(
        v.strictObject({
          condition: v.pipe(v.string(), v.maxLength(CONDITION_MAX)),
          enabled: v.optional(v.boolean(), true),
        }),
      ),
      v.maxLength(BREAKPOINTS_MAX),
    ),
    [],
  ),
});

/** Adds the fields of format 3. */
function addWholeRun(run: RunExport, fields: object, rawBranches: unknown): SharedRunResult {
  const parsed = v.safeParse(wholeSchema, fields);
  if (!parsed.success)
    return failed(parsed.issues[0].message, v.getDotPath(parsed.issues[0]) ?? '');
  const breakpoints = parsed.output.breakpoints.map((each, i) => ({ ...each, id: i + 1 }));
  for (const [i, { condition }] of breakpoints.entries()) {
    const read = parsePredicate(condition, { events: EVENT_KINDS });
    if (read.type === 'error') return failed(read.message, `breakpoints.${i}.condition`);
  }
  const named = { ...run, name: parsed.output.name, breakpoints };
  if (rawBranches === undefined) return { type: 'ok', run: named };
  const checked = checkBranches(rawBranches, run);
  if (checked.type === 'error') return checked;
  const { branches } = checked;
  return { type: 'ok', run: { ...named, branches, bookmarks: currentBookmarks(branches) } };
}

/** Validates a spec, filling in missing options from its profile's defaults. */
function checkSpec(spec: object, options: unknown): RunSpecResult {
  if (!isRecord(options)) return failed('must be an object', 'options');
  return validateRunSpec({
    ...spec,
    options: { ...defaultRunOptions(profileOf(options['profile'])), ...options },
  });
}

/**
 * Opens a trace file's run paused at its last step, so that any new action comes after the recorded
 * events.
 */
function readTraceFile({ run, at, traceHash }: Readonly<Record<string, unknown>>): SharedRunResult {
  if (!isRecord(run)) return failed('must be an object', 'run');
  const head = checkHead({ at, trace: traceHash });
  if (head.type === 'error') return head;
  const { options, ...spec } = run;
  const checked = checkSpec(spec, options);
  if (checked.type === 'error')
    return { ...checked, where: checked.where === '' ? 'run' : `run.${checked.where}` };
  return {
    type: 'ok',
    run: {
      spec: checked.spec,
      head: head.head,
      view: { at: String(head.head.at), time: 'stands' },
      isTrace: true,
    },
  };
}

type Failed = ReturnType<typeof failed>;

function checkHead(rawHead: unknown): { readonly type: 'ok'; readonly head: RunHead } | Failed {
  if (!isRecord(rawHead)) return failed('must be an object', 'head');
  const { at, trace } = rawHead;
  if (typeof at !== 'number' || !Number.isSafeInteger(at) || at < 0)
    return failed('must be a whole number of microseconds', 'head.at');
  if (typeof trace !== 'string' || !/^[0-9a-f]{64}$/.test(trace))
    return failed('must be 64 digits of lower-case hex', 'head.trace');
  return { type: 'ok', head: { at, trace } };
}

function checkView(view: unknown): { readonly type: 'ok'; readonly view: ViewOptions } | Failed {
  if (!isRecord(view)) return failed('must be an object', 'view');
  const entries = Object.entries(view);
  if (entries.length > VIEW_ENTRIES_MAX)
    return failed(`has more than ${VIEW_ENTRIES_MAX} entries`, 'view');
  const checked: [string, string][] = [];
  for (const [name, value] of entries) {
    if (!/^[A-Za-z][A-Za-z0-9-]{0,31}$/.test(name))
      return failed(`${JSON.stringify(name)} is not a valid entry name`, 'view');
    const max = name === 'note' ? NOTE_MAX : VIEW_VALUE_MAX;
    if (typeof value !== 'string' || value.length > max)
      return failed(`must be a string of at most ${max} characters`, `view.${name}`);
    checked.push([name, value]);
  }
  return { type: 'ok', view: Object.fromEntries(checked) };
}
