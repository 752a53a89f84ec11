/** Queries a remote cluster's gateway from the browser, subject to the cluster's CORS policy. */

import { errorMessage } from '#base/error-message.ts';
import { ResponseBuffer, type GatewayTransport } from '#runtime/remote/gateway.ts';

export const fetchFromGateway: GatewayTransport = async ({
  url,
  path,
  body,
  token,
  millis,
  until,
}) => {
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
