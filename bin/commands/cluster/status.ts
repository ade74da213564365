import type { ClusterView, PauseLocation, RunningCluster } from '../../../cluster/index.ts';
import { pluralize } from '../../../text/words.ts';
import { printJson, printText } from '../../terminal.ts';
import { addWorkspaceFlag, type ClusterOptions, requireCluster } from './current-cluster.ts';
import { listStoppableComponents } from './stoppable-components.ts';
import { formatAddons } from './wording.ts';

interface StatusOptions extends ClusterOptions {
  readonly json?: boolean;
}

/**
 * Prints the cluster's health, errors and recent activity, and which parts use the learner's code.
 * A part is one exercise's module in the cluster: the learner's file if `own` is set, and otherwise
 * the reference solution.
 */
export async function status({ json, ...options }: StatusOptions): Promise<void> {
  const cluster = await requireCluster(options);
  const [view, mappings] = await Promise.all([cluster.view(), cluster.listReachable()]);
  if (json)
    return printJson({ ...view, happenings: view.happenings.filter(isActivity), places: mappings });
  const remarks = [
    ...describeAddressProblems(mappings),
    ...(cluster.remark ? [cluster.remark] : []),
  ];
  printText(`${addWorkspaceFlag(formatClusterStatus(view, remarks), options)}\n`);
}

/**
 * Describes whatever isn't reachable at its usual address on this machine. A mapping's `at` is the
 * address where it can be reached instead. Omits Pods that were only remapped, because users
 * connect to Services.
 */
export function describeAddressProblems(
  mappings: Awaited<ReturnType<RunningCluster['listReachable']>>,
): string[] {
  const problems = mappings.filter(
    ({ target, at, problem }) => problem && !(at && target.name.startsWith('Pod ')),
  );
  const curlHint =
    'Inside `npx course cluster shell`, curl can also reach them at their usual addresses.';
  return [
    ...problems.map(({ problem }) => problem!),
    ...(problems.some(({ at }) => at) ? [curlHint] : []),
  ];
}

/** This many names fit on a line or two. */
const maxListedParts = 5;

/**
 * Formats the status as text. `remarks` are notes about this machine, such as addresses that had to
 * be remapped.
 */
export function formatClusterStatus(view: ClusterView, remarks: readonly string[] = []): string {
  const { parts, happenings: events, addons, halt } = view;
  return [
    ...(halt ? formatDebuggerPause(halt) : formatHealth(view)),
    `Your code  ${formatLearnerParts(parts)}`,
    ...parts.flatMap(({ exercise, note }) => (note ? [`  ${exercise}: ${note}`] : [])),
    ...formatSection('Add-ons:', formatAddons(addons)),
    ...formatSection('Errors:', formatErrors(view)),
    ...formatSection(
      'Recent activity:',
      events.filter(isActivity).filter(isNoteworthy).slice(-5).map(formatActivity),
    ),
    ...formatSection('On this computer:', remarks),
  ].join('\n');
}

function formatDebuggerPause({ file, line }: PauseLocation): string[] {
  return [
    `Your debugger has paused the cluster at ${file}${line > 0 ? `:${line}` : ''}.`,
    'Every component will wait until you resume it, and so will kubectl.',
    '',
  ];
}

function formatHealth(view: ClusterView): string[] {
  const { members } = view;
  const leader = members.find(({ leads }) => leads);
  const running = members.filter(({ runs }) => runs).length;
  return [
    `Nodes      ${formatNodes(view)}`,
    ...formatPodCounts(view),
    `etcd       ${running} of ${members.length} members running, ${leader ? `member ${leader.id} is the leader` : 'no leader'}`,
    ...formatStoppedComponents(view),
  ];
}

function formatStoppedComponents(view: ClusterView): string[] {
  const stopped = listStoppableComponents(view).filter(({ isRunning }) => !isRunning);
  return stopped.length > 0 ? [`Stopped    ${stopped.map(({ name }) => name).join(', ')}`] : [];
}

/**
 * Formats a line such as `80 running, 120 waiting for a node`. There can be more Pods than the
 * nodes have room for.
 */
function formatPodCounts({ objects }: ClusterView): string[] {
  const pods = objects.filter(({ resource }) => resource === 'pods');
  const waiting = pods.filter(({ node }) => !node).length;
  const scheduled = pods.filter(({ node }) => node);
  const running = scheduled.filter(({ isWell }) => isWell).length;
  const groups = [
    [running, 'running'],
    [scheduled.length - running, 'not running'],
    [waiting, 'waiting for a node'],
  ] as const;
  const counts = groups.flatMap(([count, state]) => (count > 0 ? [`${count} ${state}`] : []));
  return counts.length > 0 ? [`Pods       ${counts.join(', ')}`] : [];
}

function formatNodes({ nodes, trouble }: ClusterView): string {
  if (trouble) return `unavailable: ${trouble}${/ENOSPC|EDQUOT/.test(trouble) ? fullDiskHint : ''}`;
  return nodes.map(({ name, ready }) => `${name} ${ready ? 'ready' : 'not ready'}`).join(', ');
}

const fullDiskHint =
  '\n           The disk is full. Free up some space and the cluster will resume.';

/**
 * Lists component errors. A file that throws may have received bad data from another, so if the
 * learner has several, this points to `cluster blame`.
 */
function formatErrors({ components, parts }: ClusterView): string[] {
  const failing = components.filter(({ fault }) => fault);
  const lines = failing.map(
    ({ name, fault, restarts }) => `${name}, ${pluralize(restarts, 'time')}: ${fault}`,
  );
  // Remove duplicates, because every node has a kube-proxy with the same name.
  const uniqueLines = [...new Set(lines)];
  const hasSeveralParts = parts.filter(({ own }) => own).length > 1;
  return uniqueLines.length > 0 && hasSeveralParts ? [...uniqueLines, ...blameHint] : uniqueLines;
}

const blameHint = [
  'The cause may be in another of your files. To look for it, run:',
  '  npx course cluster blame',
];

function formatLearnerParts(parts: ClusterView['parts']): string {
  const learnerExercises = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  if (learnerExercises.length === 0) return 'none yet, every component is a reference solution';
  if (learnerExercises.length === parts.length) return `all ${learnerExercises.length} components`;
  const rest = learnerExercises.length - maxListedParts;
  const listed = learnerExercises.slice(0, maxListedParts).join(', ');
  return `${learnerExercises.length} of ${parts.length} components: ${listed}${rest > 0 ? ` and ${rest} more` : ''}`;
}

function formatSection(title: string, lines: readonly string[]): string[] {
  return lines.length > 0 ? ['', title, ...lines.map((line) => `  ${line}`)] : [];
}

type Activity = Exclude<ClusterView['happenings'][number], { readonly kind: 'work' }>;

/**
 * Excludes `work` entries, which count calls to the learner's code and appear only on the live
 * cluster screen.
 */
function isActivity(event: ClusterView['happenings'][number]): event is Activity {
  return event.kind !== 'work';
}

/** Excludes heartbeats, which are only noise. */
function isNoteworthy(event: Activity): boolean {
  return event.kind !== 'request' || !/ (leases|nodes\/status) /.test(event.what);
}

function formatActivity(event: Activity): string {
  const time = new Date(event.at).toTimeString().slice(0, 8);
  if (event.kind === 'request')
    return `${time}  ${event.who}${event.own ? ' (your code)' : ''}: ${event.what}`;
  // Collapse the message onto one line, so that it can't pass for the course's own output.
  const message = event.message.replace(/\s+/g, ' ');
  return `${time}  ${event.kind === 'event' ? event.object : event.component}: ${message}`;
}
