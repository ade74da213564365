import type { ClusterView, PodReport, RunningCluster } from '../../../cluster/index.ts';
import { padToWidth, widthOf } from '../../../text/index.ts';
import { joinItems, plural, t } from '../../../text/messages.ts';
import { getInstallCommand, type LessonTool } from './lesson-tools.ts';

/**
 * Formats the output of `cluster up`. `parts` are the cluster's components, and `own` marks those
 * that run the learner's code. `kubectlHint` says how to install kubectl, and is null if it's
 * installed.
 */
export function formatClusterStarted(
  { parts, addons }: Pick<ClusterView, 'parts' | 'addons'>,
  kubectlHint: string | null,
  { isolation, failure }: PodReport,
): string {
  if (failure)
    return `${t("Your cluster started, but Pods don't work on this computer: {failure}\nTo find out how to fix this, run: npx course doctor", { failure })}\n`;
  const learnerPartCount = parts.filter((part) => part.own).length;
  const partsSummary =
    learnerPartCount === 0
      ? t(
          'For now, every component is a reference solution.\nEach exercise you pass replaces one of them with your code.',
        )
      : plural(
          'It uses your code for {count} component.',
          'It uses your code for {count} components.',
          learnerPartCount,
        );
  const notes = parts.flatMap(({ exercise, note }) => (note ? [`${exercise}: ${note}\n`] : []));
  if (!isolation.isAvailable)
    notes.push(
      `${isolation.description}\n${t("A manifest's own commands only run if you agree.")}\n${isolation.advice}\n`,
    );
  const nextSteps = kubectlHint
    ? [
        t("kubectl isn't installed, but you can list objects without it:"),
        '',
        '  npx course cluster get pods -A',
        '',
        t('To install kubectl: {kubectlHint}', { kubectlHint }),
      ]
    : [
        t('Next, open a shell where kubectl and etcdctl are connected to it:'),
        '',
        '  npx course cluster shell',
        '  kubectl get nodes',
        '  kubectl create deployment web --image=web --replicas=2',
        '  kubectl get pods',
        '',
        t('Or practice fixing a broken cluster: npx course cluster goal'),
      ];
  const addonLines = formatAddons(addons).map((line) => `  ${line}\n`);
  const addonSection = addonLines.length > 0 ? `\n${t('Add-ons:')}\n${addonLines.join('')}` : '';
  return `${t('Your cluster is running. {partsSummary}', { partsSummary })}\n\n${notes.length > 0 ? `${notes.join('')}\n` : ''}${nextSteps.join('\n')}\n${addonSection}\n${t('To stop it and keep its objects, run `npx course cluster down`.')}\n`;
}

/** Formats each add-on's name and its `use`, the command for using it. */
export function formatAddons(addons: ClusterView['addons']): string[] {
  const width = Math.max(0, ...addons.map(({ name }) => widthOf(t(name))));
  return addons.map(({ name, use }) => `${padToWidth(t(name), width)}  ${use}`);
}

/** Formats the warning that `cluster up --nodes` can't resize an existing cluster. */
export function formatNodeCountUnchanged(count: number): string {
  return plural(
    'Your cluster already exists, so it keeps its {count} node. To start over, delete it first: npx course cluster down --delete',
    'Your cluster already exists, so it keeps its {count} nodes. To start over, delete it first: npx course cluster down --delete',
    count,
  );
}

/** Formats the confirmation of `cluster up --gpus`. */
export function formatGpuCount(count: number): string {
  if (count === 0) return `${t('The nodes have no simulated GPUs.')}\n`;
  return `${plural('Each node has {count} simulated GPU. To see the devices: kubectl get resourceslices -o yaml', 'Each node has {count} simulated GPUs. To see the devices: kubectl get resourceslices -o yaml', count)}\n`;
}

/** Formats the output of `cluster up` when the cluster is already running. */
export function formatAlreadyRunning({ pid }: Pick<RunningCluster, 'pid'>): string {
  return `${t('Your cluster is already running (process {pid}). For details, run `npx course cluster status`.', { pid })}\n`;
}

/**
 * Formats the greeting of `cluster shell`. `kubectlHint` says how to install kubectl, and is null
 * if it's installed.
 */
export function formatShellGreeting(
  kubectlHint: string | null,
  missing: readonly LessonTool[],
  isThrowaway: boolean,
): string {
  const closing = `${t('Run `exit` to leave this shell. The cluster will keep running.')}\n\n`;
  if (isThrowaway && !kubectlHint) return closing;
  const hasEtcdctl = !missing.includes('etcdctl');
  const lines = [
    ...(kubectlHint
      ? [
          t("kubectl isn't installed. To install it: {kubectlHint}", { kubectlHint }),
          t('Until then, try:'),
          '',
        ]
      : [
          hasEtcdctl
            ? t('In this shell, kubectl and etcdctl are connected to your cluster. Try:')
            : t('In this shell, kubectl is connected to your cluster. Try:'),
          '',
          '  kubectl get nodes',
          '  kubectl create deployment web --image=web --replicas=2',
          '  kubectl get pods -o wide',
          '  kubectl expose deployment web --port=80',
          `  kubectl get services      ${t('then curl the address under CLUSTER-IP')}`,
        ]),
    ...(kubectlHint ? ['  npx course cluster get pods -A'] : []),
    ...(hasEtcdctl ? ['  etcdctl get / --prefix --keys-only'] : []),
    ...(missing.length > 0
      ? [
          '',
          t("Some lessons and goals need tools that aren't installed: {tools}.", {
            tools: joinItems(missing),
          }),
          t('To install: {command}', { command: getInstallCommand(missing) }),
        ]
      : []),
  ];
  return [...lines, '', closing].join('\n');
}
