/** Queries the simulation worker directly, so that no answer passes through the page's state. */
import type { Page } from '@playwright/test';
import type { DataQuery, DataSource, ResponseFor } from '#protocol/data/data.ts';

/**
 * Returns a function that queries the cluster at the displayed time.
 * @param callWorker makes the page call the worker, which reveals the port between them
 */
export async function connectToWorker(
  page: Page,
  callWorker: () => Promise<void>,
): Promise<DataSource['ask']> {
  const found = await page.evaluateHandle(() => {
    const { prototype } = MessagePort;
    const original = Reflect.get(prototype, 'postMessage');
    const port = new Promise<MessagePort>((resolve) => {
      prototype.postMessage = function (this: MessagePort, ...args: [{ type?: string } | null]) {
        // React's scheduler uses a port too.
        if (args[0]?.type === 'APPLY') {
          prototype.postMessage = original;
          resolve(this);
        }
        Reflect.apply(original, this, args);
      };
    });
    return { port };
  });
  await callWorker();
  return async <Q extends DataQuery>(query: Q) => {
    const answer = await found.evaluate(async (connection, value: DataQuery) => {
      const port = await connection.port;
      const id = crypto.randomUUID();
      return new Promise<unknown>((resolve, reject) => {
        // These are Comlink's messages. The page ignores a reply whose ID it does not know.
        const onReply = ({ data }: MessageEvent<{ id: string; type: string; value: unknown }>) => {
          if (data.id !== id) return;
          port.removeEventListener('message', onReply);
          if (data.type === 'RAW') resolve(data.value);
          else reject(new Error(`the ${value.type} query failed: ${JSON.stringify(data.value)}`));
        };
        port.addEventListener('message', onReply);
        port.postMessage({
          id,
          type: 'APPLY',
          path: ['data'],
          argumentList: [{ type: 'RAW', value }],
        });
      });
    }, query);
    // The worker answers each query with a response of the same type.
    return answer as ResponseFor<Q>;
  };
}
