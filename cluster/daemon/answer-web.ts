import type { WebRequest } from '../kubernetes/http/web-request.ts';
import type { HttpReply } from '../servers/http/send-reply.ts';
import type { LivingCore } from '../supervisor/living-core.ts';

/** Has the core answer a request that came over the network. */
export async function answerWeb(core: LivingCore, request: WebRequest): Promise<HttpReply> {
  const { answer, pieces } = await core.askStream({ web: request });
  if ('web' in answer) return { ...answer.web, ...(answer.streams && { pieces }) };
  throw new Error('failed' in answer ? answer.failed : 'the core responded to a different request');
}
