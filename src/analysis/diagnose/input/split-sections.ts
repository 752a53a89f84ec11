/** Divides a pasted report into its Markdown code blocks and the commands of a terminal session. */

import { detectConfigFormat, isWholeConfigFile } from '#analysis/diagnose/config/read-config.ts';
import type { Section } from '#analysis/diagnose/section.ts';
import { detectStatusFormats } from '#analysis/diagnose/status/read-status.ts';
import { PROMPT } from '#analysis/logs/reader/line-kinds.ts';

/** A section that is not a log, with the names of its formats. */
export interface KnownSection {
  readonly kind: 'config' | 'status';
  readonly section: Section;
  readonly formats: readonly string[];
  readonly lastLine: number;
  /** Whether it may include a program's output, as opposed to being the contents of a file. */
  readonly hasOutput: boolean;
}

interface Part {
  readonly firstLine: number;
  readonly lines: string[];
  /** Whether a `#` on its first line starts a comment, and so is not a prompt. */
  readonly startsWithComment?: boolean;
}

const FENCE = /^(?<margin>[ >]{0,12})(?:```|~~~)[^`]{0,40}$/;
/** Root's prompt. In a file, the same line would be a comment. etcd takes flags, but no words. */
const ROOT_PROMPT =
  /^# (?=(?:cat|etcd(?! (?:[\p{L}(]|\d(?!>)))|etcdctl|ETCDCTL_API=3|journalctl|systemctl|kubectl|talosctl|crictl|oc|docker|curl) )/u;

const promptOf = (line: string): string | undefined =>
  (PROMPT.exec(line) ?? ROOT_PROMPT.exec(line))?.[0];

const PRINTS_FILE = /^# (?:(?:systemctl|kubectl|talosctl|crictl|oc|docker) (?:.* )?)?cat /;

/** Divides the lines at fences and at the prompts that cannot be comments. */
function partsOf(lines: readonly string[]): Part[] {
  let part: Part = { firstLine: 1, lines: [] };
  const parts = [part];
  let margin: string | undefined;
  for (const [at, whole] of lines.entries()) {
    const fence = FENCE.exec(whole)?.groups?.['margin'];
    const line = whole.startsWith(margin ?? '') ? whole.slice(margin?.length) : whole;
    if (fence !== undefined) {
      margin = margin === undefined ? fence : undefined;
      parts.push((part = { firstLine: at + 2, lines: [] }));
    } else if (PROMPT.test(line) || (PRINTS_FILE.test(line) && promptOf(part.lines[0] ?? '')))
      parts.push((part = { firstLine: at + 1, lines: [line] }));
    else part.lines.push(line);
  }
  return parts.filter((one) => one.lines.some((line) => line.trim() !== ''));
}

/** Divides a terminal session at root's prompts, unless they are the comments of one file. */
function splitAtRootPrompts(file: Section, part: Part): Part[] {
  const { firstLine, lines } = part;
  const [first = ''] = lines;
  if (promptOf(first) === undefined) return [part];
  const isCommand = PROMPT.test(first) || PRINTS_FILE.test(first);
  const starts = lines.flatMap((line, at) => (at === 0 || ROOT_PROMPT.test(line) ? at : []));
  if (isCommand && starts.length === 1) return [part];
  const isWhole = isWholeConfigFile({ ...file, text: lines.slice(isCommand ? 1 : 0).join('\n') });
  if (isWhole && !PRINTS_FILE.test(first)) return [{ ...part, startsWithComment: !isCommand }];
  // Root's session goes on after the last setting of the file that it printed.
  const startsSetting = (line: string, at: number): boolean =>
    /^\s*[^#\s]/.test(line) && !/\\\r?$/.test(lines[at - 1] ?? '');
  const end = isWhole ? lines.findLastIndex(startsSetting) : 0;
  const prompts = starts.filter((at) => at === 0 || at > end);
  return prompts.map((start, index) => ({
    firstLine: firstLine + start,
    lines: lines.slice(start, prompts[index + 1]),
  }));
}

/** Finds the configuration in a part: the file that a command prints, or the command itself. */
function configOf(
  file: Section,
  { firstLine, lines, startsWithComment }: Part,
): Omit<KnownSection, 'lastLine'>[] {
  const [first = '', ...rest] = lines;
  const prompt = startsWithComment === true ? undefined : promptOf(first);
  const command = prompt === undefined ? '' : first.slice(prompt.length);
  const path = /^(?:sudo )?(?:cat|less|more|vim?|nano) (\S+)$/.exec(command.trim())?.[1];
  const output = [prompt === undefined ? first : '', ...rest];
  const candidates =
    prompt === undefined || path !== undefined ? [output] : [[command, ...rest], output];
  for (const candidate of candidates) {
    const text = candidate.join('\n');
    const section = { file: file.file, fileName: path ?? file.fileName, firstLine, text };
    const format = detectConfigFormat(section);
    // A command is not the first line of the YAML that it prints.
    if (format === 'etcd.conf.yml' && candidate !== output) continue;
    // `kubectl describe` mixes a pod's settings with its state and events.
    const hasOutput = candidate !== output || /^ {0,20}(?:Last State|Restart Count): /m.test(text);
    if (format !== undefined) return [{ kind: 'config', section, formats: [format], hasOutput }];
  }
  return [];
}

/** Returns a section's lines, with the paragraphs of status output left blank. */
const withoutStatus = (section: Section): string[] =>
  section.text
    .split('\n\n')
    .map((text) =>
      detectStatusFormats({ ...section, text }).length === 0 ? text : text.replaceAll(/./g, ''),
    )
    .join('\n\n')
    .split('\n');

/**
 * Returns the configurations and status outputs in a file.
 * @param logLines the 1-based lines of log entries, which may quote settings without being any
 */
export function splitSections(file: Section, logLines: ReadonlySet<number>): KnownSection[] {
  const parts = partsOf(file.text.split('\n')).flatMap((part) => splitAtRootPrompts(file, part));
  return parts.flatMap((part) => {
    const { firstLine, lines } = part;
    const lastLine = firstLine + lines.length - 1;
    const section = { ...file, firstLine, text: lines.join('\n') };
    const formats = detectStatusFormats(section);
    const rest = formats.length === 0 ? lines : withoutStatus(section);
    const withoutLogs = rest.map((line, at) => (logLines.has(firstLine + at) ? '' : line));
    return [
      ...configOf(file, { ...part, lines: withoutLogs }).map((one) => ({ ...one, lastLine })),
      ...(formats.length === 0
        ? []
        : [{ kind: 'status', section, formats, lastLine, hasOutput: true } as const]),
    ];
  });
}
