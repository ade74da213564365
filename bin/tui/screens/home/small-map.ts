import type { Meaning } from '../../../../text/index.ts';
import { type Line, pickable, type Span, span } from '../../../../text/index.ts';
import { statusSymbol } from '../../components/symbols.ts';
import type { OutlineItem } from '../../ports.ts';
import { type ScreenContext, standingOf } from '../../session/world.ts';
import { exercisesIn, partNames, partStanding, scoreText } from './parts.ts';

/** Rows of the small map, and of its sentences. */
export const smallMap = { rows: 4, spokenRows: 8 } as const;

/** The same in four lines, for small terminals, each branch a list of clients of the apiserver; where it is narrow, without kubectl. In sentences, for those who listen. */
export function drawSmallMap(context: ScreenContext, selected: string | null): Line[] {
  if (context.spoken)
    return [...Object.keys(partNames).flatMap((id) => spokenPart(id, context)), scoreLine(context)];
  const narrow = context.size.columns < 76;
  const part = (id: string) => pickable(smallPart(id, context, selected, narrow), 'part', id);
  const [client, first, last] = narrow
    ? [' ', '    ├── ', '    ╰── ']
    : [' kubectl ── ', '              ├── ', '              ╰── '];
  const list = (...ids: string[]) =>
    ids.flatMap((id, index) => [span(index > 0 ? ' · ' : '', 'border'), ...part(id)]);
  return [
    [span(client, 'border'), ...part('apiserver'), span(' ── ', 'border'), ...part('etcd')],
    [span(first, 'border'), ...list('scheduler', 'controllers')],
    [span(last, 'border'), ...list('kubelet', 'proxy', 'addons')],
    scoreLine(context),
  ];
}

function scoreLine({ conformanceScore }: ScreenContext): Line {
  return conformanceScore ? [span(` ${scoreText(conformanceScore)}`, 'muted')] : [];
}

function spokenPart(id: string, context: ScreenContext): Line[] {
  const exercises = exercisesIn(context, id);
  if (exercises.length === 0) return [];
  const passed = passedOf(exercises, context);
  return [[span(`${partNames[id]}: ${passed} of ${exercises.length} exercises passed.`)]];
}

function smallPart(
  id: string,
  context: ScreenContext,
  selected: string | null,
  narrow: boolean,
): Span[] {
  const exercises = exercisesIn(context, id);
  const standing = partStanding(exercises, context);
  const look: Meaning[] =
    id === selected ? ['accent', 'strong'] : standing === 'open' ? ['muted'] : ['strong'];
  const check = standing === 'done' ? '✓' : '';
  return [
    span(`${id === selected ? '▸' : ''}${partNames[id]}${check}`, ...look),
    span(exercises.length > 0 ? ' ' : ''),
    ...(narrow ? [countOf(exercises, context)] : lampsOf(exercises, context)),
  ];
}

function lampsOf(exercises: readonly OutlineItem[], { progress }: ScreenContext): Span[] {
  return exercises.map((item) => statusSymbol(standingOf(item, progress)));
}

/** Where the lamps have no room. */
function countOf(exercises: readonly OutlineItem[], context: ScreenContext): Span {
  return span(
    exercises.length > 0 ? `${passedOf(exercises, context)}/${exercises.length}` : '',
    'muted',
  );
}

function passedOf(exercises: readonly OutlineItem[], { progress }: ScreenContext): number {
  return exercises.filter((item) => standingOf(item, progress) === 'done').length;
}
