/**
 * Checks the links, paths and npm scripts in the docs, and runs the examples of the README and the
 * guide in the simulator.
 *
 * The language of a code block determines how it is tested:
 *
 * - `console` is a session in the playground's terminal. A page's sessions run in order on one
 *   cluster. Lines that follow a `$ ` command must appear in its output; `…` matches any text.
 *   Each block is also pasted whole, and every interval between checkpoints is verified.
 * - `play` is a scenario or lesson file.
 * - `sh` is for the reader's own shell, and is not run.
 */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { sampleEvery, sampleOutsideCi } from '#base/testing/sampling.ts';
import { listTree } from '#node/files/list-folder.ts';
import { isBugReport } from '#protocol/bug-report.ts';
import { playLessonSync } from '#runtime/lessons/check-lesson.ts';
import { isLesson } from '#runtime/lessons/lesson-lines.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { TerminalUser } from '#runtime/testing/terminal-user.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { verifyIntervals } from '#runtime/testing/verify-intervals.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { Checkpoints } from '#runtime/time-travel/checkpoints.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { commandText } from '#terminal/paste/command-text.ts';

const ROOT = new URL('../../', import.meta.url);
const read = (path: string | URL): string => readFileSync(new URL(path, ROOT), 'utf8');
const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] ?? '');

const PAGES = listTree(new URL('docs', ROOT))
  .filter((path) => path.endsWith('.md'))
  .map((path) => `docs/${path}`);
const DOCUMENTS = ['README.md', 'testdata/README.md', ...PAGES];
const TUTORIALS = ['README.md', ...PAGES.filter((path) => path.startsWith('docs/guide/'))];

/** Returns a document's fenced code blocks in the given language, in order. */
const blocks = (text: string, language: string): string[] =>
  all(text, new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\`$`, 'gm'));

const withoutBlocks = (text: string): string => text.replace(/^```[\s\S]*?^```$/gm, '');

/** Returns the anchors that GitHub generates for a document's headings. */
const anchors = (text: string): string[] =>
  all(withoutBlocks(text), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Returns the targets of a document's relative links. */
const links = (document: string): URL[] =>
  all(withoutBlocks(read(document)), /\]\(((?!https?:)[^)\s]+)\)/g).map(
    (target) => new URL(target, new URL(document, ROOT)),
  );

