// Builds the live cluster screen's activity log. An entry is an API `request`, a Kubernetes
// `event`, a component's error (`fault`), or a count of calls to the learner's code (`work`). An
// entry's `own` flag means that the learner's code sent the request.
import { fitLine, type Line, span } from '../../../../../text/index.ts';
import { msg, t } from '../../../../../text/messages.ts';
import type { ActivityEntry, ClusterView } from '../../../ports.ts';
import { formatClockTime } from '../clock-time.ts';
import type { ClusterState } from '../cluster-state.ts';
import { parseErrorLocation, summarizeError } from '../error-location.ts';
import type { Row } from '../row.ts';
import { explainRequest } from './explain-request.ts';
import { formatRequest, formatSender } from './format-request.ts';
import { isRoutine } from './parse-request.ts';

type Filter = Pick<ClusterState, 'onlyMine' | 'showsAll' | 'watched'>;

/**
 * Returns the log's rows, oldest first. `watched` is the exercise that the learner opened the
 * screen to watch. With the "only mine" filter, everything from before it passed is hidden, and its
 * latest row moves to the end.
 */
export function logRows({ happenings }: ClusterView, filter: Filter): Row[] {
  const watched = filter.onlyMine ? filter.watched : undefined;
  const rows = happenings.flatMap((entry, index) =>
    isShown(entry, filter) && !predatesPass(entry, watched)
      ? splitByFile(entry).map((each, file) => toRow(each, `${index}.${file}`))
      : [],
  );
  const watchedIndex = watched ? rows.findLastIndex(({ exercise }) => exercise === watched.id) : -1;
  return watchedIndex < 0 ? rows : [...rows.toSpliced(watchedIndex, 1), rows[watchedIndex]!];
}

/**
 * Returns whether an entry is older than the watched exercise's first pass. A `work` entry that
 * includes that exercise never is, because it's timestamped with its first call and keeps
 * accumulating later ones.
 */
function predatesPass(entry: ActivityEntry, watched: Filter['watched']): boolean {
  if (!watched || (entry.kind === 'work' && watched.id in entry.calls)) return false;
  return entry.at < watched.since;
}

/** Gives each file's call count its own row, so that no name is truncated. */
function splitByFile(entry: ActivityEntry): ActivityEntry[] {
  if (entry.kind !== 'work') return [entry];
  return Object.entries(entry.calls).map(([id, count]) => ({
    ...entry,
    calls: { [id]: count },
  }));
}

function isShown(entry: ActivityEntry, { onlyMine, showsAll }: Filter): boolean {
  if (entry.kind === 'fault') return true;
  if (entry.kind === 'work') return onlyMine;
  // Normal events only repeat what a request already showed, but warnings add information.
  if (entry.kind === 'event') return !onlyMine && (showsAll || entry.warning);
  if (onlyMine && entry.who !== 'you' && !entry.own) return false;
  return showsAll || !isRoutine(entry);
}

function toRow(entry: ActivityEntry, key: string): Row {
  const draw = (columns: number) => drawEntry(entry, columns);
  if (entry.kind === 'request')
    return {
      key,
      draw,
      describe: () => explainRequest(entry),
      exercise: entry.part,
      request: entry,
    };
  if (entry.kind === 'event') {
    const { object, reason, message } = entry;
    return {
      key,
      draw,
      describe: () => t('Event for {object}. {reason}: {message}', { object, reason, message }),
    };
  }
  if (entry.kind === 'work') {
    const describe = () =>
      t('Your code handled this change. {calls}.', { calls: formatCallCounts(entry.calls) });
    return { key, draw, describe, exercise: Object.keys(entry.calls)[0] };
  }
  const errorLocation = parseErrorLocation(entry.message);
  return {
    key,
    draw,
    describe: () => entry.message,
    errorLocation,
    exercise: errorLocation?.exercise,
  };
}

/** The widths of the time and sender columns. */
const timeColumns = 9;
const senderColumns = 27;

/** Renders a log entry, omitting the time in narrow terminals. */
function drawEntry(entry: ActivityEntry, columns: number): Line {
  const time = span(formatClockTime(entry.at), 'muted');
  const [who, ...details] = entryColumns(entry);
  return [
    ...(columns >= 64 ? fitLine([time], timeColumns) : []),
    ...fitLine(who, senderColumns - 1),
    span(' '),
    ...details,
  ];
}

function entryColumns(entry: ActivityEntry): readonly [who: Line, ...what: Line] {
  if (entry.kind === 'fault') {
    const { component, message } = entry;
    return [[span(component)], span('✗ ', 'fail'), span(summarizeError(message))];
  }
  if (entry.kind === 'event') {
    const { warning, object, message } = entry;
    const style = warning ? 'warning' : 'muted';
    return [
      [
        span(
          t(warning ? msg('warning for {object}') : msg('event for {object}'), {
            object: shortenObjectName(object),
          }),
          style,
        ),
      ],
      span(message, style),
    ];
  }
  if (entry.kind === 'work')
    return [
      [span(t('your {component}', { component: entry.component }), 'accent', 'strong')],
      span(formatCallCounts(entry.calls)),
    ];
  const { own, who: sender, status } = entry;
  const who = span(
    formatSender(entry),
    ...(own || sender === 'you' ? (['accent', 'strong'] as const) : []),
  );
  const errorStatus = status >= 400 ? [span(`✗ ${status} `, 'fail')] : [];
  return [[who], ...errorStatus, span(formatRequest(entry))];
}

/** Formats call counts, such as `Calls: watch 12`. */
function formatCallCounts(calls: Readonly<Record<string, number>>): string {
  const counts = Object.entries(calls).map(([id, count]) => `${id.split('/')[1]} ${count}`);
  return t('Calls: {counts}', { counts: counts.join(', ') });
}

/**
 * Shortens an object's name. A Pod keeps only its unique suffix (`Pod x7k2p`), and an autoscaler
 * gets kubectl's short name (`HPA shop`).
 */
function shortenObjectName(object: string): string {
  return object.replace(/^(Pod ).*-/, '$1').replace(/^HorizontalPodAutoscaler /, 'HPA ');
}
