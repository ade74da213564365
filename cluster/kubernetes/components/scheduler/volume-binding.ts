import {
  type Client,
  claimsOf,
  type PersistentVolumeClaim,
  type Pod,
  type SchedulerPlugin,
} from 'course/kit';
import { findObject } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';

/**
 * What the scheduler knows of volumes. No exercise is about them.
 * Upstream: kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go.
 */
export class VolumeBinding {
  readonly #affinity: ClusterParts['scheduler/node-affinity'];
  /** So few Pods have claims that caches would cost more. */
  readonly #client: Client;

  constructor(parts: ClusterParts, client: Client) {
    this.#affinity = parts['scheduler/node-affinity'];
    this.#client = client;
  }

  /** Why no node is looked for yet; undefined if the Pod has all its volumes, or gets them on its node. */
  explainWaiting(pod: Pod): string | undefined {
    for (const name of claimsOf(pod)) {
      const claim = this.#findClaim(pod, name);
      if (!claim) return `persistentvolumeclaim "${name}" not found`;
      if (claim.status?.phase !== 'Bound' && !this.#waitsForNode(claim))
        return 'pod has unbound immediate PersistentVolumeClaims';
    }
    return undefined;
  }

  #findClaim({ metadata }: Pod, name: string): PersistentVolumeClaim | undefined {
    return findObject(this.#client, 'persistentvolumeclaims', metadata?.namespace ?? '', name);
  }

  #waitsForNode({ spec }: PersistentVolumeClaim): boolean {
    if (!spec?.storageClassName) return false;
    const type = findObject(this.#client, 'storageclasses', '', spec.storageClassName);
    return type?.volumeBindingMode === 'WaitForFirstConsumer';
  }

  /** A volume can be the disk of one node, or of some. */
  readonly plugin: SchedulerPlugin = {
    name: 'VolumeBinding',
    filter: (pod, { node }) => {
      const isElsewhere = claimsOf(pod).some((name) => {
        const bound = this.#findClaim(pod, name)?.spec?.volumeName;
        const volume = bound && findObject(this.#client, 'persistentvolumes', '', bound);
        const places = volume ? volume.spec?.nodeAffinity?.required : undefined;
        return places !== undefined && !this.#affinity.matchNodeSelector(places, node);
      });
      return isElsewhere
        ? {
            code: 'UnschedulableAndUnresolvable',
            reasons: ['node(s) had volume node affinity conflict'],
          }
        : { code: 'Success', reasons: [] };
    },
  };
}
