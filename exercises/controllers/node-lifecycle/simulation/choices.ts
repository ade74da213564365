import type { Choice } from '#simulation';
import type { FakeKubelet } from './fake-kubelet.ts';

/** The node that the user can taint manually. */
export const repairNode = 'n5';

/**
 * Returns the user's choices: disconnect or reconnect one node or all of them, or toggle a taint as
 * with `kubectl taint`.
 */
export function listChoices(kubelets: readonly FakeKubelet[], tainted: boolean): Choice[] {
  return [
    ...kubelets.map(({ name, isDisconnected }) =>
      isDisconnected
        ? { id: `join-${name}`, label: `reconnect ${name}` }
        : { id: `cut-${name}`, label: `cut off ${name}` },
    ),
    kubelets.every(({ isDisconnected }) => isDisconnected)
      ? { id: 'join-all', label: 'reconnect all nodes' }
      : { id: 'cut-all', label: 'cut off all nodes' },
    tainted
      ? { id: 'untaint', label: `remove repair taint from ${repairNode}` }
      : { id: 'taint', label: `taint ${repairNode} repair:NoExecute` },
  ];
}
