import { type Client, deepEqual, type Namespace, type Stored } from 'course/kit';
import type { Caches } from '../manager/caches.ts';
import { createMissing } from './new-cluster.ts';

const rootCertificate = 'kube-root-ca.crt';

/**
 * Puts into each namespace what every real one has: a ServiceAccount for Pods that name none, and the certificate by which
 * they know the apiserver. Two controllers do it there, kubernetes pkg/controller/serviceaccount/serviceaccounts_controller.go
 * and pkg/controller/certificates/rootcacertpublisher.
 */
export class NamespaceContents {
  readonly #caches: Caches;
  readonly #client: Client;
  readonly #authority: string | undefined;

  /** `authority` is the certificate as PEM text; without one, nobody can know the apiserver. */
  constructor(caches: Caches, client: Client, authority: string | undefined) {
    this.#caches = caches;
    this.#client = client;
    this.#authority = authority;
    // Named now, they are filled before the first turn.
    for (const resource of ['namespaces', 'serviceaccounts', 'configmaps'] as const)
      caches.of(resource);
  }

  turn(): void {
    const living = this.#caches.of('namespaces').list().filter(isLiving);
    for (const { metadata } of living) this.#fill(metadata.name);
  }

  #fill(namespace: string): void {
    if (!this.#caches.of('serviceaccounts').get(namespace, 'default'))
      createMissing(this.#client, 'serviceaccounts', { metadata: { namespace, name: 'default' } });
    if (this.#authority) this.#publish(namespace, { 'ca.crt': this.#authority });
  }

  /** The certificate changes when the old one does not hold any more. */
  #publish(namespace: string, data: Readonly<Record<string, string>>): void {
    const before = this.#caches.of('configmaps').get(namespace, rootCertificate);
    const metadata = { namespace, name: rootCertificate };
    if (!before) createMissing(this.#client, 'configmaps', { metadata, data });
    else if (!deepEqual(before.data, data)) this.#client.update('configmaps', { ...before, data });
  }
}

function isLiving({ metadata }: Stored<Namespace>): boolean {
  return !metadata.deletionTimestamp;
}
