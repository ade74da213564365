import type { Client, IngressClass, Lister } from 'course/kit';
import { defaultClassAnnotation } from '../../apiserver/defaults-and-validation/network/ingresses.ts';
import { ignoreApiError } from '../../ignore-api-error.ts';

const spec = { controller: 'course.example/router' };
const nginxClass: IngressClass = { metadata: { name: 'nginx' }, spec };

/**
 * The IngressClasses that the cluster's router serves. The first is the default, and `nginx` is
 * there because most tutorials use it.
 */
export const builtInIngressClasses: readonly IngressClass[] = [
  { metadata: { name: 'course', annotations: { [defaultClassAnnotation]: 'true' } }, spec },
  nginxClass,
];

/** Recreates the class `nginx`, which uninstalling ingress-nginx deletes as if it were its own. */
export function restoreNginxClass(classes: Lister<IngressClass>, client: Client): void {
  if (!classes.get('', 'nginx')) ignoreApiError(() => client.create('ingressclasses', nginxClass));
}
