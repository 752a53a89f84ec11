import { PROCEDURE_IDS, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import type { Language } from '#i18n/locales.ts';
import { LANGUAGE_CHOICES, LANGUAGE_OPTION, readLanguage } from '#node/cli/language-option.ts';
import { UsageError, type ParsedArguments } from '#node/cli/subcommand.ts';

export const HELP = `Usage: etcd-playground diagnose FILE… [OPTIONS]

Names what is wrong with an etcd cluster, root cause first, and says how to fix it. Each finding
starts with the line "finding CAUSE MEMBER explanation". Nothing leaves this machine.

FILE is a log, a configuration file, the output of etcdctl or a scrape of /metrics, and may be
gzipped. A folder stands for the files in it, or for those in its subfolders if it has none.
Use - for standard input.

  --procedure ID   print this repair procedure in full, instead of the default one
  --json           print the findings as JSON, with every procedure
  --report         print Markdown for a bug report, without passwords and tokens
  --mask           with --report, also replace addresses, host names and key names
  --scenario       print a scenario that reproduces the cause or starts the configured cluster
  --lang ID        the language of the explanations: ${LANGUAGE_CHOICES}
  --help           show this help

The exit code is 0 if the input was read, with or without findings, and 2 if it was not.
With --scenario, it is 1 if there is nothing to simulate.`;

export const OPTIONS = {
  json: { type: 'boolean' },
  report: { type: 'boolean' },
  scenario: { type: 'boolean' },
  procedure: { type: 'string' },
  mask: { type: 'boolean', default: false },
  lang: LANGUAGE_OPTION,
} as const;

const OUTPUTS = ['json', 'report', 'scenario'] as const;

export interface DiagnoseOptions {
  readonly paths: readonly string[];
  readonly output: 'text' | (typeof OUTPUTS)[number];
  readonly language: Language;
  readonly mask: boolean;
  readonly procedure: ProcedureId | undefined;
}

function readProcedure(name: string | undefined): ProcedureId | undefined {
  const id = PROCEDURE_IDS.find((one) => one === name);
  if (name === undefined || id !== undefined) return id;
  throw new UsageError(`unknown procedure "${name}"; use one of ${PROCEDURE_IDS.join(', ')}`);
}

export function readArguments({
  values,
  positionals: paths,
}: ParsedArguments<typeof OPTIONS>): DiagnoseOptions {
  const { mask } = values;
  const [output = 'text', second] = OUTPUTS.filter((name) => values[name] === true);
  if (second !== undefined) throw new UsageError(`--${output} cannot be combined with --${second}`);
  if (mask && output !== 'report') throw new UsageError('--mask requires --report');
  const procedure = readProcedure(values.procedure);
  if (procedure !== undefined && output !== 'text')
    throw new UsageError(`--procedure cannot be combined with --${output}`);
  const language = readLanguage(values.lang);
  if (paths.length === 0) throw new UsageError('name a file, a folder, or - for standard input');
  return { paths, output, language, mask, procedure };
}
