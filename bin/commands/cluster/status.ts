import type { ClusterView, PauseLocation, RunningCluster } from '../../../cluster/index.ts';
import { padToWidth } from '../../../text/index.ts';
import { joinItems, msg, plural, t } from '../../../text/messages.ts';
import { printJson, printText } from '../../terminal.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { type ClusterOptions, requireCluster } from './current-cluster.ts';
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
  const curlHint = t(
    'Inside `npx course cluster shell`, curl can also reach them at their usual addresses.',
  );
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
    formatRow(t('Your code'), formatLearnerParts(parts)),
    ...parts.flatMap(({ exercise, note }) => (note ? [`  ${exercise}: ${note}`] : [])),
    ...formatSection(t('Add-ons:'), formatAddons(addons)),
    ...formatSection(t('Errors:'), formatErrors(view)),
    ...formatSection(
      t('Recent activity:'),
      events.filter(isActivity).filter(isNoteworthy).slice(-5).map(formatActivity),
    ),
    ...formatSection(t('On this computer:'), remarks),
  ].join('\n');
}

function formatDebuggerPause({ file, line }: PauseLocation): string[] {
  return [
    t('Your debugger has paused the cluster at {location}.', {
      location: line > 0 ? `${file}:${line}` : file,
    }),
    t('Every component will wait until you resume it, and so will kubectl.'),
    '',
  ];
}

function formatHealth(view: ClusterView): string[] {
  const { members } = view;
  const leader = members.find(({ leads }) => leads);
  const running = members.filter(({ runs }) => runs).length;
  return [
    formatRow(t('Nodes'), formatNodes(view)),
    ...formatPodCounts(view),
    formatRow(
      'etcd',
      leader
        ? t('{running} of {total} members running, member {leader} is the leader', {
            running,
            total: members.length,
            leader: leader.id,
          })
        : t('{running} of {total} members running, no leader', { running, total: members.length }),
    ),
    ...formatAlarm(view),
    ...formatStoppedComponents(view),
  ];
}

function formatAlarm({ members }: ClusterView): string[] {
  return members.some(({ hasAlarm }) => hasAlarm)
    ? [
        formatRow(
          '',
          t('NOSPACE alarm: delete what filled etcd, then compact, defrag and disarm it.'),
        ),
      ]
    : [];
}

function formatStoppedComponents(view: ClusterView): string[] {
  const stopped = listStoppableComponents(view).filter(({ isRunning }) => !isRunning);
  return stopped.length > 0
    ? [formatRow(t('Stopped'), joinItems(stopped.map(({ name }) => name)))]
    : [];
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
    [running, msg('{count} running')],
    [scheduled.length - running, msg('{count} not running')],
    [waiting, msg('{count} waiting for a node')],
  ] as const;
  const counts = groups.flatMap(([count, state]) => (count > 0 ? [t(state, { count })] : []));
  return counts.length > 0 ? [formatRow(t('Pods'), joinItems(counts))] : [];
}

function formatNodes({ nodes, trouble }: ClusterView): string {
  if (!trouble)
    return joinItems(
      nodes.map(({ name, ready }) => `${name} ${ready ? t('ready') : t('not ready')}`),
    );
  const problem = t('unavailable: {reason}', { reason: trouble });
  if (!/ENOSPC|EDQUOT/.test(trouble)) return problem;
  return `${problem}\n${formatRow('', t('The disk is full. Free up some space and the cluster will resume.'))}`;
}

function formatRow(label: string, value: string): string {
  return `${padToWidth(label, 10)} ${value}`;
}

/**
 * Lists component errors. A file that throws may have received bad data from another, so if the
 * learner has several, this points to `cluster blame`.
 */
function formatErrors({ components, parts }: ClusterView): string[] {
  const failing = components.filter(({ fault }) => fault);
  const lines = failing.map(({ name, fault, restarts }) =>
    plural('{name}, {count} time: {error}', '{name}, {count} times: {error}', restarts, {
      name,
      error: fault!,
    }),
  );
  // Remove duplicates, because every node has a kube-proxy with the same name.
  const uniqueLines = [...new Set(lines)];
  const hasSeveralParts = parts.filter(({ own }) => own).length > 1;
  const blameHint = [
    t('The cause may be in another of your files. To look for it, run:'),
    '  npx course cluster blame',
  ];
  return uniqueLines.length > 0 && hasSeveralParts ? [...uniqueLines, ...blameHint] : uniqueLines;
}

function formatLearnerParts(parts: ClusterView['parts']): string {
  const learnerExercises = parts.filter((part) => part.own).map(({ exercise }) => exercise);
  if (learnerExercises.length === 0) return t('none yet, every component is a reference solution');
  if (learnerExercises.length === parts.length)
    return t('all {count} components', { count: learnerExercises.length });
  const rest = learnerExercises.length - maxListedParts;
  const names = joinItems(learnerExercises.slice(0, maxListedParts));
  const values = { count: learnerExercises.length, total: parts.length, names, rest };
  return rest > 0
    ? t('{count} of {total} components: {names} and {rest} more', values)
    : t('{count} of {total} components: {names}', values);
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
    return `${time}  ${event.who}${event.own ? ` (${t('your code')})` : ''}: ${event.what}`;
  // Collapse the message onto one line, so that it can't pass for the course's own output.
  const message = event.message.replace(/\s+/g, ' ');
  return `${time}  ${event.kind === 'event' ? event.object : event.component}: ${message}`;
}
