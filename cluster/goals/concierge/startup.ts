import type { Call } from './proxy.ts';

/**
 * One start of the controller. A script may try out its kubeconfig before it runs a compiler, so a
 * request doesn't show that the controller is up. A watch, a write or a repeated read does.
 */
export class Startup {
  hasSentRequest = false;
  readonly #reads = new Set<string>();

  constructor(readonly at: number) {}

  /** Records a request that isn't a write, and returns whether it shows that the controller is up. */
  addRead({ verb, resource, target }: Call): boolean {
    if (verb === 'WATCH') return true;
    const isDiscovery = resource.startsWith('/');
    if (isDiscovery || (verb !== 'GET' && verb !== 'LIST')) return false;
    const read = `${resource}/${target}`;
    const isRepeated = this.#reads.has(read);
    this.#reads.add(read);
    return isRepeated;
  }
}
