import { msg, plural, t } from '#simulation';
import { type ChildResource, formatObject, type WebsiteCluster, websites } from '#small-cluster';

/** The simulation's only Website. */
export const blog = { namespace: 'shop', name: 'blog' } as const;

/** A change that the user can make to the cluster's objects. */
interface UserChoice {
  readonly id: string;
  readonly label: string;
  /** The row of the picture that shows the object. */
  readonly target: string;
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
  return t('A user creates the Website blog with 2 replicas.');
}

function requireSite(cluster: WebsiteCluster): string | undefined {
  const site = findSite(cluster);
  if (!site) return t('There is no Website.');
  return site.metadata.deletionTimestamp && t('The Website is being deleted.');
}

function requireChild(resource: ChildResource, kind: string): UserChoice['disabledReason'] {
  return (cluster) =>
    cluster.children(resource, blog)[0] ? undefined : t('operator::There is no {kind}.', { kind });
}

/** In display order. */
export const userChoices: readonly UserChoice[] = [
  {
    id: 'scale',
    label: msg("operator::change the Website's replicas"),
    target: 'Website',
    disabledReason: requireSite,
    apply(cluster) {
      const replicas = (findSite(cluster)!.spec.replicas % 4) + 1;
      cluster.api.patch(websites, namespace, name, mergePatch({ spec: { replicas } }));
      return plural(
        'You ask for {count} replica, so the Website has a new generation.',
        'You ask for {count} replicas, so the Website has a new generation.',
        replicas,
      );
    },
  },
  {
    id: 'edit-deployment',
    label: msg('operator::scale the Deployment to 0'),
    target: 'Deployment',
    disabledReason: requireChild('deployments', 'Deployment'),
    apply(cluster) {
      const child = cluster.children('deployments', blog)[0]!;
      const patch = mergePatch({ spec: { replicas: 0 } });
      cluster.api.patch('deployments', namespace, child.metadata.name, patch);
      return t('You scale {object} to 0, leaving the Website unchanged.', {
        object: formatObject(child),
      });
    },
  },
  {
    id: 'delete-service',
    label: msg('operator::delete the Service'),
    target: 'Service',
    disabledReason: requireChild('services', 'Service'),
    apply(cluster) {
      const child = cluster.children('services', blog)[0]!;
      cluster.api.delete('services', namespace, child.metadata.name);
      return t('object::You delete {name}.', { name: formatObject(child) });
    },
  },
  {
    id: 'delete-website',
    label: msg('operator::delete the Website'),
    target: 'Website',
    disabledReason: requireSite,
    apply(cluster) {
      cluster.api.delete(websites, namespace, name);
      return findSite(cluster)
        ? t('You delete the Website. A finalizer keeps it around.')
        : t('You delete the Website. It disappears immediately.');
    },
  },
  {
    id: 'force',
    label: msg('operator::force-remove its finalizers'),
    target: 'Website',
    disabledReason: (cluster) =>
      findSite(cluster)?.metadata.deletionTimestamp
        ? undefined
        : t('No Website is waiting for a finalizer.'),
    apply({ api }) {
      api.patch(websites, namespace, name, mergePatch({ metadata: { finalizers: null } }));
      return t(
        'You remove the finalizers, so the Website disappears before the operator has cleaned up.',
      );
    },
  },
  {
    id: 'create-website',
    label: msg('operator::recreate the Website'),
    target: 'Website',
    disabledReason: (cluster) => findSite(cluster) && t('The Website still exists.'),
    apply: createBlog,
  },
];
