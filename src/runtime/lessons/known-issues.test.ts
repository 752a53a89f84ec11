/** Runs each known etcd issue and checks that it produces the behavior it describes. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { listTree } from '#node/files/list-folder.ts';
import { lintLesson } from '#runtime/lessons/lint.ts';
import { playStaged } from '#runtime/testing/staging.ts';
import { readLesson } from '#runtime/lessons/read-lesson.ts';
import { KNOWN_ISSUE_IDS, knownIssueFile } from '#protocol/known-issues.ts';

const FOLDER = new URL('../../../content/known-issues/', import.meta.url);

/** Output that clients must receive, for issues whose script does not check it. */
const EXPECTED_OUTPUT: Readonly<Record<string, RegExp>> = {
  'issue-15271': /"mod_revision":"33"/,
  'issue-18089': /^PUT\nx\npear$/m,
  'issue-8980': /no leader/,
};
/** Output that clients must not receive. */
const FORBIDDEN_OUTPUT: Readonly<Record<string, RegExp>> = { 'issue-18089': /DELETE/ };

describe('known issues', () => {
  it('lists every file in the known-issues directory', () => {
    const files = listTree(FOLDER).map((file) => file.replace('\\', '/'));
    expect(files.toSorted()).toEqual(['fixed', ...KNOWN_ISSUE_IDS.map(knownIssueFile)].toSorted());
  });

  it.each(sampleOutsideCi(7, KNOWN_ISSUE_IDS))('%s', (id) => {
    const text = readFileSync(new URL(knownIssueFile(id), FOLDER), 'utf8');
    expect(text).toMatch(/^see: Reported: /m);
    expect(text, 'whether it is fixed').toMatch(
      /^because: .*(?:still works this way|not a bug|(?:fixed in|since) 3\.\d)/im,
    );
    const read = readLesson(text);
    if (read.type === 'error') throw new Error(`${id}:${read.line}: ${read.message}`);
    const { lesson } = read;
    const played = playStaged(lesson);
    expect(played.problem).toBeUndefined();
    expect(played.misleading).toEqual([]);
    expect(lesson.steps.map(({ type }) => type)).toEqual(['see', 'understand']);
    expect(lesson.languages).toEqual(['en', 'zh-CN']);
    expect(lintLesson(lesson, played)).toEqual([]);
    expect(lesson.source?.['en']).toBe(
      `https://github.com/etcd-io/etcd/issues/${id.replace('issue-', '')}`,
    );
    const heard = played.steps.flatMap((step) => step.heard.map(({ answer }) => answer)).join('\n');
    expect(heard).toMatch(EXPECTED_OUTPUT[id] ?? /^/);
    if (FORBIDDEN_OUTPUT[id] !== undefined) expect(heard).not.toMatch(FORBIDDEN_OUTPUT[id]);
  });
});
