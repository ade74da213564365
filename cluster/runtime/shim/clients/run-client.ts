import { spawnSync } from 'node:child_process';
import { type ClientName, clientPackages } from '../../images/client-files.ts';
import { locateProgram } from '../../images/has-program.ts';
import { imageFolder, wrapperFolder } from '../../images/image-files.ts';
import { formatInstallCommand } from '../../images/install-command.ts';
import { containerEnv } from '../container-env.ts';
import type { Client } from './client.ts';
import { UnsupportedError, UsageError } from './options.ts';

const clients: Readonly<Record<ClientName, () => Promise<Client>>> = {
  curl: async () => (await import('./curl.ts')).curl,
  dig: async () => (await import('./dig.ts')).dig,
  getent: async () => (await import('./getent.ts')).getent,
  host: async () => (await import('./host.ts')).host,
  hostname: async () => (await import('./hostname.ts')).hostname,
  nc: async () => (await import('./netcat.ts')).netcat,
  nslookup: async () => (await import('./nslookup.ts')).nslookup,
  wget: async () => (await import('./wget.ts')).wget,
};

/** Runs the client named by the first argument and exits with its exit code. */
export async function runClient([first, ...args]: readonly string[]): Promise<void> {
  // Exit the way SIGPIPE makes the real programs exit, as in `curl web | head -1`.
  process.stdout.on('error', () => process.exit(141));
  const code = await execute(first as ClientName, args);
  process.stdout.write('', () => process.stderr.write('', () => process.exit(code)));
}

async function execute(name: ClientName, args: readonly string[]): Promise<number> {
  const client = await clients[name]();
  if (args[0] === '--help' || args[0] === '--version') {
    console.log(`This is the course's simplified ${name}.\nUsage: ${client.usage}`);
    return 0;
  }
  try {
    return await client.run(args);
  } catch (error) {
    if (error instanceof UnsupportedError)
      return runHostProgram(name, args, error) ?? client.usageCode;
    console.error(`${name}: ${(error as Error).message}`);
    if (!(error instanceof UsageError)) return 1;
    console.error(`Usage: ${client.usage}`);
    return client.usageCode;
  }
}

/**
 * Runs the host's real program for a feature that ours lacks. Without isolation, ours shadows it in
 * PATH. Returns its exit code, or undefined if it isn't installed.
 */
function runHostProgram(
  name: ClientName,
  args: readonly string[],
  { message }: UnsupportedError,
): number | undefined {
  const notice = `${name}: the course's simplified ${name} doesn't support ${message}.`;
  const isHostFolder = (folder: string) =>
    !folder.endsWith(wrapperFolder) && !folder.endsWith(imageFolder);
  const real = locateProgram(name, (containerEnv.PATH ?? '').split(':').filter(isHostFolder));
  if (!real) {
    const command = formatInstallCommand(clientPackages[name]);
    console.error(`${notice} To get the real ${name}, run this outside the Pod: ${command}`);
    return undefined;
  }
  const status = spawnSync(real, args, { stdio: 'inherit', env: containerEnv }).status ?? 1;
  if (status !== 0)
    console.error(`${notice} Ran ${real} instead, which doesn't know about Services.`);
  return status;
}
