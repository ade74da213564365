import { msg, type Simulation } from '#simulation';
import { type PolicyPart, PolicyWorld } from './simulation/policy-world.ts';

export const simulation: Simulation<PolicyPart> = {
  title: msg('Which connections get through?'),
  about: msg(
    'Pods connect to each other. Add policies and see which connections they block or allow.',
  ),
  begin: (part, seed) => new PolicyWorld(part, seed),
};
