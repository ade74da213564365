import type { ClusterView, PodReport, RunningCluster } from '../../../cluster/index.ts';
import { countNoun } from '../../../exercises/words.ts';
import { adviseInstall, type LessonTool } from './lesson-tools.ts';

/** What `cluster up` says. */
export function upText(
  { parts, addons }: Pick<ClusterView, 'parts' | 'addons'>,
  kubectl: string | null,
  { walls, failure }: PodReport,
): string {
  if (failure)
    return `Your cluster has started, but Pods do not start on this computer: ${failure}\nThis command says what to do: npx course doctor\n`;
  const own = parts.filter((part) => part.own).length;
  const whose =
    own === 0
      ? 'All its parts come from the course.\nEach exercise that you pass replaces one of them with your code.'
      : `${countNoun(own, 'part')} of it ${own === 1 ? 'is' : 'are'} your code.`;
  const notes = parts.flatMap(({ exercise, note }) => (note ? [`${exercise}: ${note}\n`] : []));
  if (!walls.found)
    notes.push(
      `${walls.says}\nkubectl warns you where this matters, and \`npx course doctor\` says more.\n`,
    );
  const next = kubectl
    ? [
        'kubectl is not installed here, so the course shows the tables:',
        '',
        '  npx course cluster get pods -A',
        '',
        `Get kubectl: ${kubectl}`,
      ]
    : [
        'Next, open a shell in which kubectl and etcdctl speak to it:',
        '',
        '  npx course cluster shell',
        '  kubectl get nodes',
        '  kubectl create deployment web --image=web --replicas=2',
        '  kubectl get pods',
        '',
        'Or repair something that is broken: npx course cluster goal',
      ];
  const also = tellAddons(addons).map((line) => `  ${line}\n`);
  const more = also.length > 0 ? `\nIts add-ons:\n${also.join('')}` : '';
  return `Your cluster runs. ${whose}\n\n${notes.length > 0 ? `${notes.join('')}\n` : ''}${next.join('\n')}\n${more}\n\`npx course cluster down\` stops it and keeps its objects.\n`;
}

/** Each with what people type. */
export function tellAddons(addons: ClusterView['addons']): string[] {
  const width = Math.max(0, ...addons.map(({ name }) => name.length));
  return addons.map(({ name, use }) => `${name.padEnd(width)}  ${use}`);
}

/** What `cluster up --nodes` says when there is a cluster already. */
export function keepsNodes(count: number): string {
  return `Your cluster exists already and keeps its ${countNoun(count, 'node')}. To make a new one: npx course cluster down --delete`;
}

/** What a second `cluster up` says. */
export function alreadyUp({ pid }: Pick<RunningCluster, 'pid'>): string {
  return `Your cluster runs already (process ${pid}). \`npx course cluster status\` shows more.\n`;
}

/** What the shell says when it opens. `kubectl` tells how to get it where it is missing. */
export function shellText(kubectl: string | null, missing: readonly LessonTool[]): string {
  const hasEtcdctl = !missing.includes('etcdctl');
  const lines = [
    ...(kubectl
      ? [`kubectl is not installed here. Get it: ${kubectl}`, 'Until then:', '']
      : [
          `In this shell, ${hasEtcdctl ? 'kubectl and etcdctl speak' : 'kubectl speaks'} to your cluster. Try:`,
          '',
          '  kubectl get nodes',
          '  kubectl create deployment web --image=web --replicas=2',
          '  kubectl get pods -o wide',
          '  kubectl expose deployment web --port=80',
          '  kubectl get services      then curl the address below CLUSTER-IP',
        ]),
    ...(kubectl ? ['  npx course cluster get pods -A'] : []),
    ...(hasEtcdctl ? ['  etcdctl get / --prefix --keys-only'] : []),
    ...(missing.length > 0
      ? [
          '',
          `Some lessons and goals need what this computer lacks: ${missing.join(', ')}.`,
          `To install: ${adviseInstall(missing)}`,
        ]
      : []),
  ];
  return [...lines, '', '`exit` leaves this shell. The cluster keeps running.', '', ''].join('\n');
}
