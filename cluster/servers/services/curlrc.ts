import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { replaceFile } from '../../supervisor/store/replace-file.ts';
import type { HostEndpoint } from './service-listener.ts';

/**
 * Maintains the `.curlrc` of the cluster's shell, which redirects curl when a cluster address is
 * served at a different host or port.
 */
export class Curlrc {
  readonly #home: string;
  #written: string | undefined;

  /** `home` is the shell's CURL_HOME. */
  constructor(home: string) {
    this.#home = home;
  }

  /** Rewrites the file. Never throws: if the disk is full, the next update tries again. */
  update(endpoints: readonly HostEndpoint[]): void {
    const text = [...this.#includeUserConfig(), ...endpoints.flatMap(formatRedirect)].join('');
    if (text === this.#written) return;
    try {
      mkdirSync(this.#home, { recursive: true });
      replaceFile(join(this.#home, '.curlrc'), text);
      this.#written = text;
    } catch (error) {
      console.error(error);
    }
  }

  /** Deletes the file, because other processes may reuse a stopped cluster's ports. */
  remove(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }

  /** Includes the user's own config, because curl reads only one config file. */
  #includeUserConfig(): string[] {
    const { CURL_HOME = '', XDG_CONFIG_HOME = join(homedir(), '.config') } = process.env;
    const isUserHome = CURL_HOME !== '' && !CURL_HOME.includes('/.course/');
    const userConfig = [
      ...(isUserHome ? [join(CURL_HOME, '.curlrc')] : []),
      join(homedir(), '.curlrc'),
      join(XDG_CONFIG_HOME, 'curlrc'),
    ].find((path) => existsSync(path));
    return userConfig ? [`config = ${JSON.stringify(userConfig)}\n`] : [];
  }
}

function formatRedirect({ target: { address, port }, at }: HostEndpoint): string[] {
  if (!at || (at.host === address && at.port === port)) return [];
  return [`connect-to = "${address}:${port}:${at.host}:${at.port}"\n`];
}
