import { fetchText } from './outgoing-requests.ts';
import type { Site } from './site.ts';

/**
 * Creates the guestbook from the Kubernetes e2e tests. The frontend writes to the Service
 * `agnhost-primary` and reads from `agnhost-replica`. Replicas store nothing, and forward every
 * read to the primary.
 * Upstream: kubernetes test/images/agnhost/guestbook.
 */
export function agnhostGuestbook(flags: Readonly<Record<string, string>>): Site {
  const { replicaof: primary, 'backend-port': port = '6379' } = flags;
  const entries = new Map<string, string>();
  const forward = async (host: string, url: string) => {
    try {
      return { body: await fetchText(`http://${host}:${port}${url}`) };
    } catch (error) {
      return { status: 417, body: `encountered error: ${(error as Error).message}\n` };
    }
  };
  return async ({ url = '/' }) => {
    const { pathname, searchParams } = new URL(url, 'http://guestbook');
    const [command, key, value] = ['cmd', 'key', 'value'].map((each) => searchParams.get(each));
    if (pathname === '/guestbook') {
      const query = new URLSearchParams({ key: key ?? '', value: value ?? '' });
      if (command === 'get') return forward('agnhost-replica', `/get?${query}`);
      if (command === 'set') return forward('agnhost-primary', `/set?${query}`);
      return { status: 400, body: `unsupported cmd: '${command}'\n` };
    }
    if (primary) return forward(primary, url);
    if (pathname === '/get') {
      const data = key ? (entries.get(key) ?? '') : Object.fromEntries(entries);
      return { body: JSON.stringify({ data }) };
    }
    if (pathname !== '/set') return { status: 404, body: '404 page not found\n' };
    if (!key) return { status: 400, body: 'cannot set with empty key.\n' };
    entries.set(key, value ?? '');
    return { body: JSON.stringify({ message: 'Updated' }) };
  };
}
