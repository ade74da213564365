import fc from 'fast-check';
import { expect, it } from 'vitest';
import * as model from '../model.ts';
import * as random from '../random-clusters.ts';
import { uncoveredRules } from '../reference.ts';
import { told, toldRules } from '../sentences.ts';
import { authorizer } from './authorizer.ts';

/** Random clusters and rules against the model. */
export function anyRules(): void {
  it('random clusters list the rules of their grants', () => {
    const property = fc.property(random.worlds, random.places, (world, [who, namespace]) => {
      const status = authorizer(world).rulesFor(who, namespace);
      const why = `${told(world)}\nrulesFor ${who.name} (${who.groups.join(', ')}), '${namespace}'`;
      const got = model.texts([...status.resourceRules, ...status.nonResourceRules]);
      expect(got, why).toEqual(model.listed(world, who, namespace));
    });
    fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('random rules leave uncovered what is in none of them', () => {
    const property = fc.property(random.rules, random.rules, (owned, wanted) => {
      const why = `owned ${toldRules(owned)}\nwanted ${toldRules(wanted)}\nuncovered`;
      const got = model.pieceTexts(uncoveredRules(owned, wanted));
      expect(got, why).toEqual(model.uncovered(owned, wanted));
    });
    fc.assert(property, { seed: 1, numRuns: 400 });
  });
}
