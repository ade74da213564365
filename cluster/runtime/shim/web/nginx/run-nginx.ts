import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Identity, type ServeOptions, serve } from '../serve-site.ts';
import { signPages, tellVersion } from '../sign-pages.ts';
import type { Host } from '../site.ts';
import { checkConfig } from './check-config.ts';
import { configuredSite } from './configured-site.ts';
import { layouts } from './layouts.ts';
import { listServers, valuesOf } from './list-servers.ts';
import { loadConfig } from './load-config.ts';
import type { Directive } from './parse-config.ts';

const noSignals =
  "nginx: [warn] the course's simplified nginx ignores -s. It only reads its configuration when its container starts.";

/** Does what the flags and the settings of nginx say. It ends as nginx does if the settings make no sense. */
export function runNginx(root: string, options: ServeOptions, flags: Host['flags']): void {
  if ('v' in flags || 'V' in flags) end(0, `nginx version: ${tellVersion('nginx', options.image)}`);
  if ('s' in flags) end(0, noSignals);
  const layout = layouts[options.layout ?? 'official'];
  try {
    const config = loadConfig(root, layout, flags.c);
    for (const warning of checkConfig(config)) console.error(`nginx: [warn] ${warning}`);
    if ('t' in flags || 'T' in flags)
      end(0, `nginx: configuration file ${flags.c ?? layout.main} test is successful`);
    serveConfig(config, root, options);
  } catch (error) {
    end(1, `nginx: [emerg] ${(error as Error).message}`);
  }
}

function end(code: number, message: string): never {
  console.error(message);
  process.exit(code);
}

function serveConfig(config: readonly Directive[], root: string, options: ServeOptions): void {
  const servers = listServers(config);
  for (const [port, blocks] of servers.byPort) {
    const identity = findIdentity(
      blocks,
      port,
      root,
      dirname(layouts[options.layout ?? 'official'].main),
    );
    const own = { ...options, ports: [port], ...(identity && { identity }) };
    void serve(signPages(configuredSite(servers, port, root), 'nginx'), own);
  }
}

/** `listen 443 ssl`: the server speaks HTTPS there. */
function findIdentity(
  blocks: readonly Directive[],
  port: number,
  root: string,
  folder: string,
): Identity | undefined {
  const isSafe = (block: Directive) =>
    valuesOf(block, 'listen').some(
      ([door, ...more]) => door?.endsWith(`${port}`) && more.includes('ssl'),
    );
  const block = blocks.find(isSafe);
  const find = (name: string) => {
    const given = valuesOf(block!, name)[0]?.[0];
    if (!given) throw new Error(`no "${name}" is defined for the "listen ... ssl" directive`);
    const path = resolve(folder, given);
    if (!existsSync(`${root}${path}`))
      throw new Error(`cannot load certificate "${path}": No such file or directory`);
    return `${root}${path}`;
  };
  return block && { port, certificate: find('ssl_certificate'), key: find('ssl_certificate_key') };
}
