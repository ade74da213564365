import { storyId } from '../../exercises/index.ts';
import { type Experiment, listExperimentInputs } from '../lesson.ts';

/** Returns the command that prints a simulation, with the steps and choices of its experiment. */
export function getSimulationCommand(id: string, experiment?: Experiment): string {
  if (id === storyId) return 'npx course story';
  if (!experiment) return `npx course simulate ${id}`;
  let steps = 0;
  let choices = '';
  for (const input of listExperimentInputs(experiment)) {
    if (input.do === 'step') steps += 1;
    else choices += ` --do ${steps}:${input.id}`;
  }
  return `npx course simulate ${id} --steps ${steps}${choices}`;
}
