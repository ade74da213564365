import { resolveGroup } from '../../exercises/index.ts';
import { formatDateTime } from '../assignment/format-date-time.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { AdjustmentRow } from '../store/adjustment-rows.ts';
import { parseWork } from './additions.ts';
import type { Entry } from './read-entries.ts';

/** Names what an entry sets for its student, such as `points for etcd/lease`. */
export function describeSubject({ row, takenBack, line }: Entry): string {
  switch (row.table) {
    case 'overrides':
      return `points for ${row.part ? `"${resolveGroup(row.exercise, row.part)}" in ` : ''}${row.exercise}`;
    case 'decisions':
      return row.about === 'excused' ? 'excuse' : 'choice of attempt';
    case 'comments':
      return `comment on line ${line ?? row.line} of ${row.exercise}`;
    case 'overall_comments':
      return 'overall comment';
    case 'marks':
      return `marking of ${row.exercise}`;
    case 'extensions':
      return 'extension';
    case 'additions':
      return `added work ${JSON.stringify(parseWork(takenBack ?? row)!.name)}`;
    case 'time_corrections':
      return `time of ${JSON.stringify(JSON.parse(row.upload).name)}`;
  }
}

/** Says what an entry sets its subject to. */
export function describeValue({ row, value }: Entry, rules: GradingRules): string {
  if (value === null) return row.table === 'time_corrections' ? "the upload's own time" : 'removed';
  switch (row.table) {
    case 'overrides':
      return describePoints(row, rules);
    case 'decisions':
      if (row.about === 'attempt') return `attempt ${row.value}`;
      return row.value ? 'excused' : 'not excused';
    case 'marks':
      return row.marked ? 'marked' : 'not marked';
    case 'additions':
      return `submitted ${formatDateTime(parseWork(row)!.submittedMs, rules)}`;
    case 'time_corrections':
      return formatDateTime(row.submitted_ms!, rules);
    default:
      return JSON.stringify(row.text);
  }
}

function describePoints(
  { exercise, part, points, reason }: AdjustmentRow<'overrides'>,
  rules: GradingRules,
): string {
  const column = rules.exercises.find(({ id }) => id === exercise);
  const shown = part && column ? scalePoints(points!, column.points) : points;
  return `${shown}${part === null ? ' with no late penalty' : ''}, ${JSON.stringify(reason)}`;
}
