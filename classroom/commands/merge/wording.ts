import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { formatShownPoints, isFinal } from '../../points/gradebook/overrides.ts';
import type { Entry } from './read-entries.ts';

/** Names what an entry sets for its student, such as `points for etcd/lease`. */
export function describeSubject({ row, takenBack, line }: Entry): string {
  switch (row.table) {
    case 'overrides':
      return `points for ${row.group ? `"${row.group}" in ` : ''}${row.exercise}`;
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
      return `added work ${JSON.stringify((takenBack ?? row).work!.name)}`;
    case 'time_corrections':
      return `time of ${JSON.stringify(row.upload.name)}`;
  }
}

/** Says what an entry sets its subject to. */
export function describeValue({ row, value }: Entry, rules: GradingRules): string {
  if (value === null) return row.table === 'time_corrections' ? "the upload's own time" : 'removed';
  switch (row.table) {
    case 'overrides':
      return `${formatShownPoints(row, rules)}${isFinal(row) ? ' with no late penalty' : ''}, ${JSON.stringify(row.reason)}`;
    case 'decisions':
      if (row.about === 'attempt') return `attempt ${row.value}`;
      return row.value ? 'excused' : 'not excused';
    case 'marks':
      return row.marked ? 'marked' : 'not marked';
    case 'additions':
      return `submitted ${formatDateTime(row.work!.submittedMs, rules)}`;
    case 'time_corrections':
      return formatDateTime(row.submittedMs!, rules);
    default:
      return JSON.stringify(row.text);
  }
}
