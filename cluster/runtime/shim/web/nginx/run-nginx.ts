import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type ServeOptions, serve, type TlsFiles } from '../serve-site.ts';
import { formatServerVersion, withServerHeader } from '../server-header.ts';
import type { Host } from '../site.ts';
import { checkConfig } from './check-config.ts';
import { configuredSite } from './configured-site.ts';
import { type Layout, type LayoutName, layouts } from './layouts.ts';
import { getDirectiveArgs, listServers } from './list-servers.ts';
import { loadConfig } from './load-config.ts';
import { openLogs } from './logs.ts';
import type { Directive } from './parse-config.ts';

const noSignals =
  "nginx: [warn] the course's simplified nginx ignores -s. It only reads its configuration when its container starts.";

/**
 * Runs the built-in nginx according to its flags and configuration. Like nginx, it exits if the
 * configuration is invalid.
 */
export function runNginx(
  root: string,
  options: ServeOptions,
  flags: Host['flags'],
  layoutName: LayoutName = 'official',
): void {
  if ('v' in flags || 'V' in flags)
    exitWith(0, `nginx version: ${formatServerVersion('nginx', options.image)}`);
  if ('s' in flags) exitWith(0, noSignals);
  try {
    start(root, options, flags, layouts[layoutName]);
  } catch (error) {
    exitWith(1, `nginx: [emerg] ${(error as Error).message}`);
  }
}

function start(root: string, options: ServeOptions, flags: Host['flags'], layout: Layout): void {
  const folder = dirname(layout.main);
  const main = resolve(folder, flags.c ?? layout.main);
  const isTest = 't' in flags || 'T' in flags;
  // A test mustn't overwrite a generated file that the user has edited since.
  if (!isTest || !existsSync(`${root}${main}`)) layout.generateConfig(root);
  const config = loadConfig(root, main, 'T' in flags ? printFile : undefined);
  for (const warning of checkConfig(config)) console.error(`nginx: [warn] ${warning}`);
  const servers = listServers(config, layout.logs);
  const logs = openLogs(servers, root, layout.prefix);
  if (isTest) exitWith(0, `nginx: configuration file ${main} test is successful`);
  for (const [port, blocks] of servers.byPort) {
    const identity = findTlsFiles(blocks, port, root, folder);
    const { site, log } = configuredSite(servers, port, root, logs);
    const portOptions = { ...options, ports: [port], log, ...(identity && { identity }) };
    void serve(withServerHeader(site, 'nginx'), portOptions);
  }
  // nginx keeps running even if it has nothing to listen on.
  if (servers.byPort.size === 0) setInterval(() => {}, 2 ** 30);
}

function printFile(path: string, text: string): void {
  console.log(`# configuration file ${path}:\n${text}`);
}

function exitWith(code: number, message: string): never {
  console.error(message);
  process.exit(code);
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
