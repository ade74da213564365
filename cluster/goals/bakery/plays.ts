import type { Play } from '../engine/testing/play.ts';

const sell =
  (image: string): Play =>
  (cluster) =>
    cluster.patch('deployments', 'bakery', {
      spec: { template: { spec: { containers: [{ name: 'shop', image }] } } },
    });

export const solution = sell('web:1');

/** Another name that does not exist either. */
export const nearMiss = sell('wepp:1');
