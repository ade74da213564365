import { expect, it, vi } from 'vitest';
import { enforcesNetworkPolicies } from '../../runtime/network/firewall.ts';
import { addEnforcementNote } from './policies.ts';

vi.mock('../../runtime/network/firewall.ts');

it.each([true, false])('mentions bubblewrap only if it is missing (enforced: %s)', (isEnforced) => {
  vi.mocked(enforcesNetworkPolicies).mockReturnValue(isEnforced);
  expect(addEnforcementNote('No stock.').includes('bubblewrap')).toBe(!isEnforced);
});
