/**
 * Plays the lessons and scenarios that depend on addresses, in a page that is served with a
 * different `--client-port`.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { nonEmpty } from '#base/testing/non-empty.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { COURSE_LESSONS } from '#node/cli/testing/course-files.ts';
import { hostPortsFrom } from '#base/text/host-ports.ts';
import { readFromTab } from '#sim/external-clients/wire.ts';
import { SCENARIO_IDS } from '#protocol/scenario.ts';

const SECOND = 1_000_000;
const PORT = 12_379;
const FOLDER = new URL('../../../content/', import.meta.url);

const read = (file: string): string => readFileSync(new URL(file, FOLDER), 'utf8');
const WITH_ADDRESSES = [
  ...COURSE_LESSONS.map((name) => `lessons/${name}.play`),
  ...SCENARIO_IDS.map((id) => `scenarios/${id}.play`),
].filter((file) => /23(?:79|80)|--endpoints|--cluster|member add|play add/.test(read(file)));

it.each(sampleEvery(48, ['experiments/rule-broken.play', ...nonEmpty(WITH_ADDRESSES, 'files')]))(
  '%s plays to its end on the requested ports',
  async (file) => {
    const page = await new Page(new FakeStorage()).boot();
    const { controller } = page;
    const ports = new Set<number>();
    await controller.serveExternal((text) => {
      for (const message of readFromTab(text) ?? [])
        if (message.tell === 'members') for (const { port } of message.places) ports.add(port);
    }, PORT);
    expect(await controller.openLesson('', read(file), 0)).toEqual({
      type: 'ok',
    });
    await page.until(() => page.lesson !== undefined, SECOND);
    const stepCount = page.lesson?.stepCount ?? 0;
    for (let stepIndex = 0; stepIndex < stepCount; stepIndex++) {
      if (stepIndex > 0) await controller.nextStep();
      await controller.skipStep();
      expect(page.lesson).toMatchObject({ stepIndex, phase: 'standing' });
      // Ports are announced on a timer.
      await page.tab.passExactly(SECOND / 5);
    }
    expect(page.frame.members[0]?.clientUrl).toMatch(/:2379$/);
    expect(ports.size).toBeGreaterThan(0);
    expect(hostPortsFrom(PORT)).toEqual(expect.arrayContaining([...ports]));
  },
);
