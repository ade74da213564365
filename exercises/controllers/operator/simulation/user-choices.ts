import { countNoun } from '#simulation';
import { type ChildResource, nameObject, type WebsiteCluster, websites } from '#small-cluster';

/** The one Website of the simulation. */
export const blog = { namespace: 'shop', name: 'blog' } as const;

/** Something that the reader does to the objects. */
interface UserChoice {
  readonly id: string;
  readonly label: string;
  /** Why it is impossible now. */
  why(cluster: WebsiteCluster): string | undefined;
  /** Does it, and tells it. */
  act(cluster: WebsiteCluster): string;
}

const { namespace, name } = blog;
const siteOf = (cluster: WebsiteCluster) => cluster.find(websites, blog);
const merge = (patch: object) => ({ type: 'merge', patch }) as const;

/** Creates the Website, and tells it. */
export function createBlog({ api }: WebsiteCluster): string {
  const spec = { html: '<h1>Hello</h1>', replicas: 2, image: 'nginx:1.27' };
  api.create(websites, { metadata: blog, spec });
  return 'A user creates the Website blog with 2 replicas.';
}

function needSite(cluster: WebsiteCluster): string | undefined {
  const site = siteOf(cluster);
  if (!site) return 'There is no Website.';
  return site.metadata.deletionTimestamp && 'The Website is being deleted.';
}

function needChild(resource: ChildResource, kind: string): UserChoice['why'] {
  return (cluster) => (cluster.children(resource, blog)[0] ? undefined : `There is no ${kind}.`);
}

/** In the order of the list. */
export const userChoices: readonly UserChoice[] = [
  {
    id: 'scale',
    label: "change the Website's replicas",
    why: needSite,
    act(cluster) {
      const replicas = (siteOf(cluster)!.spec.replicas % 4) + 1;
      cluster.api.patch(websites, namespace, name, merge({ spec: { replicas } }));
      return `You ask for ${countNoun(replicas, 'replica')}, so the Website has a new generation.`;
    },
  },
  {
    id: 'edit-deployment',
    label: 'scale the Deployment to 0',
    why: needChild('deployments', 'Deployment'),
    act(cluster) {
      const child = cluster.children('deployments', blog)[0]!;
      const patch = merge({ spec: { replicas: 0 } });
      cluster.api.patch('deployments', namespace, child.metadata.name, patch);
      return `You scale ${nameObject(child)} to 0, leaving the Website unchanged.`;
    },
  },
  {
    id: 'delete-service',
    label: 'delete the Service',
    why: needChild('services', 'Service'),
    act(cluster) {
      const child = cluster.children('services', blog)[0]!;
      cluster.api.delete('services', namespace, child.metadata.name);
      return `You delete ${nameObject(child)}.`;
    },
  },
  {
    id: 'delete-website',
    label: 'delete the Website',
    why: needSite,
    act(cluster) {
      cluster.api.delete(websites, namespace, name);
      return `You delete the Website. ${siteOf(cluster) ? 'A finalizer keeps it around' : 'It disappears immediately'}.`;
    },
  },
  {
    id: 'force',
    label: 'force-remove its finalizers',
    why: (cluster) =>
      siteOf(cluster)?.metadata.deletionTimestamp
        ? undefined
        : 'No Website is waiting for a finalizer.',
    act({ api }) {
      api.patch(websites, namespace, name, merge({ metadata: { finalizers: null } }));
      return 'You remove the finalizers, so the Website disappears before the operator has cleaned up.';
    },
  },
  {
    id: 'create-website',
    label: 'recreate the Website',
    why: (cluster) => siteOf(cluster) && 'The Website still exists.',
    act: createBlog,
  },
];
