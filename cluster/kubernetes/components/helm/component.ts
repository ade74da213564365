import { defineController } from '../../component.ts';
import { controllerRole } from '../roles.ts';
import { handleHelmRequest } from './handle-request.ts';
import type { HelmRequest } from './request.ts';

/**
 * Hosts the Helm exercise's module. Real Helm is a client and not part of a cluster, but here the
 * module runs alongside the other exercises.
 */
export const component = defineController({
  name: 'helm',
  parts: ['addons/helm-values'],
  rank: 200,
  role: controllerRole('helm'),
  start({ parts }) {
    const part = parts['addons/helm-values'];
    return { handleQuery: (request) => handleHelmRequest(part, request as HelmRequest) };
  },
});
