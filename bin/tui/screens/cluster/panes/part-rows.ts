import { fillLine, type Line, type Span, span } from '../../../../../text/index.ts';
import { listNames } from '../../../../../text/words.ts';
import type { ClusterView, ComponentView } from '../../../ports.ts';
import { formatClockTime } from '../clock-time.ts';
import { faultWords, findPlace } from '../find-place.ts';
import type { Row } from '../row.ts';

type Part = ClusterView['parts'][number];

/** The programs of the cluster: whose code each runs, and what went wrong in it. */
export function partRows({ components, parts, at }: ClusterView): Row[] {
  return components.map((component) => {
    const made = parts.filter(({ exercise }) => component.parts.includes(exercise));
    const place = findPlace(component.fault ?? '');
    return {
      key: component.name,
      draw: (columns) => drawComponent(component, made, columns),
      about: () => [...faultTexts(component, at), ...partTexts(made)].join(' '),
      exercise: place?.exercise ?? (made.find(({ own }) => !own) ?? made[0])?.exercise,
      place,
    };
  });
}

/** Beside the other panes there is room either for whose code it is, or for its trouble. */
function drawComponent(
  { name, fault }: ComponentView,
  made: readonly Part[],
  columns: number,
): Line {
  const trouble = fault ? [span('✗ ', 'fail'), span(faultWords(fault))] : [];
  if (columns < 40)
    return [
      ...fillLine([span(name)], columns - 10),
      span(' '),
      fault ? span('✗ failed', 'fail') : ownership(made),
    ];
  return [...fillLine([span(name)], 26), ...fillLine([ownership(made)], 11), ...trouble];
}

function ownership(made: readonly Part[]): Span {
  const own = made.filter((part) => part.own).length;
  if (own === 0) return span('reference', 'muted');
  const text = own === made.length ? 'your code' : `${own}/${made.length} yours`;
  return span(text, 'accent', 'strong');
}

function faultTexts({ fault, backsOffUntil = 0 }: ComponentView, now: number): string[] {
  if (!fault) return [];
  return [
    fault,
    ...(backsOffUntil > now ? [`It will restart at ${formatClockTime(backsOffUntil)}.`] : []),
  ];
}

function partTexts(made: readonly Part[]): string[] {
  const namesOf = (parts: readonly Part[]) =>
    listNames(parts.map(({ exercise, note }) => (note ? `${exercise} (${note})` : exercise)));
  const own = made.filter((part) => part.own);
  const others = made.filter((part) => !part.own);
  return [
    ...(own.length > 0 ? [`Yours: ${namesOf(own)}.`] : []),
    ...(others.length > 0 ? [`Reference: ${namesOf(others)}.`] : []),
  ];
}