describe.each(DOCUMENTS)('%s', (document) => {
  const text = read(document);

  it('names only paths that exist', () => {
    const paths = all(text, /`((?:src|content|tools|e2e|docs|public|testdata)\/[^`\s]*?)\/?`/g);
    expect(paths.filter((path) => !existsSync(new URL(path, ROOT)))).toEqual([]);
  });

  it('links only to files and headings that exist', () => {
    const broken = links(document).filter(
      (link) =>
        !existsSync(link) ||
        (link.hash !== '' && !anchors(read(link)).includes(decodeURIComponent(link.hash.slice(1)))),
    );
    expect(broken.map(({ href }) => href.slice(ROOT.href.length))).toEqual([]);
  });

  it('links identifiers only to files that define them', () => {
    const missing = [...text.matchAll(/\[`(\w+)`\]\(([^)\s]+\.ts)\)/g)].filter(([, name, path]) => {
      const definition = `^(?:export )?(?:(?:function|class|interface|type|const) |  )${name}\\b`;
      return !new RegExp(definition, 'm').test(read(new URL(path ?? '', new URL(document, ROOT))));
    });
    expect(missing.map(([link]) => link)).toEqual([]);
  });

  it('shows commands that survive pasting into zsh and PowerShell', () => {
    const { version } = JSON.parse(read('package.json')) as { readonly version: string };
    const lines = blocks(text, 'sh').flatMap((block) => block.split('\n'));
    const commands = lines.filter((line) => /^\s*(?:np[mx]|etcd-playground) /.test(line));
    // Interactive zsh passes a comment on as arguments, and PowerShell splits a list at its commas.
    expect(commands.filter((line) => / #|,/.test(line.replaceAll(/'.*?'/g, '')))).toEqual([]);
    // Shells on Windows do not expand `*`.
    expect(all(text, /etcd-playground-(\S+)\.tgz/g).filter((one) => one !== version)).toEqual([]);
  });

  it('names only npm scripts that exist', () => {
    const { scripts } = JSON.parse(read('package.json')) as {
      readonly scripts: Readonly<Record<string, string>>;
    };
    const names = all(text, /npm run (?:--silent |-s )?([a-z0-9:-]+)/g);
    expect(names.filter((name) => scripts[name] === undefined)).toEqual([]);
  });
});

it('the index links to every page', () => {
  const linked = links('docs/README.md').map(({ href }) => href);
  const unlisted = PAGES.filter((page) => !linked.includes(new URL(page, ROOT).href));
  expect(unlisted.toSorted()).toEqual(['docs/README.md', 'docs/README.zh-CN.md']);
});

it('both READMEs show the same commands', () => {
  const commands = (document: string): string[] => [
    ...blocks(read(document), 'sh').map((block) => block.replace(/#.*/g, '')),
    ...blocks(read(document), 'console'),
  ];
  expect(commands('README.md')).not.toEqual([]);
  expect(commands('docs/README.zh-CN.md')).toEqual(commands('README.md'));
});

describe('examples', () => {
  /** Simulated wall time, so the result does not depend on the machine's speed. */
  const COMMAND_TIMEOUT_MICROS = 60_000_000;
  /** A command must succeed unless its sample output starts like this. */
  const FAILURE = /^(?:Error|impossible):/;

  /** Splits a session into commands, each with its sample output. */
  const parseSession = (session: string): { command: string; output: string[] }[] =>
    session.split(/^(?=\$ )/m).map((part) => {
      const lines = part.trimEnd().split('\n');
      const { text, next } = commandText(lines[0]?.slice('$ '.length) ?? '', lines, 0);
      return { command: text, output: lines.slice(next) };
    });

  /** Returns a pattern that matches the given whole lines in order, with any others between. */
  const outputPattern = (lines: readonly string[]): RegExp =>
    new RegExp(
      lines.map((line) => `^${RegExp.escape(line).replaceAll('…', '.*')}$`).join('[^]*'),
      'm',
    );

  const withSessions = TUTORIALS.filter((document) => blocks(read(document), 'console').length > 0);

  it.each(sampleOutsideCi(6, withSessions))(
    'the terminal sessions in %s print the output shown',
    async (document) => {
      const page = await new Page(new FakeStorage()).boot();
      await page.run('play until leader', COMMAND_TIMEOUT_MICROS);
      for (const { command, output } of blocks(read(document), 'console').flatMap(parseSession)) {
        // A new cluster resets the speed, and a breakpoint pauses it.
        await page.controller.setSpeed({ type: 'fixed', rate: 10 });
        await page.controller.play();
        const before = page.output().length;
        await page.run(command, COMMAND_TIMEOUT_MICROS);
        const printed = page.output().slice(before);
        const message = `$ ${command}\n${printed}`;
        expect(printed, message).toMatch(outputPattern(output));
        expect(page.exits().at(-1) !== 0, message).toBe(FAILURE.test(output.join('\n')));
      }
      page.tab.close();
    },
  );

  /** Long enough for a command's request to reach a member. */
  const ARRIVAL_MICROS = 3000;

  /** Adds a checkpoint after each command, and collects the checkpoints of every live run. */
  function watchCheckpoints(): ReadonlyMap<CheckpointCache, LiveRun> {
    const runs = new Map<CheckpointCache, LiveRun>();
    // oxlint-disable-next-line typescript/unbound-method -- It is called with its receiver below.
    const { played } = Checkpoints.prototype;
    const spy = vi.spyOn(Checkpoints.prototype, 'played');
    onTestFinished(() => spy.mockRestore());
    spy.mockImplementation(async function (this: Checkpoints, run, past) {
      runs.set(past, run);
      const size = await played.call(this, run, past);
      const due = run.sim.spec().commands.findLast(({ at }) => at + ARRIVAL_MICROS <= run.played);
      if (due && !run.isStepDue && (past.times.at(-1) ?? -1) < due.at + ARRIVAL_MICROS)
        past.add({ at: run.played, ...(await run.checkpoint()) });
      return size;
    });
    return runs;
  }

  // The members run in workers at a fixed speed, and in one thread at the fastest.
  const pastes = ([{ type: 'fixed', rate: 10 }, { type: 'fastest' }] as const).flatMap((speed) =>
    withSessions.map((document) => ({ document, speed })),
  );
  // This page restarts members the most, so every sample has it.
  const isMain = ({ document, speed }: (typeof pastes)[number]): boolean =>
    document.endsWith('operate-clusters.md') && speed.type === 'fixed';

  it.each([
    ...pastes.filter(isMain),
    ...sampleEvery(
      6,
      pastes.filter((each) => !isMain(each)),
    ),
  ])(
    'the sessions in $document replay to the same state if pasted at the $speed.type speed',
    async ({ document, speed }) => {
      const runs = watchCheckpoints();
      const user = await TerminalUser.open('', speed);
      for (const block of blocks(read(document), 'console')) {
        await user.page.controller.play();
        const before = user.page.exits().length;
        await user.paste(block, { seconds: 120 });
        expect(user.page.exits().length - before, block).toBe(parseSession(block).length);
      }
      user.page.tab.close();
      expect(user.page.notices.filter(isBugReport)).toEqual([]);
      expect(runs.size).toBeGreaterThan(0);
      for (const [past, run] of runs) expect(await verifyIntervals(run, past)).toEqual([]);
    },
  );

  const files = TUTORIALS.flatMap((document) =>
    blocks(read(document), 'play').map((text) => ({ document, text })),
  );

  it.each(files.filter(({ text }) => !isLesson(text)))(
    'the scenario in $document passes',
    ({ text }) => {
      const setup = { text, programs: PROGRAMS, print: () => undefined, output: () => undefined };
      expect(playScenarioSync(setup, createEtcdHost()).failure).toBeUndefined();
    },
  );

  it.each(files.filter(({ text }) => isLesson(text)))(
    'the lesson in $document runs without errors or warnings',
    ({ text }) => {
      const parsed = readLesson(text);
      if (parsed.type === 'error') throw new Error(`line ${parsed.line}: ${parsed.message}`);
      const played = playLessonSync(parsed.lesson, {});
      expect(played.problem).toBeUndefined();
      expect(lintLesson(parsed.lesson, played)).toEqual([]);
    },
  );
});
