import type { Client, Ingress, IngressClass, Lister } from 'course/kit';
import {
  classAnnotation,
  defaultClassAnnotation,
} from '../../apiserver/defaults-and-validation/network/ingresses.ts';
import { ignoreApiError } from '../../ignore-api-error.ts';

/** How an IngressClass names the cluster's router. */
export const routerName = 'course.example/router';

const spec = { controller: routerName };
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

/** Honors the annotation with which older tutorials name a class, as ingress-nginx still does. */
export function withClassName<T extends Ingress>(ingress: T): T {
  const ingressClassName = ingress.metadata?.annotations?.[classAnnotation];
  return ingressClassName ? { ...ingress, spec: { ingressClassName, ...ingress.spec } } : ingress;
}
