import type { TextStyle } from '../../../../text/index.ts';
import { type Line, pickable, type Span, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { statusSymbol } from '../../components/symbols.ts';
import type { OutlineItem } from '../../ports.ts';
import { getItemStatus, getTotals, type ScreenContext } from '../../session/screen-context.ts';
import {
  componentName,
  componentNames,
  componentStatus,
  exercisesIn,
  formatConformanceScore,
  formatPassedCount,
} from './map-components.ts';

/** The height of the small map, and of its screen reader version. */
export const smallMapSize = { rows: 4, screenReaderRows: 8 } as const;

/**
 * Draws the cluster map in four lines for small terminals. Each branch lists clients of the
 * apiserver, and kubectl is left out if the terminal is narrow. Screen readers get sentences
 * instead.
 */
export function drawSmallMap(context: ScreenContext, selected: string | null): Line[] {
  if (context.screenReader)
    return [
      ...Object.keys(componentNames).flatMap((id) => describeComponent(id, context)),
      scoreLine(context),
    ];
  const narrow = context.size.columns < 76;
  const component = (id: string) =>
    pickable(componentLabel(id, context, selected, narrow), 'part', id);
  const [first, last] = narrow
    ? ['    ├── ', '    ╰── ']
    : ['              ├── ', '              ╰── '];
  const list = (...ids: string[]) =>
    ids.flatMap((id, index) => [span(index > 0 ? ' · ' : '', 'border'), ...component(id)]);
  return [
    [
      ...(narrow ? [span(' ')] : [span(' kubectl', 'muted'), span(' ── ', 'border')]),
      ...component('apiserver'),
      span(' ── ', 'border'),
      ...component('etcd'),
    ],
    [span(first, 'border'), ...list('scheduler', 'controllers')],
    [span(last, 'border'), ...list('kubelet', 'proxy', 'addons')],
    scoreLine(context),
  ];
}

function scoreLine({ conformanceScore }: ScreenContext): Line {
  return conformanceScore ? [span(` ${formatConformanceScore(conformanceScore)}`, 'muted')] : [];
}

function describeComponent(id: string, context: ScreenContext): Line[] {
  const exercises = exercisesIn(context, id);
  if (exercises.length === 0) return [];
  const { passed } = getTotals(exercises, context.progress);
  const values = { component: componentName(id), passed, total: exercises.length };
  return [[span(t('{component}: {passed} of {total} exercises passed.', values))]];
}

function componentLabel(
  id: string,
  context: ScreenContext,
  selected: string | null,
  narrow: boolean,
): Span[] {
  const exercises = exercisesIn(context, id);
  const status = componentStatus(exercises, context);
  const styles: TextStyle[] =
    id === selected ? ['accent', 'strong'] : status === 'open' ? ['muted'] : ['strong'];
  const check = status === 'done' ? '✓' : '';
  return [
    span(`${id === selected ? '▸' : ''}${componentName(id)}${check}`, ...styles),
    span(exercises.length > 0 ? ' ' : ''),
    ...(narrow
      ? [span(formatPassedCount(exercises, context), 'muted')]
      : exerciseStatuses(exercises, context)),
  ];
}

function exerciseStatuses(exercises: readonly OutlineItem[], { progress }: ScreenContext): Span[] {
  return exercises.map((item) => statusSymbol(getItemStatus(item, progress)));
}
