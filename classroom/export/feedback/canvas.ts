import { gzipSync } from 'node:zlib';
import { type EntryKind, kindOfFile } from '../../intake/entry.ts';
import { type Feedback, formatFeedbackMarkdown } from '../../pages/feedback.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import { type Packed, packTar, packZip } from './pack.ts';
import { byMail, type Delivery, obstacles, type Plan, type RoutedClass } from './route.ts';
import { findMailboxes, type Mailbox } from './uploads.ts';

interface Form {
  readonly ending: string;
  make(feedback: Feedback): Promise<string | Buffer>;
}

const page = (feedback: Feedback): Packed[] => [['feedback.html', renderFeedbackPage(feedback)]];

/** Canvas shows the feedback under the name of the learner's own file, so it must be of that file's kind, or it would not open. */
const forms: Partial<Record<EntryKind, Form>> = {
  zip: { ending: 'zip', make: (feedback) => packZip(page(feedback)) },
  tar: { ending: 'tar', make: (feedback) => packTar(page(feedback)) },
  'tar.gz': { ending: 'tar.gz', make: async (feedback) => gzipSync(await packTar(page(feedback))) },
  typescript: {
    ending: 'ts',
    make: async (feedback) => formatFeedbackMarkdown(feedback).replace(/^(?=.)/gm, '// '),
  },
};

const noFile = {
  why: 'Canvas only accepts feedback for an archive or TypeScript file that they uploaded there, and the download has none',
  remedy: byMail,
};

/** Canvas, "Re-Upload Submissions". */
export function routeCanvas({ rows, entries }: RoutedClass): Plan {
  const { boxes, misnamed } = findMailboxes('Canvas', rows, entries);
  return {
    deliveries: boxes.flatMap(deliver),
    obstacle: (row) => (misnamed.includes(row) ? obstacles.misnamed : noFile),
  };
}

/**
 * app/models/abstract_assignment.rb of instructure/canvas-lms cuts a name at its underscores. The first two numbers are the user and
 * a file of their present submission; a name that begins with `anon` has the anonymous id and the file behind that.
 */
function deliver({ account, uploads, readers }: Mailbox): Delivery[] {
  const [newest] = uploads
    .flatMap(({ file, serial }) => {
      const form = forms[kindOfFile(file ?? '')];
      return form && serial !== undefined ? [{ form, serial }] : [];
    })
    .sort((a, b) => b.serial - a.serial);
  if (!newest) return [];
  const { form, serial } = newest;
  const make = async (feedback: Feedback): Promise<Packed> => {
    const letters = feedback.row.learner.name.match(/\p{L}/gu) ?? [];
    const who = account.startsWith('anon_') ? '' : `for-${letters.slice(0, 40).join('')}_`;
    return [`${who}${account}_${serial}_feedback.${form.ending}`, await form.make(feedback)];
  };
  return [{ readers, make }];
}
