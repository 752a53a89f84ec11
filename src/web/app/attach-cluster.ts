/**
 * Implements "Show a real cluster" for the page served by `etcd-playground`. The server queries the
 * cluster and serves a page for it.
 */

import { errorMessage } from '#base/error-message.ts';
import { ATTACH_PATH, type AttachResponse, type AttachQuery } from '#protocol/remote.ts';

/** @param secret The secret from the URL that the server printed. */
export async function attachCluster(secret: string, query: AttachQuery): Promise<AttachResponse> {
  try {
    const response = await fetch(`.${ATTACH_PATH}?secret=${encodeURIComponent(secret)}`, {
      method: 'POST',
      body: JSON.stringify(query),
    });
    if (!response.ok) return { type: 'error', problem: 'lost', detail: await response.text() };
    const answer = (await response.json()) as AttachResponse; // the server is from the same build
    if (answer.type === 'ok') location.assign(`${location.search}&attached=${answer.secret}`);
    return answer;
  } catch (error) {
    return {
      type: 'error',
      problem: 'lost',
      detail: errorMessage(error),
    };
  }
}
