import type { ClusterView, PauseLocation, RunningCluster } from '../../../cluster/index.ts';
import { countNoun } from '../../../text/words.ts';
import { printJson, printText } from '../../terminal.ts';
import { aimCommands, type ClusterOptions, requireCluster } from './cluster-here.ts';
import { listSwitches } from './switches.ts';
import { tellAddons } from './wording.ts';

interface StatusOptions extends ClusterOptions {
  readonly json?: boolean;
}

/** Says which parts are the learner's, and how everything is. */
export async function status({ json, ...options }: StatusOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const [view, places] = await Promise.all([cluster.view(), cluster.listReachable()]);
  if (json) return printJson({ ...view, happenings: view.happenings.filter(isTold), places });
  const remarks = [...tellPlaces(places), ...(cluster.remark ? [cluster.remark] : [])];
  printText(`${aimCommands(statusText(view, remarks), options)}\n`);
}

/** What is not at its own address on this computer. Pods that have only moved are left out, because people call Services. */
export function tellPlaces(places: Awaited<ReturnType<RunningCluster['listReachable']>>): string[] {
  const told = places.filter(
    ({ target, at, problem }) => problem && !(at && target.name.startsWith('Pod ')),
  );
  const curl =
    'Inside `npx course cluster shell`, curl can also reach them at their usual addresses.';
  return [...told.map(({ problem }) => problem!), ...(told.some(({ at }) => at) ? [curl] : [])];
}

/** As many names fit on a line or two. */
const mostNamed = 5;

/** The same for people. `remarks` tell what is different on this computer. */
export function statusText(view: ClusterView, remarks: readonly string[] = []): string {
  const { parts, happenings, addons, halt } = view;
  return [
    ...(halt ? tellHalt(halt) : tellMachines(view)),
    `Your code  ${tellOwn(parts)}`,
    ...parts.flatMap(({ exercise, note }) => (note ? [`  ${exercise}: ${note}`] : [])),
    ...section('Add-ons:', tellAddons(addons)),
    ...section('Errors:', tellFaults(view)),
    ...section(
      'Recent activity:',
      happenings.filter(isTold).filter(isNews).slice(-5).map(tellHappening),
    ),
    ...section('On this computer:', remarks),
  ].join('\n');
}

function tellHalt({ file, line }: PauseLocation): string[] {
  return [
    `Your debugger has paused the cluster at ${file}${line > 0 ? `:${line}` : ''}.`,
    'Every component will wait until you resume it, and so will kubectl.',
    '',
  ];
}

function tellMachines(view: ClusterView): string[] {
  const { members } = view;
  const leader = members.find(({ leads }) => leads);
  const running = members.filter(({ runs }) => runs).length;
  return [
    `Nodes      ${tellNodes(view)}`,
    ...tellPods(view),
    `etcd       ${running} of ${members.length} members running, ${leader ? `member ${leader.id} is the leader` : 'no leader'}`,
    ...tellStopped(view),
  ];
}

function tellStopped(view: ClusterView): string[] {
  const stopped = listSwitches(view).filter(({ runs }) => !runs);
  return stopped.length > 0 ? [`Stopped    ${stopped.map(({ name }) => name).join(', ')}`] : [];
}

/** `80 running, 120 waiting for a node`: more can be wanted than the nodes have room for. */
function tellPods({ objects }: ClusterView): string[] {
  const pods = objects.filter(({ resource }) => resource === 'pods');
  const waiting = pods.filter(({ node }) => !node).length;
  const placed = pods.filter(({ node }) => node);
  const running = placed.filter(({ isWell }) => isWell).length;
  const groups = [
    [running, 'running'],
    [placed.length - running, 'not running'],
    [waiting, 'waiting for a node'],
  ] as const;
  const told = groups.flatMap(([count, what]) => (count > 0 ? [`${count} ${what}`] : []));
  return told.length > 0 ? [`Pods       ${told.join(', ')}`] : [];
}

function tellNodes({ nodes, trouble }: ClusterView): string {
  if (trouble) return `unavailable: ${trouble}${/ENOSPC|EDQUOT/.test(trouble) ? fullDisk : ''}`;
  return nodes.map(({ name, ready }) => `${name} ${ready ? 'ready' : 'not ready'}`).join(', ');
}

const fullDisk = '\n           The disk is full. Free up some space and the cluster will resume.';

/** A file that throws can have got nonsense from another one, so of several nobody is called guilty here. */
function tellFaults({ components, parts }: ClusterView): string[] {
  const faults = components.filter(({ fault }) => fault);
  const lines = faults.map(
    ({ name, fault, restarts }) => `${name}, ${countNoun(restarts, 'time')}: ${fault}`,
  );
  // Each node has a kube-proxy of the same name.
  const told = [...new Set(lines)];
  const areSeveral = parts.filter(({ own }) => own).length > 1;
  return told.length > 0 && areSeveral ? [...told, ...whoIsToBlame] : told;
}

const whoIsToBlame = [
  'The cause may be in another of your files. To look for it, run:',
  '  npx course cluster blame',
];

function tellOwn(parts: ClusterView['parts']): string {
  const own = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  if (own.length === 0) return 'none yet, every component is a reference solution';
  if (own.length === parts.length) return `all ${own.length} components`;
  const rest = own.length - mostNamed;
  const named = own.slice(0, mostNamed).join(', ');
  return `${own.length} of ${parts.length} components: ${named}${rest > 0 ? ` and ${rest} more` : ''}`;
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length > 0 ? ['', title, ...lines.map((line) => `  ${line}`)] : [];
}

type Told = Exclude<ClusterView['happenings'][number], { readonly kind: 'work' }>;

/** The counts of calls are only for the live screen. */
function isTold(happening: ClusterView['happenings'][number]): happening is Told {
  return happening.kind !== 'work';
}

/** Heartbeats tell nobody anything. */
function isNews(happening: Told): boolean {
  return happening.kind !== 'request' || !/ (leases|nodes\/status) /.test(happening.what);
}

function tellHappening(happening: Told): string {
  const time = new Date(happening.at).toTimeString().slice(0, 8);
  if (happening.kind === 'request')
    return `${time}  ${happening.who}${happening.own ? ' (your code)' : ''}: ${happening.what}`;
  // Each has a line: more of them could look like lines of ours.
  const message = happening.message.replace(/\s+/g, ' ');
  return `${time}  ${happening.kind === 'event' ? happening.object : happening.component}: ${message}`;
}
