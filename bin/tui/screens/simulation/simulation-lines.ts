import { narrateCluster } from '../../../../exercises/simulation/index.ts';
import {
  fillLine,
  indentLines,
  type Line,
  meaning,
  pickable,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { isAtEnd, momentNow, type SimulationState, selectedChoice } from './simulation-state.ts';
import { words } from './wording.ts';

/** Rows of the tallest picture so far. That of a cluster has room for what waits and for its legend from the beginning. */
export function tallestPicture({ moments }: SimulationState): number {
  const rows = moments.map(({ picture, cluster }) =>
    cluster
      ? cluster.parts.length + cluster.nodes.length + (cluster.isBrief ? 1 : 3)
      : picture.length,
  );
  return Math.max(0, ...rows);
}

/** What happened, the present moment last and whole if it fits; what was before it stands above, quieter. */
export function logLines(
  state: SimulationState,
  columns: number,
  rows: number,
  numbered: boolean,
): Line[] {
  const now = presentLines(state, columns, numbered);
  // What was heard before is not read out again.
  if (numbered) return now;
  const older: Line[] = [];
  for (let at = state.at - 1; at >= 0 && now.length + older.length < rows; at--)
    if (!isRepeated(state, at))
      older.unshift(...momentLines(state, at, columns, numbered).map((line) => muteLine(line)));
  const room = Math.max(0, rows - now.length);
  return [...(room > 0 ? older.slice(-room) : []), ...now].slice(0, rows);
}

/** Moments in which nothing but a number changes stand as one, the last. */
function isRepeated({ moments, inputs }: SimulationState, at: number): boolean {
  const [one, next] = [moments[at], moments[at + 1]];
  if (inputs[at]?.do !== 'step' || inputs[at - 1]?.do === 'choose') return false;
  if (one?.sentences.length !== 1 || next?.sentences.length !== 1) return false;
  return withoutNumbers(one.sentences[0]!) === withoutNumbers(next.sentences[0]!);
}

function withoutNumbers(text: string): string {
  return text.replace(/\d+/g, '#').replace('message ', 'messages ');
}

function presentLines(state: SimulationState, columns: number, numbered: boolean): Line[] {
  const intro =
    state.at === 0 && state.about ? [...wrapLine([span(state.about.about)], columns), []] : [];
  const over = momentNow(state)?.over;
  return [
    ...intro,
    ...momentLines(state, state.at, columns, numbered),
    ...(numbered ? toldNodes(state).flatMap((text) => wrapLine([span(text)], columns)) : []),
    ...(over != null ? wrapLine([span(words.over, 'warning')], columns) : []),
    ...(isAtEnd(state) ? [] : wrapLine([span(words.rewound, 'note')], columns)),
  ];
}

/** Where the Pods are now. The sentences have told the rest of the picture. */
function toldNodes(state: SimulationState): string[] {
  const cluster = momentNow(state)?.cluster;
  if (!cluster || cluster.isBrief) return [];
  return narrateCluster({ parts: [], nodes: cluster.nodes, waiting: cluster.waiting });
}

/** The sentences of one moment behind its number; a reader hears each sentence with a number of its own. */
function momentLines(
  { moments, inputs }: SimulationState,
  at: number,
  columns: number,
  numbered: boolean,
): Line[] {
  const moment = moments[at];
  if (!moment) return [];
  const input = inputs[at - 1];
  const did =
    input?.do === 'choose'
      ? (moments[at - 1]?.choices.find(({ id }) => id === input.id)?.label ?? input.id)
      : null;
  const title = did !== null ? words.did(did) : at === 0 ? words.beginning : words.step(at);
  if (numbered)
    return [
      [span(title)],
      ...moment.sentences.flatMap((sentence, index) =>
        wrapLine([span(`${index + 1}. ${sentence}`)], columns),
      ),
    ];
  const gutter = 4;
  const lines = moment.sentences.flatMap((sentence) =>
    wrapLine([span(sentence)], columns - gutter),
  );
  const mark = at === 0 ? '' : String(at);
  return indentLines(lines, [
    span(mark.padEnd(gutter), ...(did === null ? [] : ['accent' as const])),
  ]);
}

function muteLine(line: Line): Line {
  return line.map(({ text }) => span(text, 'muted'));
}

/** The choices, the selected one marked and always in sight; those that are impossible now are quiet. */
export function choiceLines(
  state: SimulationState,
  columns: number,
  rows: number,
  marked: boolean,
): Line[] {
  const choices = momentNow(state)?.choices ?? [];
  const selected = selectedChoice(state);
  const at = choices.findIndex(({ id }) => id === selected?.id);
  const top = Math.max(0, Math.min(at - Math.floor(rows / 2), choices.length - rows));
  const seen = choices.slice(top, top + rows);
  return seen.map(({ label, why }, index) => {
    const mine = top + index === at && marked;
    const text = [
      span(mine ? '▸ ' : '  ', 'accent'),
      span(label, ...(why ? (['muted'] as const) : [])),
    ];
    const line = [
      ...text,
      ...(why ? [span('  unavailable', 'muted')] : []),
      ...moreSign(index, seen.length, top > 0, top + rows < choices.length),
    ];
    return pickable(
      mine ? meaning(fillLine(line, columns), 'selected') : line,
      'choice',
      top + index - at,
      'enter',
    );
  });
}

/** Tells at the first and the last line that there are more above or below. */
function moreSign(index: number, length: number, above: boolean, below: boolean): Line {
  if (index === 0 && above) return [span('  ▲ more', 'muted')];
  return index === length - 1 && below ? [span('  ▼ more', 'muted')] : [];
}
