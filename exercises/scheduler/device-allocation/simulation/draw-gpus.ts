import { type Drawing, plural, type Span, showPanels, span, t } from '#simulation';
import { type Gpu, gpus } from './allocators.ts';
import type { GpuNode } from './gpu-node.ts';

const allocatorColumns = [15, 39];

/** Draws a table with a row per GPU and a column per allocator, and the pending Pods below. */
export function drawGpus(nodes: readonly GpuNode[]): Drawing {
  return showPanels([
    {
      kind: 'table',
      widths: [3, 3, 5, 6],
      columns: [0, 8, ...allocatorColumns],
      header: ['GPU', 'NUMA', ...nodes.map(({ title }) => title)],
      rows: gpus.map((gpu) => [
        gpu.name,
        String(gpu.numaNode),
        ...nodes.map((node) => drawOwner(node, gpu)),
      ]),
    },
    {
      kind: 'cards',
      columns: allocatorColumns,
      cards: nodes.map((node) => ({
        name: t('{allocator}: pending', { allocator: node.title }),
        facts: drawPending(node),
      })),
    },
  ]);
}

function drawOwner(node: GpuNode, gpu: Gpu): Span {
  const owners = node.listOwners(gpu);
  if (owners.length > 1)
    return span(`✗ ${plural('{count} Pod', '{count} Pods', owners.length)}`, 'bad');
  if (owners[0]) return span(`● ${owners[0].name}`, 'good');
  return node.deadEnd.includes(gpu)
    ? span(`✗ ${t('gpu::dead end')}`, 'bad')
    : span(`· ${t('gpu::free')}`, 'dim');
}

function drawPending({ pending }: GpuNode): Span[] {
  if (pending.size === 0) return [span(t('pending::none'), 'dim')];
  return [...pending].map(({ name, count }) =>
    span(t('gpu::{name} needs {count}', { name, count }), 'warn'),
  );
}
