import type {
  ExternalCall,
  ExternalResponse,
} from '../kubernetes/apiserver/admission/external-calls.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { NewRequest } from './request-queue.ts';

/** Asks a program outside of the cluster. Never rejects: that there is no answer is an answer, too. */
export type CallOutside = (call: ExternalCall) => Promise<ExternalResponse>;

/** More questions than any number of webhooks has for one request. */
const mostCalls = 200;

/** Sends a request as often as it needs answers from outside. Others go on meanwhile. */
export async function awaitOutside<Result>(
  request: NewRequest,
  callOutside: CallOutside | undefined,
  ask: (request: NewRequest) => Promise<{ readonly answer: CoreResponse; readonly result: Result }>,
): Promise<Result> {
  const externalResponses: ExternalResponse[] = [];
  for (;;) {
    const more = externalResponses.length > 0 ? { ...request, externalResponses } : request;
    const { answer, result } = await ask(more as NewRequest);
    if (!('awaits' in answer) || !callOutside || externalResponses.length >= mostCalls)
      return result;
    const hear = async (call: ExternalCall) => ({
      ...(await callOutside(call)),
      identity: call.identity,
    });
    externalResponses.push(...(await Promise.all(answer.awaits.map(hear))));
  }
}
