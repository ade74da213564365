import { toWebRequest } from '../../client/backend.ts';
import { adminToken } from '../cluster-options.ts';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';

const floodSize = 200;

/**
 * Checks that API Priority and Fairness queues requests fairly when the apiserver is overloaded.
 */
export const flowControlChecks: readonly DiagnosisCheck[] = [
  {
    name: "A quiet client doesn't wait behind another client's flood.",
    suspect: 'apiserver/flow-control',
    async run(cluster) {
      const requestAs = (as: string) => ({
        web: toWebRequest('GET', '/api', { token: adminToken, as }),
      });
      const requests = [
        ...Array.from({ length: floodSize }, () => requestAs('loud')),
        requestAs('quiet'),
      ];
      const responses = await cluster.sendConcurrently(
        requests,
        `GET /api, ${floodSize} times by one user and then once by another`,
      );
      const quietRequestId = Math.max(...responses.map(({ id }) => id));
      const position = responses.findIndex(({ id }) => id === quietRequestId);
      cluster.expect(responses[position]?.web.status, 200);
      if (position > floodSize / 2)
        throw cluster.fail(
          'an early response for the quiet user',
          `response number ${position + 1}`,
        );
    },
  },
];
