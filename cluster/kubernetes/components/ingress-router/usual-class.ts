import type { IngressClass } from 'course/kit';
import { defaultClass } from '../../apiserver/defaults-and-validation/network/ingresses.ts';

const spec = { controller: 'course.example/router' };

/**
 * The classes on whose Ingresses the cluster's own router acts. The first is that of the Ingresses that name none. Most tutorials
 * name `nginx`.
 */
export const usualIngressClasses: readonly IngressClass[] = [
  { metadata: { name: 'course', annotations: { [defaultClass]: 'true' } }, spec },
  { metadata: { name: 'nginx' }, spec },
];
