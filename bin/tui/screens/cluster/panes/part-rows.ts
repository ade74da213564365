import { fitLine, type Line, type Span, span } from '../../../../../text/index.ts';
import { joinSentences, joinWithAnd, t } from '../../../../../text/messages.ts';
import type { ClusterView, ComponentView } from '../../../ports.ts';
import { formatClockTime } from '../clock-time.ts';
import { parseErrorLocation, summarizeError } from '../error-location.ts';
import type { Row } from '../row.ts';

type Part = ClusterView['parts'][number];

/**
 * Returns a row for each component, showing whose code it runs and its last error. A part is one
 * exercise's module: the learner's file or the reference solution.
 */
export function partRows({ components, parts, at }: ClusterView): Row[] {
  return components.map((component) => {
    const componentParts = parts.filter(({ exercise }) => component.parts.includes(exercise));
    const location = parseErrorLocation(component.fault ?? '');
    return {
      key: component.name,
      draw: (columns) => drawComponent(component, componentParts, columns),
      describe: () =>
        joinSentences([...describeFailure(component, at), ...describeParts(componentParts)]),
      exercise:
        location?.exercise ??
        (componentParts.find(({ own }) => !own) ?? componentParts[0])?.exercise,
      errorLocation: location,
    };
  });
}

/** A narrow pane shows either whose code is running or that it failed, but not both. */
function drawComponent(
  { name, fault }: ComponentView,
  componentParts: readonly Part[],
  columns: number,
): Line {
  const errorSpans = fault ? [span('✗ ', 'fail'), span(summarizeError(fault))] : [];
  if (columns < 40)
    return [
      ...fitLine([span(name)], columns - 10),
      span(' '),
      fault ? span(t('✗ failed'), 'fail') : ownership(componentParts),
    ];
  return [...fitLine([span(name)], 26), ...fitLine([ownership(componentParts)], 11), ...errorSpans];
}

function ownership(componentParts: readonly Part[]): Span {
  const learnerCount = componentParts.filter((part) => part.own).length;
  if (learnerCount === 0) return span(t('reference'), 'muted');
  const text =
    learnerCount === componentParts.length
      ? t('your code')
      : t('{count}/{total} yours', { count: learnerCount, total: componentParts.length });
  return span(text, 'accent', 'strong');
}

function describeFailure({ fault, backsOffUntil = 0 }: ComponentView, now: number): string[] {
  if (!fault) return [];
  return [
    fault,
    ...(backsOffUntil > now
      ? [t('It will restart at {time}.', { time: formatClockTime(backsOffUntil) })]
      : []),
  ];
}

function describeParts(componentParts: readonly Part[]): string[] {
  const formatParts = (parts: readonly Part[]) =>
    joinWithAnd(parts.map(({ exercise, note }) => (note ? `${exercise} (${note})` : exercise)));
  const learnerParts = componentParts.filter((part) => part.own);
  const referenceParts = componentParts.filter((part) => !part.own);
  return [
    ...(learnerParts.length > 0
      ? [t('Yours: {parts}.', { parts: formatParts(learnerParts) })]
      : []),
    ...(referenceParts.length > 0
      ? [t('Reference: {parts}.', { parts: formatParts(referenceParts) })]
      : []),
  ];
}
