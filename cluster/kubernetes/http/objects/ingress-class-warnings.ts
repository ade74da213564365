import { apiResources, type Ingress, type IngressClass, type Unstructured } from 'course/kit';
import { routerName, withClassName } from '../../components/ingress-router/ingress-classes.ts';
import type { ApiCall } from '../api-call.ts';

/** Warns about an Ingress that the router ignores, unless it already had that class in `before`. */
export function getIngressClassWarnings(
  call: ApiCall,
  ingress: Unstructured,
  before: Unstructured = {},
): string[] {
  const name = getClassName(ingress);
  if (!name || name === getClassName(before)) return [];
  const classes = call.registryOf(apiResources.ingressclasses).list('').items as IngressClass[];
  const served = classes
    .filter(({ spec }) => spec?.controller === routerName)
    .map(({ metadata }) => metadata?.name);
  if (served.includes(name)) return [];
  return [
    `this cluster's Ingress controller doesn't serve the class "${name}", so it won't give this Ingress an address or route its requests. Use the class ${served.join(' or ')} instead`,
  ];
}

function getClassName(ingress: Unstructured): string | undefined {
  return withClassName(ingress as Ingress).spec?.ingressClassName;
}
