import { type Markup, markup } from '../../../text/index.ts';
import type { SharedUpload } from '../../points/gradebook/class-marks.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import { renderInlineCode } from './question-item.ts';
import { renderTable } from './table.ts';

/** Renders who wrote each upload, for a class with teams. */
export function renderAuthorTable({ sharedUploads = [] }: Gradebook): Markup | null {
  if (sharedUploads.length === 0) return null;
  const body = sharedUploads.map(
    (upload) =>
      markup`<tr><td class="text">${upload.name}</td><td class="text">${upload.names.join(', ')}</td><td class="text">${describeDecision(upload)}</td></tr>`,
  );
  return markup`<h2 id="authors">Authors</h2>
<p>${renderInlineCode("To correct an upload's authors, run `class grade` with `--answer 'UPLOAD=STUDENT,STUDENT'` or `--answer 'UPLOAD=TEAM'`.")}</p>
${renderTable(['Upload', 'Authors', 'Decided by'], body)}`;
}

function describeDecision({ decidedBy, isDisputed }: SharedUpload): string {
  if (isDisputed || !decidedBy) return 'not decided yet';
  return decidedBy === 'answer' ? 'your answer' : 'who sent it, and any names on it';
}
