// Installs the course from its tarball on a host, and opens terminals there.
import { spawn, spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { vi } from 'vitest';
import { joinServer, type Terminal } from '../../support/tmux.ts';
import type { HostAccess } from './emulate-host.ts';

/** A running host with the course installed. */
export interface RunningHost {
  /** The directory where the course is installed, as seen from the test process. */
  readonly folder: string;
  /** Opens an 80x24 terminal with a shell in the user's home directory. */
  openTerminal(): Terminal;
  /** Lists the listening addresses in the host's network namespace, in /proc/net format. */
  listListeners(): string[];
  close(): Promise<void>;
}

/** Relative to the home directory. New terminals don't start here. */
export const courseFolder = 'learning';

/**
 * Installs the tarball as described in the manual, and starts the tmux server for the terminals.
 */
export async function startHost(access: HostAccess, tarball: string): Promise<RunningHost> {
  cpSync(tarball, join(access.home, 'course.tgz'));
  await install(access);
  const folder = join(access.home, courseFolder);
  access.afterInstall(join(folder, 'node_modules', 'my-cluster-course'));

  // A new tmux terminal inherits the client's directory and PATH, so reset both. npx must never
  // download the `course` package.
  const shell = 'cd && PATH=$OWN_PATH npm_config_yes=false exec bash --norc';
  const serve = `OWN_PATH=$PATH exec ${access.getRealBinaryPath('tmux')} -D -f /dev/null -S "$HOME/tmux"`;
  const [program, ...args] = [...access.commandPrefix(), 'sh', '-c', serve];
  const server = spawn(program!, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  const exited = new Promise((resolve) => server.once('exit', resolve));
  const socket = join(access.home, 'tmux');
  // The socket exists before the server listens. Opening a terminal too early would start another
  // server outside the emulated host.
  const isListening = () => spawnSync('tmux', ['-S', socket, 'show-options', '-s']).status === 0;
  await vi.waitUntil(isListening, 30_000);
  return {
    folder,
    openTerminal: () => joinServer(socket, 80, 24, shell),
    listListeners: () => listListeners(server.pid!),
    close: async () => {
      spawnSync('tmux', ['-S', socket, 'kill-server']);
      await exited;
    },
  };
}

async function install(access: HostAccess): Promise<void> {
  const { stdout: registry } = await execa('npm', ['config', 'get', 'registry']);
  const settings = [
    `npm_config_registry=${registry}`,
    `NODE_EXTRA_CA_CERTS=${process.env.NODE_EXTRA_CA_CERTS ?? ''}`,
  ];
  const script = `mkdir ${courseFolder} && cd ${courseFolder} && npm install --no-audit ../course.tgz`;
  const [program, ...args] = [...access.commandPrefix({ online: true }), 'env', ...settings];
  await execa(program!, [...args, 'sh', '-c', script]);
}

function listListeners(pid: number): string[] {
  const network = `/proc/${pid}/net`;
  const tables = readdirSync(network).filter((name) => /^(tcp|udp)6?$/.test(name));
  return tables
    .flatMap((name) => readFileSync(join(network, name), 'utf8').trim().split('\n').slice(1))
    .map((row) => row.trim().split(/\s+/))
    .filter(([, , remote]) => /^0+:0000$/.test(remote!))
    .map(([, local]) => local!);
}
