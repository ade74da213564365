import fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatCluster, formatRules } from '../format-objects.ts';
import * as model from '../model.ts';
import * as random from '../random-clusters.ts';
import { uncoveredRules } from '../reference.ts';
import { authorizer } from './authorizer.ts';

/** Random clusters and rules against the model. */
export function anyRules(): void {
  it('random clusters list the rules of their grants', () => {
    const property = fc.property(
      random.clusters,
      random.usersAndNamespaces,
      (cluster, [who, namespace]) => {
        const status = authorizer(cluster).rulesFor(who, namespace);
        const why = `${formatCluster(cluster)}\nrulesFor ${who.name} (${who.groups.join(', ')}), '${namespace}'`;
        const got = model.formatRuleSet([...status.resourceRules, ...status.nonResourceRules]);
        expect(got, why).toEqual(model.expectedRules(cluster, who, namespace));
      },
    );
    fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('random rules leave uncovered what is in none of them', () => {
    const property = fc.property(random.rules, random.rules, (owned, wanted) => {
      const why = `owned ${formatRules(owned)}\nwanted ${formatRules(wanted)}\nuncovered`;
      const got = model.formatPermissions(uncoveredRules(owned, wanted));
      expect(got, why).toEqual(model.uncoveredPermissions(owned, wanted));
    });
    fc.assert(property, { seed: 1, numRuns: 400 });
  });
}
