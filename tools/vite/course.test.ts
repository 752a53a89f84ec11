import { readFileSync } from 'node:fs';
import { build } from 'vite';
import { expect, it } from 'vitest';
import { FINAL_HINTS as ENGLISH_HINTS } from '#i18n/en/build-raft/final-hints.ts';
import { FINAL_HINTS as CHINESE_HINTS } from '#i18n/zh-CN/build-raft/final-hints.ts';
import { STAGES } from '#web/features/build-raft/saved/saved-work.ts';
import { codeFromTemplate } from '#web/features/build-raft/steps/code-template.ts';
import { FINAL_HINTS } from '#web/features/build-raft/steps/final-hints.ts';
import { courseBuild, withoutSolutions } from './course.ts';

const LANGUAGES = ['en', 'zh-CN'];
const TEMPLATE = readFileSync('content/build-raft/raft-template.txt', 'utf8');

/** Bundles only the steps' code and text, and returns all output, including source maps. */
async function bundle(mode: string): Promise<string> {
  const input = [
    'src/web/features/build-raft/steps/step-code.ts',
    ...LANGUAGES.map((tag) => `src/i18n/${tag}/build-raft-steps.ts`),
  ];
  const result = await build({
    mode,
    configFile: false,
    logLevel: 'silent',
    plugins: [courseBuild()],
    build: {
      write: false,
      minify: false,
      sourcemap: true,
      rolldownOptions: { input, external: /shown-language/, preserveEntrySignatures: 'strict' },
    },
  });
  const files = 'output' in result ? result.output : [];
  return files.map((file) => (file.type === 'chunk' ? file.code : String(file.source))).join('\n');
}

it('leaves solutions and final hints out of the course build, and only out of that', async () => {
  const { skeletonFor, referenceFor, stubsFor } = codeFromTemplate(TEMPLATE);
  const given = [skeletonFor(1), ...STAGES.map(stubsFor)].join('\n');
  const hints = [FINAL_HINTS, ENGLISH_HINTS, CHINESE_HINTS].flatMap((each) => Object.values(each));
  // Headings and the cases of the switch are given too, and field names also occur in prose.
  const secrets = [...STAGES.map(referenceFor), ...hints]
    .flatMap((text) => text.split('\n').map((line) => line.trim()))
    .filter(
      (line) =>
        line.length > 12 &&
        !/^\w+:$/.test(line) &&
        !given.includes(line) &&
        !/^(?:\/\/|case |return on)/.test(line),
    );
  const [ordinary, course] = await Promise.all([bundle('production'), bundle('course')]);
  expect(secrets.length).toBeGreaterThan(200);
  expect(secrets.filter((line) => !ordinary.includes(line))).toEqual([]);
  expect(course).toContain('sourcesContent');
  expect(secrets.filter((line) => course.includes(line))).toEqual([]);
});

it.each(LANGUAGES)('keeps the first skeleton and all stubs in %s', (language) => {
  const [ordinary, course] = [TEMPLATE, withoutSolutions(TEMPLATE)].map((template) => {
    const { skeletonFor, stubsFor } = codeFromTemplate(template, language);
    return [skeletonFor(1), ...STAGES.map(stubsFor)];
  });
  expect(course).toEqual(ordinary);
});
