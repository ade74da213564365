import { msg, type Simulation } from '#simulation';
import { type OperatorPart, WebsiteWorld } from './simulation/website-world.ts';

/** Shows an operator managing one Website while the user interferes. */
export const simulation: Simulation<OperatorPart> = {
  title: msg('A Website and its operator'),
  about: msg(
    'A user has created the Website blog. Watch the operator bring it up. Then delete its Service, or stop the operator and delete the Website. Who removes its entry from the directory?',
  ),
  begin: (part) => new WebsiteWorld(part),
};
