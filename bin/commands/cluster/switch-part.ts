import { UsageError } from '../../../platform/index.ts';
import { printText } from '../../terminal.ts';
import { aimCommands, type ClusterOptions, requireCluster } from './cluster-here.ts';
import { listSwitches, type Switch } from './switches.ts';

type Verb = 'stop' | 'start';

/** Stops or starts one part of the cluster. */
export async function switchPart(
  verb: Verb,
  words: readonly string[],
  options: ClusterOptions,
): Promise<void> {
  const cluster = await requireCluster(options);
  const part = findSwitch(listSwitches(await cluster.view()), verb, words.join(' '));
  const changes = part.runs === (verb === 'stop');
  if (changes) await cluster.request(part[verb]);
  printText(`${aimCommands(resultText(verb, part.name, changes), options)}\n`);
}

/** Throws UsageError. */
function findSwitch(all: readonly Switch[], verb: Verb, wanted: string): Switch {
  const found = all.find(({ name }) => name === wanted);
  if (found) return found;
  const names = all.map(({ name }) => `  ${name}`).join('\n');
  const whole = `To ${verb} the whole cluster: npx course cluster ${verb === 'stop' ? 'down' : 'up'}`;
  throw new UsageError(
    wanted
      ? `The cluster has no component "${wanted}" that you can ${verb}.`
      : `Specify which component to ${verb}.`,
    `Choose one of these:\n${names}\n${whole}`,
  );
}

function resultText(verb: Verb, name: string, changes: boolean): string {
  if (verb === 'start') return `${name} is ${changes ? 'running again' : 'already running'}.`;
  return `${name} ${changes ? 'has stopped' : 'is already stopped'}. To start it: npx course cluster start ${name}`;
}
