import type { Play } from '../engine/testing/play.ts';

const allow =
  (...verbs: string[]): Play =>
  (cluster) =>
    cluster.patch('roles', 'cold-dishes', {
      rules: [{ apiGroups: [''], resources: ['configmaps'], verbs }],
    });

export const solution = allow('list', 'watch');

/** The lists end, but the cook gets no orders. */
export const nearMiss = allow('get');
