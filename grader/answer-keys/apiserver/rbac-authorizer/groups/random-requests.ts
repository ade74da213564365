import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { batch } from '#suite';
import { createFastAuthorizer } from '../create-authorizer.ts';
import * as model from '../model.ts';
import * as random from '../random-clusters.ts';
import { allowedField, attachRequest } from './expect-decisions.ts';

/** Compares the decisions for random clusters and requests with a model. */
export function testRandomRequests(): void {
  it('agrees with a full list of grants for random clusters', async () => {
    const property = fc.property(random.clusters, random.requests, (cluster, requests) => {
      const authorizer = createFastAuthorizer(cluster);

      const outcomes = batch(
        authorizer,
        requests.map((attributes) => ['authorize', attributes]),
      );
      for (const [i, attributes] of requests.entries()) {
        attachRequest(cluster, attributes);
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const { allowed } = outcome.value as { allowed: boolean };
        expect(allowed, `Rules 10, 13 and 14. ${allowedField}`).toBe(
          model.isAllowed(cluster, attributes),
        );
      }
    });
    await fc.assert(property, { numRuns: 25 });
  });
}
