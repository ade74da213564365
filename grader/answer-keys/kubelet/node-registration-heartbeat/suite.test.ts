// The groups of the suite, in the order of the brief. Each file holds one of them.
// @seed 1556839915
import { conditionsGroup } from './groups/conditions.ts';
import { hasItChangedGroup } from './groups/has-it-changed.ts';
import { leaseGroup } from './groups/lease.ts';
import { pressureGroup } from './groups/pressure.ts';
import { registeringGroup } from './groups/registering.ts';
import { reportingGroup } from './groups/reporting.ts';

conditionsGroup();
pressureGroup();
hasItChangedGroup();
registeringGroup();
reportingGroup();
leaseGroup();
