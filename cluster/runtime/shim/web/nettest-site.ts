import { text } from 'node:stream/consumers';
import type { Site } from './site.ts';

/**
 * The pages of `agnhost nettest` by which others say that they have reached it, and how often each has. It calls nobody itself.
 * Upstream: kubernetes test/images/agnhost/nettest.
 */
export function nettestSite(): Site {
  const received: Record<string, number> = {};
  return async (request, { name }) => {
    if (request.url === '/read')
      return { body: JSON.stringify({ Hostname: name, Received: received }) };
    if (request.url !== '/write') return { status: 404, body: '404 page not found\n' };
    const source = readSource(await text(request));
    if (source) received[source] = (received[source] ?? 0) + 1;
    return { body: `${JSON.stringify({ Hostname: name })}\n` };
  };
}

function readSource(said: string): string | undefined {
  try {
    return JSON.parse(said).Source;
  } catch {
    return undefined;
  }
}
