import { spawnSync } from 'node:child_process';
import { type ClientName, clientPackages } from '../../images/client-files.ts';
import { locateProgram } from '../../images/has-program.ts';
import { imageFolder } from '../../images/image-files.ts';
import { formatInstallCommand } from '../../images/install-command.ts';
import { wrapperFolder } from '../../images/wrapper-scripts.ts';
import type { Client } from './client.ts';
import { BadUsage, Unsupported } from './options.ts';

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

/** Runs the client that the first word names, and ends the process with its exit code. */
export async function runClient([first, ...words]: readonly string[]): Promise<void> {
  // As SIGPIPE ends the real ones, in `curl web | head -1`.
  process.stdout.on('error', () => process.exit(141));
  const code = await findExitCode(first as ClientName, words);
  process.stdout.write('', () => process.stderr.write('', () => process.exit(code)));
}

async function findExitCode(name: ClientName, words: readonly string[]): Promise<number> {
  const client = await clients[name]();
  if (words[0] === '--help' || words[0] === '--version') {
    console.log(`This is the course's simplified ${name}.\nUsage: ${client.usage}`);
    return 0;
  }
  try {
    return await client.run(words);
  } catch (error) {
    if (error instanceof Unsupported) return handOver(name, words, error) ?? client.usageCode;
    console.error(`${name}: ${(error as Error).message}`);
    if (!(error instanceof BadUsage)) return 1;
    console.error(`Usage: ${client.usage}`);
    return client.usageCode;
  }
}

/** Without walls, ours comes before that of the computer, which can do the rest. Gives its exit code, if it is there. */
function handOver(
  name: ClientName,
  words: readonly string[],
  { message }: Unsupported,
): number | undefined {
  const what = `${name}: the course's simplified ${name} doesn't support ${message}.`;
  const isComputers = (folder: string) =>
    !folder.endsWith(wrapperFolder) && !folder.endsWith(imageFolder);
  const real = locateProgram(name, (process.env.PATH ?? '').split(':').filter(isComputers));
  if (!real) {
    const command = formatInstallCommand(clientPackages[name]);
    console.error(`${what} To get the real ${name}, run this outside the Pod: ${command}`);
    return undefined;
  }
  const status = spawnSync(real, words, { stdio: 'inherit' }).status ?? 1;
  if (status !== 0)
    console.error(`${what} Ran ${real} instead, which doesn't know about Services.`);
  return status;
}
