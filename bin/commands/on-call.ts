import { firstOutageId } from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import { describeGoalObstacle } from './cluster/installed-programs.ts';

/** Returns the lines that lead from the end of the core path to the first outage. */
export function suggestFirstOutage(): string[] {
  const obstacle = describeGoalObstacle();
  return [
    t('Go on call and fix an outage: npx course cluster goal {name}', { name: firstOutageId }),
    ...(obstacle ? [obstacle] : []),
  ];
}
