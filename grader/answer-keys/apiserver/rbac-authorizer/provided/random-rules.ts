import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatCluster, formatRules } from '../format-objects.ts';
import * as model from '../model.ts';
import * as random from '../random-clusters.ts';
import { uncoveredRules } from '../reference.ts';
import { createReferenceAuthorizer } from './reference-authorizer.ts';

/** Compares `rulesFor` and `uncoveredRules` with the model on random input. */
export function testRandomRules(): void {
  it("lists a user's rules in random clusters", async () => {
    const property = fc.property(
      random.clusters,
      random.usersAndNamespaces,
      (cluster, [user, namespace]) => {
        const status = createReferenceAuthorizer(cluster).rulesFor(user, namespace);
        const why = `${formatCluster(cluster)}\nrulesFor ${user.name} (${user.groups.join(', ')}), '${namespace}'`;
        const actual = model.formatRuleSet([...status.resourceRules, ...status.nonResourceRules]);
        expect(actual, why).toEqual(model.expectedRules(cluster, user, namespace));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('finds the uncovered permissions of random rules', async () => {
    const property = fc.property(random.rules, random.rules, (owned, wanted) => {
      const why = `owned ${formatRules(owned)}\nwanted ${formatRules(wanted)}\nuncovered`;
      const actual = model.formatPermissions(uncoveredRules(owned, wanted));
      expect(actual, why).toEqual(model.uncoveredPermissions(owned, wanted));
    });
    await fc.assert(property, { seed: 1, numRuns: 400 });
  });
}
