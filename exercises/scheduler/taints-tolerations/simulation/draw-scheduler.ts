import {
  banner,
  type Cell,
  type Drawing,
  line,
  type Span,
  showPanels,
  span,
  type TextTable,
  t,
  toSpans,
} from '#simulation';
import type { Machine } from './machine.ts';
import {
  formatPlugin,
  pluginNames,
  type ScorerName,
  scorerNames,
  type Verdict,
} from './plugins.ts';
import type { Workload } from './workload.ts';

/** The state that the picture and the choices are derived from. */
export interface ClusterView {
  readonly machines: readonly Machine[];
  readonly queue: readonly Workload[];
  readonly unschedulable: readonly Workload[];
  readonly weights: Readonly<Record<ScorerName, number>>;
  /** The Pod of the last scheduling attempt. `verdicts` and `chosen` hold the result. */
  readonly lastAttempt?: { readonly workload: Workload; readonly size: string };
  readonly verdicts: readonly Verdict[];
  readonly chosen?: string;
  used(machine: Machine): { readonly cpu: number; readonly memory: number };
}

/** The column positions of the node, the filters, the scorers and the total. */
const verdictColumns = [0, 6, 14, 22, 32, 39, 49, 60, 68];
const nodeColumns = [0, 6, 12, 32, 51, 56];
const barWidth = 8;

/**
 * Draws the queue, each plugin's result (verdict) on each node for the last Pod, and the nodes'
 * resource usage. The `room` plugin checks free CPU and memory, and the `aside` row lists
 * unschedulable Pods.
 */
export function drawScheduler(view: ClusterView): Drawing {
  const { queue, unschedulable, lastAttempt, weights } = view;
  const queues = [
    [span(t('row::queue'), 'dim'), formatNames(queue)],
    [
      span(t('row::aside'), 'dim'),
      span(formatNames(unschedulable), unschedulable.length > 0 ? 'warn' : 'dim'),
    ],
  ];
  const title = lastAttempt ? `Pod ${lastAttempt.workload.name}` : t('No Pod has been tried yet.');
  const needs = lastAttempt
    ? [lastAttempt.size, lastAttempt.workload.constraintText].join(t('clauses::; '))
    : '';
  const scorers = scorerNames.map((name) => line(formatPlugin(name), `×${weights[name]}`));
  const header = [
    t('column::node'),
    ...pluginNames.map(formatPlugin),
    ...scorers,
    t('column::total'),
  ];
  const verdicts = view.verdicts.map((verdict) => buildVerdictRow(verdict, view));
  const nodeHeader = [
    t('column::node'),
    t('column::zone'),
    t('column::cpu requested'),
    t('column::memory requested'),
    t('column::disk'),
    t('column::taints'),
  ];
  const nodes: TextTable = {
    kind: 'table',
    widths: [3, 3, 8, 6, 3, 8],
    columns: nodeColumns,
    header: nodeHeader,
    rows: view.machines.map((machine) => buildNodeRow(machine, view)),
  };
  const { picture, panels } = showPanels(
    [{ kind: 'table', widths: [1, 7], columns: [0, 6], rows: queues }],
    [
      banner(title, needs),
      {
        kind: 'table',
        widths: [4, 5, 5, 5, 4, 5, 6, 5, 4],
        columns: verdictColumns,
        capacity: view.machines.length,
        gap: 0,
        header,
        rows: verdicts,
      },
    ],
    [nodes],
  );
  return { picture, panels: panels.with(-1, { ...nodes, rows: nodes.rows.map(omitBars) }) };
}

/** A rejection ends the row with its reason, because later plugins don't run. */
function buildVerdictRow(
  { node, rejectedBy, reasons, points, total }: Verdict,
  { chosen }: ClusterView,
): Span[] {
  const tone = node === chosen ? 'strong' : 'plain';
  const row = [span(node === chosen ? `${node} ◂` : node, tone)];
  for (const name of pluginNames) {
    if (name === rejectedBy)
      return [...row, span(t('filter::no: {reasons}', { reasons: reasons.join(', ') }), 'bad')];
    row.push(span('✓', 'good'));
  }
  const scores = scorerNames.map((name) => span(String(points![name])));
  return [...row, ...scores, span(String(total), tone)];
}

function buildNodeRow(machine: Machine, view: ClusterView): Cell[] {
  const { name, zone, cpu, memory, ssd, gpu, old, cordoned } = machine;
  const used = view.used(machine);
  const gib = used.memory / 2 ** 30;
  const marks = [gpu && '!gpu', old && '~old', cordoned && t('cordoned')].filter(Boolean);
  return [
    name,
    zone,
    line(formatUsageBar(used.cpu / cpu), `${used.cpu}/${cpu}m`),
    line(formatUsageBar(gib / memory), `${Number(gib.toFixed(1))}/${memory}Gi`),
    ssd ? 'ssd' : 'hdd',
    span(marks.join(' '), 'warn'),
  ];
}

/** On a phone, the usage bars would double the height of each row. */
function omitBars(row: readonly Cell[]): Cell[] {
  return row.map((cell) => toSpans(cell).slice(-1));
}

function formatUsageBar(share: number): string {
  const filled = Math.min(barWidth, Math.round(share * barWidth));
  return '█'.repeat(filled) + '░'.repeat(barWidth - filled);
}

/** Lists as many names as fit next to the row's label. */
function formatNames(pods: readonly Workload[]): string {
  const text = pods.map(({ name }) => name).join('  ') || t('queue::none');
  return text.length <= 68 ? text : `${text.slice(0, 66)} …`;
}
