import { fillLine, type Line, span } from '../../../../../text/index.ts';
import type { ClusterHappening, ClusterView } from '../../../ports.ts';
import { formatClockTime } from '../clock-time.ts';
import type { ClusterState } from '../cluster-state.ts';
import { faultWords, findPlace } from '../find-place.ts';
import type { Row } from '../row.ts';
import { explainRequest } from './explain-request.ts';
import { isRoutine } from './read-request.ts';
import { askerOf, requestWords } from './request-words.ts';

type Filter = Pick<ClusterState, 'onlyMine' | 'all' | 'watched'>;

/** What happened, the latest last. Who watches a file sees nothing from before its pass, and its latest row at the end. */
export function logRows({ happenings }: ClusterView, filter: Filter): Row[] {
  const watched = filter.onlyMine ? filter.watched : undefined;
  const rows = happenings.flatMap((happening, index) =>
    isShown(happening, filter) && !isOld(happening, watched)
      ? splitByFile(happening).map((each, file) => rowOf(each, `${index}.${file}`))
      : [],
  );
  const at = watched ? rows.findLastIndex(({ exercise }) => exercise === watched.id) : -1;
  return at < 0 ? rows : [...rows.toSpliced(at, 1), rows[at]!];
}

/** A line of work has the time of its first call, so the watched file may have joined it later. */
function isOld(happening: ClusterHappening, watched: Filter['watched']): boolean {
  if (!watched || (happening.kind === 'work' && watched.id in happening.calls)) return false;
  return happening.at < watched.since;
}

/** Each file's calls have a row of their own, so that no name is cut. */
function splitByFile(happening: ClusterHappening): ClusterHappening[] {
  if (happening.kind !== 'work') return [happening];
  return Object.entries(happening.calls).map(([id, count]) => ({
    ...happening,
    calls: { [id]: count },
  }));
}

function isShown(happening: ClusterHappening, { onlyMine, all }: Filter): boolean {
  if (happening.kind === 'fault') return true;
  if (happening.kind === 'work') return onlyMine;
  // An event tells in other words what a request has told already; a warning tells more.
  if (happening.kind === 'event') return !onlyMine && (all || happening.warning);
  if (onlyMine && happening.who !== 'you' && !happening.own) return false;
  return all || !isRoutine(happening);
}

function rowOf(happening: ClusterHappening, key: string): Row {
  const draw = (columns: number) => drawHappening(happening, columns);
  if (happening.kind === 'request')
    return {
      key,
      draw,
      about: () => explainRequest(happening),
      exercise: happening.part,
      request: happening,
    };
  if (happening.kind === 'event') {
    const { object, reason, message } = happening;
    return { key, draw, about: () => `Event for ${object}. ${reason}: ${message}` };
  }
  if (happening.kind === 'work') {
    const about = () => `Your code handled this change. ${tellCalls(happening.calls)}.`;
    return { key, draw, about, exercise: Object.keys(happening.calls)[0] };
  }
  const place = findPlace(happening.message);
  return { key, draw, about: () => happening.message, place, exercise: place?.exercise };
}

/** Columns of the time and of who it was. */
const timeColumns = 9;
const whoColumns = 27;

/** In a narrow terminal the time gives way. */
function drawHappening(happening: ClusterHappening, columns: number): Line {
  const time = span(formatClockTime(happening.at), 'muted');
  const [who, ...what] = wordsOf(happening);
  return [
    ...(columns >= 64 ? fillLine([time], timeColumns) : []),
    ...fillLine(who, whoColumns - 1),
    span(' '),
    ...what,
  ];
}

function wordsOf(happening: ClusterHappening): readonly [who: Line, ...what: Line] {
  if (happening.kind === 'fault') {
    const { component, message } = happening;
    return [[span(component)], span('✗ ', 'fail'), span(faultWords(message))];
  }
  if (happening.kind === 'event') {
    const { warning, object, message } = happening;
    const look = warning ? 'warning' : 'muted';
    return [
      [span(`${warning ? 'warning' : 'event'} for ${shortObject(object)}`, look)],
      span(message, look),
    ];
  }
  if (happening.kind === 'work')
    return [
      [span(`your ${happening.component}`, 'accent', 'strong')],
      span(tellCalls(happening.calls)),
    ];
  const { own, who: asker, status } = happening;
  const who = span(
    askerOf(happening),
    ...(own || asker === 'you' ? (['accent', 'strong'] as const) : []),
  );
  const refused = status >= 400 ? [span(`✗ ${status} `, 'fail')] : [];
  return [[who], ...refused, span(requestWords(happening))];
}

/** `Calls: watch 12`. */
function tellCalls(calls: Readonly<Record<string, number>>): string {
  const counts = Object.entries(calls).map(([id, count]) => `${id.split('/')[1]} ${count}`);
  return `Calls: ${counts.join(', ')}`;
}

/** `Pod x7k2p`: the end of a Pod's name is what tells it from the others. `HPA shop`: kubectl knows it by this name, too. */
function shortObject(object: string): string {
  return object.replace(/^(Pod ).*-/, '$1').replace(/^HorizontalPodAutoscaler /, 'HPA ');
}
