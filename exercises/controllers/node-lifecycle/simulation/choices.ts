import { type Choice, t } from '#simulation';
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
        ? {
            id: `join-${name}`,
            label: t('lifecycle::reconnect {node}', { node: name }),
            target: name,
          }
        : {
            id: `cut-${name}`,
            label: t('lifecycle::cut off {node}', { node: name }),
            target: name,
          },
    ),
    kubelets.every(({ isDisconnected }) => isDisconnected)
      ? { id: 'join-all', label: t('lifecycle::reconnect all nodes') }
      : { id: 'cut-all', label: t('cut off all nodes') },
    tainted
      ? {
          id: 'untaint',
          label: t('remove repair taint from {node}', { node: repairNode }),
          target: repairNode,
        }
      : {
          id: 'taint',
          label: t('taint {node} repair:NoExecute', { node: repairNode }),
          target: repairNode,
        },
  ];
}
