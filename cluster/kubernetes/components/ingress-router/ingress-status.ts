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

/** Where the router listens: browsers and curl know that every name that ends in `.localhost` is there. */
const routerAddress = '127.0.0.1';

/** What an IngressStatus works with. */
export interface IngressStatusOptions {
  readonly client: Client;
  readonly ingresses: Lister<Ingress>;
  readonly classes: Lister<IngressClass>;
  readonly router: Pick<ClusterParts['addons/ingress-router'], 'isOwn'>;
}

/** Writes the router's address into the Ingresses that are its own, and removes it from those that are not any more. */
export class IngressStatus implements Controller {
  readonly #given: IngressStatusOptions;

  constructor(given: IngressStatusOptions) {
    this.#given = given;
  }

  sync(key: string): undefined {
    const { client, ingresses, classes, router } = this.#given;
    const { namespace, name } = splitKey(key);
    const ingress = ingresses.get(namespace, name);
    if (!ingress) return undefined;
    const before = ingress.status?.loadBalancer?.ingress ?? [];
    const others = before.filter(({ ip }) => ip !== routerAddress);
    const isOwn = router.isOwn(ingress, classes.list());
    const after = isOwn ? [...others, { ip: routerAddress }] : others;
    if (!deepEqual(before, after))
      client.updateStatus('ingresses', {
        ...ingress,
        status: { loadBalancer: { ingress: after } },
      });
    return undefined;
  }
}
