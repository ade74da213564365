import {
  apiResources,
  type Deployment,
  type KubernetesObject,
  type Node,
  type Pod,
} from 'course/kit';
import {
  type CallPicture,
  type ClusterPicture,
  countNoun,
  describeCluster,
  type PartPicture,
} from '#simulation';
import { imageOf, shortNameOf, type Write } from '#small-cluster';
import { programOf } from './program-of.ts';

const roles = {
  apiserver: 'stores all data',
  controllers: "create what's missing",
  scheduler: 'picks a node for each Pod',
};

/** What a label's verb means; `%` stands for the objects. */
const phrases: Readonly<Record<string, string>> = {
  status: 'report on %',
  updateStatus: 'report on %',
  update: 'change %',
  bind: 'assign %',
};

/** A request to the apiserver. `label` is a verb and a resource, such as `create pods`. */
export function requestOf(by: string, label: string, count: number): CallPicture {
  const [verb = '', resource] = label.split(' ');
  const kind =
    Object.values(apiResources).find((each) => each.resource === resource)?.kind ?? 'object';
  const objects =
    count > 1 ? countNoun(count, kind) : `${/^[AEIOUo]/.test(kind) ? 'an' : 'a'} ${kind}`;
  const words = (phrases[verb] ?? `${verb} %`).replace('%', objects);
  return { from: programOf(by), to: 'apiserver', label: words };
}

/** The cluster as far as the story has told it. A round makes many writes at once, and the picture must not run ahead of the words. */
export class StoryPicture {
  /** By resource, then by key. */
  readonly #objects = new Map<string, Map<string, KubernetesObject>>();
  #coming: Write[] = [];

  /** These writes have happened, and are not shown yet. */
  expect(writes: readonly Write[]): void {
    this.#coming.push(...writes);
  }

  /** Shows the writes up to this revision, or all. */
  catchUp(revision = Number.POSITIVE_INFINITY): void {
    for (const { resource, key, after } of this.#coming.filter(
      (each) => each.revision <= revision,
    )) {
      const objects = this.#objects.get(resource) ?? new Map();
      this.#objects.set(resource, objects);
      if (after) objects.set(key, after);
      else objects.delete(key);
    }
    this.#coming = this.#coming.filter((each) => each.revision > revision);
  }

  describe(call: CallPicture | undefined): ClusterPicture {
    const nameOf = ({ metadata }: Node) => metadata?.name ?? '';
    const nodes = this.#all<Node>('nodes').sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
    // Pods have the names that the sentences give them.
    const pods = this.#all<Pod>('pods').map((pod) => ({
      ...pod,
      metadata: { ...pod.metadata, name: shortNameOf(pod) },
    }));
    return describeCluster(nodes, pods, {
      showsCpu: 'briefly',
      parts: this.#parts(call?.from),
      ...(call && { call }),
    });
  }

  /** A program's role gives way to what it says. */
  #parts(speaker: string | undefined): PartPicture[] {
    const [deployment] = this.#all<Deployment>('deployments');
    const wish =
      deployment &&
      `want ${countNoun(deployment.spec?.replicas ?? 0, 'Pod')} of ${imageOf(deployment)}`;
    return [
      { name: 'you', ...(wish && { items: [{ text: wish }] }) },
      ...Object.entries(roles).map(([name, note]) =>
        name === speaker ? { name } : { name, note },
      ),
    ];
  }

  #all<T>(resource: string): T[] {
    return [...(this.#objects.get(resource)?.values() ?? [])] as T[];
  }
}
