import {
  expired,
  type KubernetesList,
  type ListWatcher,
  type ObjectEvent,
  type Pod,
  type Stored,
  type Watch,
  type WatchEvent,
} from 'course/kit';

/** Returns a Pod's version, such as `v2`, which goes up with each of its changes. */
export function versionOf(pod: Pod | undefined): string | undefined {
  return pod?.metadata?.labels?.version;
}

/** An apiserver with a few Pods and a single client. It's also that client's watch. */
export class FakeApiserver implements ListWatcher<Pod>, Watch<Pod> {
  readonly pods = new Map<string, Stored<Pod>>();
  /** The events that the client hasn't received, oldest first. */
  readonly events: ObjectEvent<Pod>[] = [];
  /** Whether those events have been compacted, so that the client has to relist. */
  isExpired = false;
  readonly #versions = new Map<string, number>();
  #revision = 0;

  /** Creates or updates a Pod, and returns its new version. */
  put(name: string): string {
    this.#versions.set(name, (this.#versions.get(name) ?? 0) + 1);
    const version = `v${this.#versions.get(name)}`;
    const resourceVersion = String(++this.#revision);
    const uid = this.pods.get(name)?.metadata.uid ?? `uid-${resourceVersion}`;
    const metadata = { namespace: 'default', name, uid, resourceVersion, labels: { version } };
    const object = { metadata } as unknown as Stored<Pod>;
    this.events.push({ type: this.pods.has(name) ? 'MODIFIED' : 'ADDED', object });
    this.pods.set(name, object);
    return version;
  }

  delete(name: string): void {
    const pod = this.pods.get(name)!;
    const metadata = { ...pod.metadata, resourceVersion: String(++this.#revision) };
    this.events.push({ type: 'DELETED', object: { ...pod, metadata } });
    this.pods.delete(name);
  }

  list(): KubernetesList<Stored<Pod>> {
    this.events.length = 0;
    this.isExpired = false;
    const metadata = { resourceVersion: String(this.#revision) };
    return { metadata, items: [...this.pods.values()] };
  }

  watch(): Watch<Pod> {
    return this;
  }

  drain(): WatchEvent<Pod>[] {
    if (!this.isExpired) return this.events.splice(0);
    return [{ type: 'ERROR', object: expired('too old resource version').status }];
  }

  ended(): boolean {
    return this.isExpired;
  }

  stop(): void {}
}
