import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
import { listStoppableComponents, type StoppableComponent } from './stoppable-components.ts';

type Verb = 'stop' | 'start';

/** Stops or starts one component of the cluster. */
export async function stopOrStartComponent(
  verb: Verb,
  args: readonly string[],
  options: ClusterOptions,
): Promise<void> {
  const cluster = await requireCluster(options);
  const component = findComponent(
    listStoppableComponents(await cluster.view()),
    verb,
    args.join(' '),
  );
  const changesState = component.isRunning === (verb === 'stop');
  if (changesState) await cluster.request(component[verb]);
  printText(`${addWorkspaceFlag(formatResult(verb, component.name, changesState), options)}\n`);
}

/** Finds a component by name. Throws a UsageError that lists the valid names. */
function findComponent(
  components: readonly StoppableComponent[],
  verb: Verb,
  requestedName: string,
): StoppableComponent {
  const match = components.find(({ name }) => name === requestedName);
  if (match) return match;
  const names = components.map(({ name }) => `  ${name}`).join('\n');
  const wholeClusterHint = `To ${verb} the whole cluster: npx course cluster ${verb === 'stop' ? 'down' : 'up'}`;
  throw new UsageError(
    requestedName
      ? `The cluster has no component "${requestedName}" that you can ${verb}.`
      : `Specify which component to ${verb}.`,
    `Choose one of these:\n${names}\n${wholeClusterHint}`,
  );
}

function formatResult(verb: Verb, name: string, changesState: boolean): string {
  if (verb === 'start') return `${name} is ${changesState ? 'running again' : 'already running'}.`;
  return `${name} ${changesState ? 'has stopped' : 'is already stopped'}. To start it: npx course cluster start ${name}`;
}
