import { pluralize } from '#simulation';
import { type ChildResource, formatObject, type WebsiteCluster, websites } from '#small-cluster';

/** The simulation's only Website. */
export const blog = { namespace: 'shop', name: 'blog' } as const;

/** A change that the user can make to the cluster's objects. */
interface UserChoice {
  readonly id: string;
  readonly label: string;
  /** Returns the reason if the choice is currently disabled. */
  disabledReason(cluster: WebsiteCluster): string | undefined;
  /** Makes the change and returns its narration. */
  apply(cluster: WebsiteCluster): string;
}

const { namespace, name } = blog;
const findSite = (cluster: WebsiteCluster) => cluster.find(websites, blog);
const mergePatch = (patch: object) => ({ type: 'merge', patch }) as const;

/** Creates the Website and returns the narration. */
export function createBlog({ api }: WebsiteCluster): string {
  const spec = { html: '<h1>Hello</h1>', replicas: 2, image: 'nginx:1.27' };
  api.create(websites, { metadata: blog, spec });
  return 'A user creates the Website blog with 2 replicas.';
}

function requireSite(cluster: WebsiteCluster): string | undefined {
  const site = findSite(cluster);
  if (!site) return 'There is no Website.';
  return site.metadata.deletionTimestamp && 'The Website is being deleted.';
}

function requireChild(resource: ChildResource, kind: string): UserChoice['disabledReason'] {
  return (cluster) => (cluster.children(resource, blog)[0] ? undefined : `There is no ${kind}.`);
}

/** In display order. */
export const userChoices: readonly UserChoice[] = [
  {
    id: 'scale',
    label: "change the Website's replicas",
    disabledReason: requireSite,
    apply(cluster) {
      const replicas = (findSite(cluster)!.spec.replicas % 4) + 1;
      cluster.api.patch(websites, namespace, name, mergePatch({ spec: { replicas } }));
      return `You ask for ${pluralize(replicas, 'replica')}, so the Website has a new generation.`;
    },
  },
  {
    id: 'edit-deployment',
    label: 'scale the Deployment to 0',
    disabledReason: requireChild('deployments', 'Deployment'),
    apply(cluster) {
      const child = cluster.children('deployments', blog)[0]!;
      const patch = mergePatch({ spec: { replicas: 0 } });
      cluster.api.patch('deployments', namespace, child.metadata.name, patch);
      return `You scale ${formatObject(child)} to 0, leaving the Website unchanged.`;
    },
  },
  {
    id: 'delete-service',
    label: 'delete the Service',
    disabledReason: requireChild('services', 'Service'),
    apply(cluster) {
      const child = cluster.children('services', blog)[0]!;
      cluster.api.delete('services', namespace, child.metadata.name);
      return `You delete ${formatObject(child)}.`;
    },
  },
  {
    id: 'delete-website',
    label: 'delete the Website',
    disabledReason: requireSite,
    apply(cluster) {
      cluster.api.delete(websites, namespace, name);
      return `You delete the Website. ${findSite(cluster) ? 'A finalizer keeps it around' : 'It disappears immediately'}.`;
    },
  },
  {
    id: 'force',
    label: 'force-remove its finalizers',
    disabledReason: (cluster) =>
      findSite(cluster)?.metadata.deletionTimestamp
        ? undefined
        : 'No Website is waiting for a finalizer.',
    apply({ api }) {
      api.patch(websites, namespace, name, mergePatch({ metadata: { finalizers: null } }));
      return 'You remove the finalizers, so the Website disappears before the operator has cleaned up.';
    },
  },
  {
    id: 'create-website',
    label: 'recreate the Website',
    disabledReason: (cluster) => findSite(cluster) && 'The Website still exists.',
    apply: createBlog,
  },
];
