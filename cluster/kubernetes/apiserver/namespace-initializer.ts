import { type Client, deepEqual, type Namespace, type Stored } from 'course/kit';
import type { Caches } from '../manager/caches.ts';
import { createIfMissing } from './bootstrap-cluster.ts';

const rootCaConfigMap = 'kube-root-ca.crt';

/**
 * Ensures that every namespace has a `default` ServiceAccount and the ConfigMap with the
 * apiserver's CA certificate.
 * Upstream has two controllers for this: kubernetes
 * pkg/controller/serviceaccount/serviceaccounts_controller.go and
 * pkg/controller/certificates/rootcacertpublisher.
 */
export class NamespaceInitializer {
  readonly #caches: Caches;
  readonly #client: Client;
  readonly #caCertificate: string | undefined;

  /**
   * `caCertificate` is PEM-encoded. Without it, no ConfigMap is published and Pods can't verify the
   * apiserver.
   */
  constructor(caches: Caches, client: Client, caCertificate: string | undefined) {
    this.#caches = caches;
    this.#client = client;
    this.#caCertificate = caCertificate;
    // Register the caches now, so that they're synced before the first `turn`.
    for (const resource of ['namespaces', 'serviceaccounts', 'configmaps'] as const)
      caches.of(resource);
  }

  turn(): void {
    const activeNamespaces = this.#caches.of('namespaces').list().filter(isActive);
    for (const { metadata } of activeNamespaces) this.#initialize(metadata.name);
  }

  #initialize(namespace: string): void {
    if (!this.#caches.of('serviceaccounts').get(namespace, 'default'))
      createIfMissing(this.#client, 'serviceaccounts', {
        metadata: { namespace, name: 'default' },
      });
    if (this.#caCertificate) this.#publishRootCa(namespace, { 'ca.crt': this.#caCertificate });
  }

  /**
   * Creates or updates the ConfigMap. The certificate changes when the old one is no longer valid.
   */
  #publishRootCa(namespace: string, data: Readonly<Record<string, string>>): void {
    const existing = this.#caches.of('configmaps').get(namespace, rootCaConfigMap);
    const metadata = { namespace, name: rootCaConfigMap };
    if (!existing) createIfMissing(this.#client, 'configmaps', { metadata, data });
    else if (!deepEqual(existing.data, data))
      this.#client.update('configmaps', { ...existing, data });
  }
}

function isActive({ metadata }: Stored<Namespace>): boolean {
  return !metadata.deletionTimestamp;
}
