import type {
  ExternalCall,
  ExternalResponse,
} from '../kubernetes/apiserver/admission/external-calls.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { NewRequest } from './request-queue.ts';

/**
 * Calls a server outside the core, such as a webhook. Never rejects: a failure is returned as a
 * response.
 */
export type CallExternal = (call: ExternalCall) => Promise<ExternalResponse>;

/** More than any realistic number of webhook calls for one request. */
const maxExternalCalls = 200;

/**
 * Sends a request to the core. Whenever the core needs external calls, makes them and resends the
 * request with their responses. Other requests proceed in the meantime.
 */
export async function sendWithExternalCalls<Result>(
  request: NewRequest,
  callExternal: CallExternal | undefined,
  send: (
    request: NewRequest,
  ) => Promise<{ readonly response: CoreResponse; readonly result: Result }>,
): Promise<Result> {
  const externalResponses: ExternalResponse[] = [];
  for (;;) {
    const attempt = externalResponses.length > 0 ? { ...request, externalResponses } : request;
    const { response, result } = await send(attempt as NewRequest);
    if (!('awaits' in response) || !callExternal || externalResponses.length >= maxExternalCalls)
      return result;
    const perform = async (call: ExternalCall) => ({
      ...(await callExternal(call)),
      identity: call.identity,
    });
    externalResponses.push(...(await Promise.all(response.awaits.map(perform))));
  }
}
