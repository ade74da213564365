import type { Behavior } from './behavior.ts';
import { execBehaviors } from './behaviors/exec.ts';
import { fileBehaviors } from './behaviors/files.ts';
import { processBehaviors } from './behaviors/processes.ts';
import { startBehaviors } from './behaviors/start.ts';
import { stopBehaviors } from './behaviors/stop.ts';
import { userBehaviors } from './behaviors/users.ts';

/** What a container does, both with runc and in the course's cluster. */
export const behaviors: readonly Behavior[] = [
  ...startBehaviors,
  ...processBehaviors,
  ...fileBehaviors,
  ...userBehaviors,
  ...execBehaviors,
  ...stopBehaviors,
];
