import type { Scenario, StateShorthand } from './pods.ts';

/**
 * Computes the expected phase from a scenario's shorthand states, independently of the reference
 * solution, which reads container statuses.
 */
export function expectedPhase(
  { policy = 'Always', init = {}, main = {} }: Scenario,
  ended: boolean,
) {
  const inits = Object.entries(init);
  const regularInits = inits.filter(([name]) => !name.startsWith('side')).map(([, state]) => state);
  const sidecars = inits.filter(([name]) => name.startsWith('side')).map(([, state]) => state);
  const mains = Object.values(main);
  const includesAny = (states: readonly StateShorthand[], ...candidates: StateShorthand[]) =>
    states.some((state) => candidates.includes(state));
  const running: StateShorthand[] = ['runs', 'runs, started', 'ready'];
  const notStarted: StateShorthand[] = ['waits', 'says nothing', 'says nothing after 1', null];

  const failed: StateShorthand[] = ['ended 1', 'ended 137', 'waits after 1'];
  if (policy === 'Never' && includesAny(regularInits, ...failed)) return 'Failed';
  if (includesAny(regularInits, ...running, ...notStarted)) return 'Pending';
  if (
    includesAny(sidecars, 'runs') &&
    !includesAny(mains, ...running, 'ended 0', 'ended 1', 'ended 137')
  )
    return 'Pending';
  if (includesAny([...mains, ...sidecars], ...notStarted)) return 'Pending';
  if (includesAny([...mains, ...sidecars], ...running)) return 'Running';
  const allSucceeded = mains.every((state) => state === 'ended 0');
  if (ended) return allSucceeded ? 'Succeeded' : 'Failed';
  if (policy === 'Always') return 'Running';
  if (allSucceeded) return 'Succeeded';
  return policy === 'Never' ? 'Failed' : 'Running';
}
