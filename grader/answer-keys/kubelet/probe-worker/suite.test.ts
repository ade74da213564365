// The groups of the suite, in the order of the brief. Each file holds one of them.
// @seed 817958518
import { inARowGroup } from './groups/in-a-row.ts';
import { lifeGroup } from './groups/life.ts';
import { onHoldGroup } from './groups/on-hold.ts';
import { startedAndReadyGroup } from './groups/started-and-ready.ts';
import { whenToAskGroup } from './groups/when-to-ask.ts';

inARowGroup();
whenToAskGroup();
lifeGroup();
onHoldGroup();
startedAndReadyGroup();
