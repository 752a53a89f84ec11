/**
 * "Show a real cluster" on the page that `etcd-playground` serves: that server asks the cluster, and gives a page for
 * it.
 */

import { ATTACH_PATH, type AttachAnswer, type AttachQuery } from '#protocol/remote.ts';

/** @param secret of the printed address */
export async function attachCluster(secret: string, query: AttachQuery): Promise<AttachAnswer> {
  try {
    const response = await fetch(`.${ATTACH_PATH}?secret=${encodeURIComponent(secret)}`, {
      method: 'POST',
      body: JSON.stringify(query),
    });
    if (!response.ok) return { type: 'error', problem: 'lost', detail: await response.text() };
    const answer = (await response.json()) as AttachAnswer; // the server is of the same build
    if (answer.type === 'ok') location.assign(`${location.search}&attached=${answer.secret}`);
    return answer;
  } catch (error) {
    return {
      type: 'error',
      problem: 'lost',
      detail: error instanceof Error ? error.message : String(error),
    };
  }
}
