import type { Container, Unstructured } from 'course/kit';
import { parseAllDocuments } from 'yaml';
import { findPodSpec } from '../../kubernetes/objects/find-pod-spec.ts';
import { goalCommands, idleCommand } from './goal-scripts.ts';
import { readGoals } from './read-goals.ts';

interface GoalContainer {
  readonly namespace: string;
  readonly container: Container;
}

/** Lists the containers that the goals create, as far as their commands are concerned. */
export function listGoalContainers(root: string): GoalContainer[] {
  return readGoals(root).flatMap(({ name, objects, laterStages = [] }) => {
    const commands = [idleCommand, ...(goalCommands[name] ?? [])];
    const scripted = commands.map((command) => ({
      namespace: name,
      container: { name, image: 'busybox', command },
    }));
    const declared = [objects, ...laterStages.map((stage) => stage.objects)]
      .filter((manifest) => /\b(command|args|stdin):/.test(manifest))
      .flatMap((manifest) => parseAllDocuments(manifest))
      .flatMap((document) => listContainers(name, document.toJS()));
    return [...scripted, ...declared];
  });
}

function listContainers(goal: string, object: Unstructured): GoalContainer[] {
  const { spec } = findPodSpec(`${object.kind?.toLowerCase()}s`, object) ?? {};
  const namespace = object.metadata?.namespace ?? goal;
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  return containers.map((container) => ({ namespace, container }));
}
