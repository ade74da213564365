import type { KubernetesList, Stored, Unstructured } from 'course/kit';
import type { VersionHistory } from './request.ts';

/** Caches the objects from the registry's last list, along with the earlier versions of each. */
export class ObjectCache implements VersionHistory {
  objects: readonly Stored<Unstructured>[] = [];
  private revision = '';
  private readonly versionsByName = new Map<string, readonly string[]>();

  /** Replaces the cached list. Returns true if anything changed since the previous one. */
  update({ items, metadata }: KubernetesList<Stored<Unstructured>>): boolean {
    const hasChanged = metadata.resourceVersion !== this.revision;
    this.revision = metadata.resourceVersion ?? '';
    this.objects = items;
    for (const object of items) this.recordVersion(object);
    return hasChanged;
  }

  latest(name: string): string | undefined {
    return this.objects.find(({ metadata }) => metadata.name === name)?.metadata.resourceVersion;
  }

  previous(name: string): string | undefined {
    const latest = this.latest(name);
    return this.versionsByName.get(name)?.findLast((version) => version !== latest);
  }

  private recordVersion({ metadata: { name, resourceVersion } }: Stored<Unstructured>): void {
    const versions = this.versionsByName.get(name) ?? [];
    if (versions.at(-1) !== resourceVersion)
      this.versionsByName.set(name, [...versions, resourceVersion]);
  }
}
