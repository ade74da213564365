import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type ServeOptions, serve, type TlsFiles } from '../serve-site.ts';
import { formatServerVersion, withServerHeader } from '../server-header.ts';
import type { Host } from '../site.ts';
import { checkConfig } from './check-config.ts';
import { configuredSite } from './configured-site.ts';
import { layouts } from './layouts.ts';
import { getDirectiveArgs, listServers } from './list-servers.ts';
import { loadConfig } from './load-config.ts';
import type { Directive } from './parse-config.ts';

const noSignals =
  "nginx: [warn] the course's simplified nginx ignores -s. It only reads its configuration when its container starts.";

/**
 * Runs the built-in nginx according to its flags and configuration. Like nginx, it exits if the
 * configuration is invalid.
 */
export function runNginx(root: string, options: ServeOptions, flags: Host['flags']): void {
  if ('v' in flags || 'V' in flags)
    exitWith(0, `nginx version: ${formatServerVersion('nginx', options.image)}`);
  if ('s' in flags) exitWith(0, noSignals);
  const layout = layouts[options.layout ?? 'official'];
  try {
    const config = loadConfig(root, layout, flags.c);
    for (const warning of checkConfig(config)) console.error(`nginx: [warn] ${warning}`);
    if ('t' in flags || 'T' in flags)
      exitWith(0, `nginx: configuration file ${flags.c ?? layout.main} test is successful`);
    serveConfig(config, root, options);
  } catch (error) {
    exitWith(1, `nginx: [emerg] ${(error as Error).message}`);
  }
}

function exitWith(code: number, message: string): never {
  console.error(message);
  process.exit(code);
}

function serveConfig(config: readonly Directive[], root: string, options: ServeOptions): void {
  const servers = listServers(config);
  for (const [port, blocks] of servers.byPort) {
    const identity = findTlsFiles(
      blocks,
      port,
      root,
      dirname(layouts[options.layout ?? 'official'].main),
    );
    const portOptions = { ...options, ports: [port], ...(identity && { identity }) };
    void serve(withServerHeader(configuredSite(servers, port, root), 'nginx'), portOptions);
  }
}

/** Returns the TLS files for a port with `listen 443 ssl`. */
function findTlsFiles(
  blocks: readonly Directive[],
  port: number,
  root: string,
  folder: string,
): TlsFiles | undefined {
  const listensWithSsl = (block: Directive) =>
    getDirectiveArgs(block, 'listen').some(
      ([address, ...params]) => address?.endsWith(`${port}`) && params.includes('ssl'),
    );
  const block = blocks.find(listensWithSsl);
  const find = (name: string) => {
    const value = getDirectiveArgs(block!, name)[0]?.[0];
    if (!value) throw new Error(`no "${name}" is defined for the "listen ... ssl" directive`);
    const path = resolve(folder, value);
    if (!existsSync(`${root}${path}`))
      throw new Error(`cannot load certificate "${path}": No such file or directory`);
    return `${root}${path}`;
  };
  return block && { port, certificate: find('ssl_certificate'), key: find('ssl_certificate_key') };
}
