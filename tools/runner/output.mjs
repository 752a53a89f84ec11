/** Formats the results of `npm test`. */
import { stripVTControlCharacters } from 'node:util';

const LINES_PER_FAILURE = 16;
const LINES_OF_LOG = 40;

const indent = (lines) => lines.map((line) => `    ${line}`.trimEnd()).join('\n');

/** Shortens a failure to a few lines. @param {import('./reports.mjs').Failure} failure */
export function formatFailure({ name, message }) {
  const lines = stripVTControlCharacters(message)
    .split(/\r?\n/)
    .filter(
      (line) =>
        line.trim() !== '' && !/^\s*at .*(?:node_modules|node:internal|<anonymous>\)$)/.test(line),
    );
  return `  ✗ ${name}\n${indent([...lines.slice(0, LINES_PER_FAILURE), ...(lines.length > LINES_PER_FAILURE ? ['…'] : [])])}`;
}

function formatSkips(skips) {
  return [...new Set(skips)].map(
    (reason) => `      ${skips.filter((each) => each === reason).length} skipped: ${reason}`,
  );
}

/** @param {string} name @param {import('./run-stage.mjs').StageResult} result */
export function formatResult(
  name,
  { passed, failures, skips, notices, seconds, logFile, unexplainedLog },
) {
  const counts = `${String(passed).padStart(5)} passed ${String(failures.length).padStart(4)} failed ${seconds.toFixed(0).padStart(5)} s`;
  let status = passed > 0 ? 'ok' : 'skip';
  if (failures.length > 0) status = 'FAIL';
  return [
    `${status.padEnd(4)}  ${name.padEnd(18)} ${counts}`,
    ...formatSkips(skips),
    ...(skips.some((reason) => reason.includes('../shared'))
      ? ['      The data in ../shared is optional. See testdata/README.md.']
      : []),
    ...notices.map((notice) => `      Note: ${notice}`),
    ...failures.map(formatFailure),
    ...(unexplainedLog === undefined
      ? []
      : [
          indent(
            stripVTControlCharacters(unexplainedLog).trimEnd().split(/\r?\n/).slice(-LINES_OF_LOG),
          ),
        ]),
    ...(failures.length > 0 ? [`  Full output: ${logFile}\n`] : []),
  ].join('\n');
}
