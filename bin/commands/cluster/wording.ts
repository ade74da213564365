import type { ClusterView, PodReport, RunningCluster } from '../../../cluster/index.ts';
import { countNoun } from '../../../text/words.ts';
import { adviseInstall, type LessonTool } from './lesson-tools.ts';

/** What `cluster up` says. */
export function upText(
  { parts, addons }: Pick<ClusterView, 'parts' | 'addons'>,
  kubectl: string | null,
  { walls, failure }: PodReport,
): string {
  if (failure)
    return `Your cluster started, but Pods can't start on this computer: ${failure}\nTo find out how to fix this, run: npx course doctor\n`;
  const own = parts.filter((part) => part.own).length;
  const whose =
    own === 0
      ? 'For now, every component is a reference solution.\nEach exercise you pass replaces one of them with your code.'
      : `It uses your code for ${countNoun(own, 'component')}.`;
  const notes = parts.flatMap(({ exercise, note }) => (note ? [`${exercise}: ${note}\n`] : []));
  if (!walls.isAvailable)
    notes.push(
      `${walls.description}\nkubectl will warn you when this matters. For details, run \`npx course doctor\`.\n`,
    );
  const next = kubectl
    ? [
        "kubectl isn't installed, but you can list objects without it:",
        '',
        '  npx course cluster get pods -A',
        '',
        `To install kubectl: ${kubectl}`,
      ]
    : [
        'Next, open a shell where kubectl and etcdctl are connected to it:',
        '',
        '  npx course cluster shell',
        '  kubectl get nodes',
        '  kubectl create deployment web --image=web --replicas=2',
        '  kubectl get pods',
        '',
        'Or practice fixing a broken cluster: npx course cluster goal',
      ];
  const also = tellAddons(addons).map((line) => `  ${line}\n`);
  const more = also.length > 0 ? `\nAdd-ons:\n${also.join('')}` : '';
  return `Your cluster is running. ${whose}\n\n${notes.length > 0 ? `${notes.join('')}\n` : ''}${next.join('\n')}\n${more}\nTo stop it and keep its objects, run \`npx course cluster down\`.\n`;
}

/** Each with what people type. */
export function tellAddons(addons: ClusterView['addons']): string[] {
  const width = Math.max(0, ...addons.map(({ name }) => name.length));
  return addons.map(({ name, use }) => `${name.padEnd(width)}  ${use}`);
}

/** What `cluster up --nodes` says when there is a cluster already. */
export function keepsNodes(count: number): string {
  return `Your cluster already exists, so it keeps its ${countNoun(count, 'node')}. To start over, delete it first: npx course cluster down --delete`;
}

/** What a second `cluster up` says. */
export function alreadyUp({ pid }: Pick<RunningCluster, 'pid'>): string {
  return `Your cluster is already running (process ${pid}). For details, run \`npx course cluster status\`.\n`;
}

/** What the shell says when it opens. `kubectl` tells how to get it where it is missing. */
export function shellText(kubectl: string | null, missing: readonly LessonTool[]): string {
  const hasEtcdctl = !missing.includes('etcdctl');
  const lines = [
    ...(kubectl
      ? [`kubectl isn't installed. To install it: ${kubectl}`, 'Until then, try:', '']
      : [
          `In this shell, ${hasEtcdctl ? 'kubectl and etcdctl are' : 'kubectl is'} connected to your cluster. Try:`,
          '',
          '  kubectl get nodes',
          '  kubectl create deployment web --image=web --replicas=2',
          '  kubectl get pods -o wide',
          '  kubectl expose deployment web --port=80',
          '  kubectl get services      then curl the address under CLUSTER-IP',
        ]),
    ...(kubectl ? ['  npx course cluster get pods -A'] : []),
    ...(hasEtcdctl ? ['  etcdctl get / --prefix --keys-only'] : []),
    ...(missing.length > 0
      ? [
          '',
          `Some lessons and goals need tools that aren't installed: ${missing.join(', ')}.`,
          `To install: ${adviseInstall(missing)}`,
        ]
      : []),
  ];
  return [
    ...lines,
    '',
    'Run `exit` to leave this shell. The cluster will keep running.',
    '',
    '',
  ].join('\n');
}
