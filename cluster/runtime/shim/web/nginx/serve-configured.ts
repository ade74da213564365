import { type Identity, type ServeOptions, serve } from '../serve-web.ts';
import { signPages } from '../sign-pages.ts';
import { configuredSite } from './configured-site.ts';
import { listServers, valuesOf } from './list-servers.ts';
import { loadConfig } from './load-config.ts';
import type { Directive } from './parse-config.ts';

/** Serves what the files in /etc/nginx say. It ends as nginx does if they make no sense. */
export function serveConfigured(root: string, options: Omit<ServeOptions, 'ports'>): void {
  try {
    const servers = listServers(loadConfig(root));
    for (const [port, blocks] of servers.byPort) {
      const identity = findIdentity(blocks, port, root);
      const own = { ...options, ports: [port], ...(identity && { identity }) };
      void serve(signPages(configuredSite(servers, port, root), 'nginx'), own);
    }
  } catch (error) {
    console.error(`nginx: [emerg] ${(error as Error).message}`);
    process.exit(1);
  }
}

/** `listen 443 ssl`: the server speaks HTTPS there. */
function findIdentity(
  blocks: readonly Directive[],
  port: number,
  root: string,
): Identity | undefined {
  const isSafe = (block: Directive) =>
    valuesOf(block, 'listen').some(
      ([door, ...more]) => door?.endsWith(`${port}`) && more.includes('ssl'),
    );
  const block = blocks.find(isSafe);
  const find = (name: string) => `${root}${(block && valuesOf(block, name)[0]?.[0]) ?? ''}`;
  return block && { port, certificate: find('ssl_certificate'), key: find('ssl_certificate_key') };
}
