// Asks the authorizer, so it does not matter through which roles and bindings a right comes.
import type { SelfSubjectRulesReview, SubjectAccessReview } from 'course/kit';
import type { GoalCluster } from '../goal-cluster.ts';

/** As `kubectl auth can-i` takes it: `pods`, `pods/log`, `deployments.apps`, `deployments.apps/scale`. */
type Resource = string;

/** One thing that somebody can do. `*` stands for all verbs, or all resources. */
export interface Right {
  readonly verb: string;
  readonly resource: Resource;
  /** Absent: each object. */
  readonly name?: string;
  readonly namespace: string;
}

const reviews = '/apis/authorization.k8s.io/v1';
const apiVersion = 'authorization.k8s.io/v1';

/** The user of a ServiceAccount. */
export function accountUser(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`;
}

/** In the goal's namespace, unless the right names another. The namespace '' is the whole cluster. */
export async function can(
  cluster: GoalCluster,
  user: string,
  {
    verb,
    resource: written,
    name,
    namespace = cluster.namespace,
  }: Omit<Right, 'namespace'> & Partial<Right>,
): Promise<boolean> {
  const [, resource, group = '', subresource] = /^([^./]+)(?:\.([^/]+))?(?:\/(.+))?$/.exec(
    written,
  )!;
  const resourceAttributes = { verb, group, resource, subresource, name, namespace };
  const spec = { user, groups: groupsOf(user), resourceAttributes };
  const body = { apiVersion, kind: 'SubjectAccessReview', spec };
  const url = `${reviews}/subjectaccessreviews`;
  const review = await cluster.request<SubjectAccessReview>({ method: 'POST', url, body });
  return review?.status?.allowed === true;
}

/** Says which right the user has, in any namespace, that is not wanted. `who` begins the sentence. */
export async function tellExtraRight(
  cluster: GoalCluster,
  user: string,
  who: string,
  isWanted: (right: Right) => boolean,
): Promise<string | undefined> {
  const names = (await cluster.list('namespaces')).map(({ metadata }) => metadata.name);
  for (const namespace of new Set([cluster.namespace, ...names])) {
    const extra = (await listRights(cluster, user, namespace)).find((right) => !isWanted(right));
    if (extra) return `${who} has more permissions than it needs: ${tellRight(extra)}.`;
  }
  return undefined;
}

/** Whether it only reads, and neither shows a Secret nor opens a way into a Pod. */
export function onlyReads({ verb, resource }: Right): boolean {
  const opensMore = /^(\*|secrets)|\/(\*|exec|attach|portforward|proxy)$/.test(resource);
  return ['get', 'list', 'watch'].includes(verb) && !opensMore;
}

function tellRight({ verb, resource, name, namespace }: Right): string {
  const where = `in the namespace \`${namespace}\``;
  return `\`${verb}\` on \`${resource}\`${name ? ` named \`${name}\`` : ''} ${where}`;
}

/** As `kubectl auth can-i --list --as` does. Everybody can ask about themselves, so that does not count. */
async function listRights(cluster: GoalCluster, user: string, namespace: string): Promise<Right[]> {
  const review = await cluster.request<SelfSubjectRulesReview>({
    method: 'POST',
    url: `${reviews}/selfsubjectrulesreviews`,
    body: { apiVersion, kind: 'SelfSubjectRulesReview', spec: { namespace } },
    as: user,
  });
  return (review?.status?.resourceRules ?? []).flatMap((rule) => {
    const names = rule.resourceNames?.length ? rule.resourceNames : [undefined];
    const resources = (rule.resources ?? [])
      .filter((each) => !each.startsWith('selfsubject'))
      .flatMap((each) => (rule.apiGroups ?? []).map((group) => writeResource(each, group)));
    return resources.flatMap((resource) =>
      rule.verbs.flatMap((verb) => names.map((name) => ({ verb, resource, name, namespace }))),
    );
  });
}

function writeResource(resource: string, group: string): Resource {
  return group ? resource.replace(/^[^/]+/, `$&.${group}`) : resource;
}

/** The groups that the apiserver adds to this name. */
export function groupsOf(user: string): string[] {
  const [, namespace] = /^system:serviceaccount:([^:]+):/.exec(user) ?? [];
  const own = namespace ? ['system:serviceaccounts', `system:serviceaccounts:${namespace}`] : [];
  return [...own, 'system:authenticated'];
}
