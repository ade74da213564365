import { text } from 'node:stream/consumers';
import type { Site } from './site.ts';

/**
 * Implements the server side of `agnhost nettest`: peers report to `/write`, and `/read` shows how
 * often each one did. It makes no requests itself.
 * Upstream: kubernetes test/images/agnhost/nettest.
 */
export function nettestSite(): Site {
  const received: Record<string, number> = {};
  return async (request, { name }) => {
    if (request.url === '/read')
      return { body: JSON.stringify({ Hostname: name, Received: received }) };
    if (request.url !== '/write') return { status: 404, body: '404 page not found\n' };
    const source = parseSource(await text(request));
    if (source) received[source] = (received[source] ?? 0) + 1;
    return { body: `${JSON.stringify({ Hostname: name })}\n` };
  };
}

function parseSource(body: string): string | undefined {
  try {
    return JSON.parse(body).Source;
  } catch {
    return undefined;
  }
}
