import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { replaceFile } from '../../supervisor/store/replace-file.ts';
import type { Reachable } from './service-listener.ts';

/** The `.curlrc` of the cluster's shell. With it, curl finds an address of the cluster that this computer has at another place. */
export class Curlrc {
  readonly #home: string;
  #written: string | undefined;

  /** `home` is what the shell has in CURL_HOME. */
  constructor(home: string) {
    this.#home = home;
  }

  /** Notes where everything is now. Never throws: on a full disk, the next change tries it again. */
  update(places: readonly Reachable[]): void {
    const text = [...this.#includeOwn(), ...places.flatMap(redirect)].join('');
    if (text === this.#written) return;
    try {
      mkdirSync(this.#home, { recursive: true });
      replaceFile(join(this.#home, '.curlrc'), text);
      this.#written = text;
    } catch (error) {
      console.error(error);
    }
  }

  /** Other programs can get the ports of a cluster that has stopped. */
  remove(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }

  /** curl reads only one such file, and the person's own settings must still hold. */
  #includeOwn(): string[] {
    const { CURL_HOME = '', XDG_CONFIG_HOME = join(homedir(), '.config') } = process.env;
    const isOfPerson = CURL_HOME !== '' && !CURL_HOME.includes('/.course/');
    const own = [
      ...(isOfPerson ? [join(CURL_HOME, '.curlrc')] : []),
      join(homedir(), '.curlrc'),
      join(XDG_CONFIG_HOME, 'curlrc'),
    ].find((path) => existsSync(path));
    return own ? [`config = ${JSON.stringify(own)}\n`] : [];
  }
}

function redirect({ target: { address, port }, at }: Reachable): string[] {
  if (!at || (at.host === address && at.port === port)) return [];
  return [`connect-to = "${address}:${port}:${at.host}:${at.port}"\n`];
}
