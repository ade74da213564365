import type { Choice } from '#simulation';
import type { FakeKubelet } from './fake-kubelet.ts';

/** The node that can be tainted by hand. */
export const repaired = 'n5';

/** What the reader may do: to each node, to all, and what `kubectl taint` does. */
export function readerChoices(kubelets: readonly FakeKubelet[], tainted: boolean): Choice[] {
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
      ? { id: 'untaint', label: `remove repair taint from ${repaired}` }
      : { id: 'taint', label: `taint ${repaired} repair:NoExecute` },
  ];
}
