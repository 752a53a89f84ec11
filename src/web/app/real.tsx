/**
 * Entry point of real.html, where the browser queries a remote cluster directly and read-only. Its
 * Content Security Policy is looser than the playground's.
 */

import { errorMessage } from '#base/error-message.ts';
import { readEndpoints } from '#runtime/remote/endpoints.ts';
import { ResponseBuffer, type GatewayTransport } from '#runtime/remote/gateway.ts';
import { handleRemoteQuery, type RemotePageQuery } from '#runtime/remote/handle-query.ts';
import { RemoteClusterReader } from '#runtime/remote/remote-cluster.ts';
import { connectionFailure } from '#web/features/remote/connection-failure.ts';
import { DirectPage } from '#web/features/remote/DirectPage.tsx';
import type { Attach } from '#protocol/remote.ts';
import { ignoreInputMethodKeys } from '#web/app/input-method.ts';
import { keepOfflineCopy } from '#web/app/offline-copy.ts';
import { openRemotePage } from '#web/app/remote-page.tsx';
import '#web/app/styles.ts';

const HOME = './';
/** Loading the form again drops the credentials and everything that was read with them. */
const FORM = './real.html';

keepOfflineCopy();
ignoreInputMethodKeys();

const element = document.getElementById('root');
if (element === null) throw new Error('real.html has no #root');
const page = openRemotePage(element);

/** Queries a remote cluster's gateway from the browser, subject to the cluster's CORS policy. */
const fetchFromGateway: GatewayTransport = async ({ url, path, body, token, millis, until }) => {
  const arriving = new ResponseBuffer(until);
  let status = 0;
  try {
    const response = await fetch(`${url}${path}`, {
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...(token === undefined ? {} : { authorization: token }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(millis),
      credentials: 'omit',
      redirect: 'error',
      referrerPolicy: 'no-referrer',
    });
    status = response.status;
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
      if (!arriving.add(part.value)) continue;
      void reader?.cancel();
      break;
    }
    return arriving.answer(status);
  } catch (error) {
    const isLate = error instanceof Error && error.name === 'TimeoutError';
    if (isLate && until !== undefined && status !== 0) return arriving.answer(status);
    const detail = errorMessage(error);
    return { type: 'trouble', kind: isLate ? 'silent' : 'no-answer', detail };
  }
};

const attach: Attach = async ({ endpoints, user, password }, checksKeys) => {
  try {
    const reader = new RemoteClusterReader(
      readEndpoints(endpoints),
      fetchFromGateway,
      user === '' ? undefined : { name: user, password },
    );
    const failure = await connectionFailure(
      (query) => handleRemoteQuery(reader, query),
      checksKeys,
    );
    if (failure !== undefined) return failure;
    // Only views with supported queries are enabled.
    page.show((query) => handleRemoteQuery(reader, query as RemotePageQuery), HOME, FORM);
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
