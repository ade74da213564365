import type { WebRequest } from '../kubernetes/http/web-request.ts';
import type { HttpReply } from '../servers/http/send-reply.ts';
import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';

/** Forwards an HTTP request from the network to the core and returns its reply. */
export async function handleWebRequest(
  core: CoreSupervisor,
  request: WebRequest,
): Promise<HttpReply> {
  const { response, pieces } = await core.sendStreaming({ web: request });
  if ('web' in response) return { ...response.web, ...(response.streams && { pieces }) };
  throw new Error(
    'failed' in response ? response.failed : 'the core responded to a different request',
  );
}
