// Converts between adjustments and the rows of their tables. Most fields are columns as they are.
import * as v from 'valibot';
import { resolveGroup } from '../../exercises/index.ts';
import { ExtensionSchema } from '../inputs/assignment/late-policy.ts';
import { listOf, parseStored } from '../inputs/common/stored-json.ts';
import { UploadIdSchema } from '../uploads/times/upload-record.ts';
import {
  AddedWorkSchema,
  type Adjustment,
  type AdjustmentTable,
  teamTables,
} from './adjustments.ts';
import type { Row } from './database.ts';

/**
 * The `part` column's value for a whole-exercise override that the late penalty applies to. Null
 * there means the points are final.
 */
const wholeBeforeLateness = '';

/** The tables still have these, because a migration only adds columns. */
const retiredColumns = ['team', 'members', 'entries'];

const strings = listOf(v.string());

export function toAdjustmentRow(adjustment: Adjustment): Row {
  const { table: _table, atMs, author = null, ...columns } = toColumns(adjustment);
  if (!teamTables.some((table) => table === adjustment.table))
    return { ...columns, at_ms: atMs, author };
  const { uploadId = null, replaces, ...fields } = columns;
  const replaced = toJson(replaces);
  return { ...fields, at_ms: atMs, author, upload_id: uploadId, replaces: replaced };
}

function toJson(value: unknown): string | null {
  return value ? JSON.stringify(value) : null;
}

function toColumns(adjustment: Adjustment): Row {
  switch (adjustment.table) {
    case 'overrides': {
      const { group, beforeLateness, worth = null, percent = null, ...rest } = adjustment;
      const part = group ?? (beforeLateness ? wholeBeforeLateness : null);
      return {
        ...rest,
        part,
        worth,
        percent,
        upload: toJson(rest.upload),
        seen: toJson(rest.seen),
      };
    }
    case 'marks':
      return { ...adjustment, marked: Number(adjustment.marked) };
    case 'extensions':
      return {
        ...adjustment,
        extension: adjustment.extension && JSON.stringify(adjustment.extension),
      };
    case 'additions': {
      const { work, ...rest } = adjustment;
      return { ...rest, upload: JSON.stringify(work) };
    }
    case 'time_corrections': {
      const { upload, submittedMs, ...rest } = adjustment;
      return { ...rest, upload: JSON.stringify(upload), submitted_ms: submittedMs };
    }
    default:
      return { ...adjustment };
  }
}

/** Returns the fields of the adjustment in a row. Throws ClassInputError if its JSON is invalid. */
export function parseAdjustmentRow(table: AdjustmentTable, stored: Row): Row {
  const { rowid: _rowid, at_ms: atMs, upload_id: uploadId, replaces, ...columns } = stored;
  const row: Row = { ...columns, atMs };
  for (const column of retiredColumns) delete row[column];
  if (uploadId) row.uploadId = uploadId;
  if (replaces) row.replaces = parseStored(strings, replaces, table);
  switch (table) {
    case 'overrides': {
      const { part, upload, seen, ...rest } = row;
      if (seen) rest.seen = parseStored(strings, seen, 'manual points');
      if (upload) rest.upload = parseStored(UploadIdSchema, upload, 'manual points');
      if (part === wholeBeforeLateness) return { ...rest, group: null, beforeLateness: true };
      return { ...rest, group: part && resolveGroup(row.exercise as string, part as string) };
    }
    case 'marks':
      return { ...row, marked: Boolean(row.marked) };
    case 'extensions':
      return { ...row, extension: parseStored(v.nullable(ExtensionSchema), row.extension, table) };
    case 'additions': {
      const { upload, ...rest } = row;
      return { ...rest, work: parseStored(v.nullable(AddedWorkSchema), upload, 'added work') };
    }
    case 'time_corrections': {
      const { upload, submitted_ms: submittedMs, ...rest } = row;
      return {
        ...rest,
        submittedMs,
        upload: parseStored(UploadIdSchema, upload, 'corrected times'),
      };
    }
    default:
      return row;
  }
}
