import {
  type Client,
  type Controller,
  deepEqual,
  type Ingress,
  type IngressClass,
  type Lister,
  splitKey,
} from 'course/kit';
import type { ClusterParts } from '../../parts.ts';

/** The router's address. Browsers and curl resolve every `.localhost` name to it. */
const routerAddress = '127.0.0.1';

export interface IngressStatusControllerOptions {
  readonly client: Client;
  readonly ingresses: Lister<Ingress>;
  readonly classes: Lister<IngressClass>;
  readonly router: Pick<ClusterParts['addons/ingress-router'], 'isOwn'>;
}

/**
 * Adds the router's address to the status of the Ingresses it serves, and removes it from the rest.
 */
export class IngressStatusController implements Controller {
  readonly #options: IngressStatusControllerOptions;

  constructor(options: IngressStatusControllerOptions) {
    this.#options = options;
  }

  sync(key: string): undefined {
    const { client, ingresses, classes, router } = this.#options;
    const { namespace, name } = splitKey(key);
    const ingress = ingresses.get(namespace, name);
    if (!ingress) return undefined;
    const before = ingress.status?.loadBalancer?.ingress ?? [];
    const others = before.filter(({ ip }) => ip !== routerAddress);
    const isServed = router.isOwn(ingress, classes.list());
    const after = isServed ? [...others, { ip: routerAddress }] : others;
    if (!deepEqual(before, after))
      client.updateStatus('ingresses', {
        ...ingress,
        status: { loadBalancer: { ingress: after } },
      });
    return undefined;
  }
}
