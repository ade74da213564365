import {
  type Drawing,
  type Line,
  type Panel,
  padSpan,
  plural,
  type Span,
  span,
  t,
} from '#simulation';
import { type Gpu, gpus } from './allocators.ts';
import type { GpuNode } from './gpu-node.ts';

const columnWidths = [9, 8, 20, 20];

/** Draws a table with a row per GPU and a column per allocator, and the pending Pods below. */
export function drawGpus(nodes: readonly GpuNode[]): Drawing {
  return { picture: drawPicture(nodes), panels: drawPanels(nodes) };
}

function drawPicture(nodes: readonly GpuNode[]): Line[] {
  const header = ['', '', ...nodes.map(({ title }) => title)].map((text) => span(text, 'strong'));
  const rows = gpus.map((gpu, i) => [
    span(gpu.numaNode === gpus[i - 1]?.numaNode ? '' : `NUMA ${gpu.numaNode}`, 'accent'),
    span(gpu.name),
    ...nodes.map((node) => drawOwner(node, gpu)),
  ]);
  const pending = nodes.map(drawPending);
  const pendingRows = Array.from(
    { length: Math.max(...pending.map(({ length }) => length)) },
    (_, i) => [
      span(i === 0 ? t('row::Pending') : '', 'accent'),
      span(''),
      ...pending.map((pods) => pods[i] ?? span('')),
    ],
  );
  return [header, ...rows, ...pendingRows].map(padCells);
}

function drawPanels(nodes: readonly GpuNode[]): Panel[] {
  return [
    {
      kind: 'table',
      widths: [3, 3, 5, 6],
      header: ['GPU', 'NUMA', ...nodes.map(({ title }) => title)],
      rows: gpus.map((gpu) => [
        gpu.name,
        String(gpu.numaNode),
        ...nodes.map((node) => drawOwner(node, gpu)),
      ]),
    },
    {
      kind: 'cards',
      cards: nodes.map((node) => ({
        name: t('{allocator}: pending', { allocator: node.title }),
        facts: drawPending(node),
      })),
    },
  ];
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

function padCells(cells: readonly Span[]): Line {
  return cells.map((cell, i) => padSpan(cell, columnWidths[i]!));
}
