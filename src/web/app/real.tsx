/**
 * Entry point of real.html, where the browser queries a remote cluster directly and read-only. Its
 * Content Security Policy is looser than the playground's.
 */

import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { answerAbout, type Question } from '#runtime/remote/answer.ts';
import { RealClusterReader } from '#runtime/remote/real-cluster.ts';
import { DirectPage } from '#web/features/remote/DirectPage.tsx';
import type { AttachAnswer, AttachQuery } from '#protocol/remote.ts';
import { askDirectly } from '#web/app/ask-directly.ts';
import { openRealPage } from '#web/app/attached.tsx';
import '#web/app/styles.ts';

const HOME = './';

const element = document.getElementById('root');
if (element === null) throw new Error('real.html has no #root');
const page = openRealPage(element);

const attach = async ({ endpoints, user, password }: AttachQuery): Promise<AttachAnswer> => {
  try {
    const reader = new RealClusterReader(
      readEndpoints(endpoints),
      askDirectly,
      user === '' ? undefined : { name: user, password },
    );
    // Only views with supported queries are enabled.
    page.show((query) => answerAbout(reader, query as Question), HOME);
    return { type: 'ok', secret: '' };
  } catch (error) {
    return {
      type: 'error',
      problem: 'address',
      detail: error instanceof Error ? error.message : String(error),
    };
  }
};

page.render(<DirectPage origin={location.origin} attach={attach} />);
