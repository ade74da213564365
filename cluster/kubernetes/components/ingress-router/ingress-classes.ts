import type { IngressClass } from 'course/kit';
import { defaultClassAnnotation } from '../../apiserver/defaults-and-validation/network/ingresses.ts';

const spec = { controller: 'course.example/router' };

/**
 * The IngressClasses that the cluster's router serves. The first is the default, and `nginx` is
 * there because most tutorials use it.
 */
export const builtInIngressClasses: readonly IngressClass[] = [
  { metadata: { name: 'course', annotations: { [defaultClassAnnotation]: 'true' } }, spec },
  { metadata: { name: 'nginx' }, spec },
];
