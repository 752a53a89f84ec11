/**
 * Entry point of real.html, where the browser queries a remote cluster directly and read-only. Its
 * Content Security Policy is looser than the playground's.
 */

import { errorMessage } from '#base/error-message.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { handleRemoteQuery, type RemotePageQuery } from '#runtime/remote/handle-query.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { DirectPage } from '#web/features/remote/DirectPage.tsx';
import type { AttachResponse, AttachQuery } from '#protocol/remote.ts';
import { fetchFromGateway } from '#web/app/fetch-from-gateway.ts';
import { openRemotePage } from '#web/app/remote-page.tsx';
import '#web/app/styles.ts';

const HOME = './';

const element = document.getElementById('root');
if (element === null) throw new Error('real.html has no #root');
const page = openRemotePage(element);

const attach = async ({ endpoints, user, password }: AttachQuery): Promise<AttachResponse> => {
  try {
    const reader = new RemoteClusterReader(
      readEndpoints(endpoints),
      fetchFromGateway,
      user === '' ? undefined : { name: user, password },
    );
    // Only views with supported queries are enabled.
    page.show((query) => handleRemoteQuery(reader, query as RemotePageQuery), HOME);
    return { type: 'ok', secret: '' };
  } catch (error) {
    return {
      type: 'error',
      problem: 'address',
      detail: errorMessage(error),
    };
  }
};

page.render(<DirectPage origin={location.origin} attach={attach} />);
