import type { Simulation } from '#simulation';
import { type PolicyPart, PolicyWorld } from './simulation/policy-world.ts';

export const simulation: Simulation<PolicyPart> = {
  title: 'Which connections get through?',
  about: 'Pods connect to each other. Add policies and see which connections they block or allow.',
  begin: (part, seed) => new PolicyWorld(part, seed),
};
