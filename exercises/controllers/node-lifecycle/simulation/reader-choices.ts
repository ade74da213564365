import type { Choice } from '#simulation';
import type { Kubelet } from './kubelet.ts';

/** The node that can be tainted by hand. */
export const repaired = 'n5';

/** What the reader may do: to each node, to all, and what `kubectl taint` does. */
export function readerChoices(kubelets: readonly Kubelet[], tainted: boolean): Choice[] {
  return [
    ...kubelets.map(({ name, cut }) =>
      cut
        ? { id: `join-${name}`, label: `reconnect ${name}` }
        : { id: `cut-${name}`, label: `cut off ${name}` },
    ),
    kubelets.every(({ cut }) => cut)
      ? { id: 'join-all', label: 'reconnect all nodes' }
      : { id: 'cut-all', label: 'cut off all nodes' },
    tainted
      ? { id: 'untaint', label: `remove repair taint from ${repaired}` }
      : { id: 'taint', label: `taint ${repaired} repair:NoExecute` },
  ];
}
