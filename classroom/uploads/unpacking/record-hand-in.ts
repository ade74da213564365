import { decodeText } from '../../../text/index.ts';
import { parseDateTime } from '../../inputs/assignment/parse-date-time.ts';
import { parseGoalReport } from './goal-report.ts';
import { intakeLimits } from './intake-limits.ts';
import type { Inventory } from './inventory.ts';
import { parseRecordedScores } from './recorded-scores.ts';
import {
  findCreatedText,
  handInFileName,
  hasRememberedSignature,
  parseAssignmentTitle,
  parseSignature,
} from './signature.ts';
import type { SourcedTime } from './sourced-time.ts';

/** Adds what a `hand-in.txt` says to its submission's inventory. */
export function recordHandIn(
  inventory: Inventory,
  path: string,
  content: Buffer,
  time: SourcedTime | null,
): void {
  const { goalReports, scoresByFolder, titlesByFolder, handIns } = inventory;
  const from = parseSignature(content);
  if (from) recordSignature(inventory, from, hasRememberedSignature(content));
  const report = parseGoalReport(content.toString('latin1'));
  if (report && goalReports.length < intakeLimits.archives) goalReports.push({ ...report, from });
  const folder = path.slice(0, -handInFileName.length);
  if (scoresByFolder.size < intakeLimits.names)
    scoresByFolder.set(folder, parseRecordedScores(decodeText(content)));
  const title = parseAssignmentTitle(content);
  if (title && scoresByFolder.has(folder)) titlesByFolder.set(folder, title);
  try {
    handIns.set(path, parseDateTime(findCreatedText(content) ?? '', path));
  } catch {
    // The note is in another language, or its zone is ambiguous.
    if (time?.source === 'archive') handIns.set(path, time.ms);
  }
}

function recordSignature(inventory: Inventory, from: string, isRemembered: boolean): void {
  const { signatures, rememberedSignatures } = inventory;
  if (!isRemembered) rememberedSignatures.delete(from);
  if (signatures.has(from) || signatures.size >= intakeLimits.names) return;
  signatures.add(from);
  if (isRemembered) rememberedSignatures.add(from);
}
