import { gzipSync } from 'node:zlib';
import { type EntryKind, getFileKind } from '../../../uploads/unpacking/entry.ts';
import { type Feedback, formatFeedbackMarkdown } from '../../pages/feedback.ts';
import { renderFeedbackPage } from '../../pages/feedback-page.ts';
import {
  type Delivery,
  type DeliveryPlan,
  obstacles,
  type PlannerInput,
  sendByMailFix,
} from './delivery-plan.ts';
import { findMailboxes, type Mailbox } from './find-mailboxes.ts';
import { type ArchiveFile, packTar, packZip } from './pack.ts';

interface FeedbackFormat {
  readonly extension: string;
  render(feedback: Feedback): Promise<string | Buffer>;
}

const toPageFiles = (feedback: Feedback): ArchiveFile[] => [
  ['feedback.html', renderFeedbackPage(feedback)],
];

/**
 * Canvas shows feedback under the name of the student's own file, so it must have the same file
 * type or it won't open.
 */
const formatsByKind: Partial<Record<EntryKind, FeedbackFormat>> = {
  zip: { extension: 'zip', render: (feedback) => packZip(toPageFiles(feedback)) },
  tar: { extension: 'tar', render: (feedback) => packTar(toPageFiles(feedback)) },
  'tar.gz': {
    extension: 'tar.gz',
    render: async (feedback) => gzipSync(await packTar(toPageFiles(feedback))),
  },
  typescript: {
    extension: 'ts',
    render: async (feedback) => formatFeedbackMarkdown(feedback).replace(/^(?=.)/gm, '// '),
  },
};

const noFile = {
  reason:
    'Canvas only accepts feedback for an archive or TypeScript file that they uploaded there, and the download has none',
  fix: sendByMailFix,
};

/** Plans the feedback archive for Canvas's "Re-Upload Submissions". */
export function planCanvasFeedback({ rows, entryNames }: PlannerInput): DeliveryPlan {
  const { mailboxes, misnamed } = findMailboxes('Canvas', rows, entryNames);
  return {
    deliveries: mailboxes.flatMap(createDelivery),
    getObstacle: (row) => (misnamed.includes(row) ? obstacles.misnamed : noFile),
  };
}

/**
 * Names a feedback file the way Canvas parses it. Canvas splits the name at underscores, and the
 * first two numbers are the user and a file in their current submission. In a name that starts with
 * `anon`, the anonymous id and the file come next.
 * Upstream: app/models/abstract_assignment.rb in instructure/canvas-lms.
 */
function createDelivery({ account, uploads, recipients }: Mailbox): Delivery[] {
  const [newest] = uploads
    .flatMap(({ file, serial }) => {
      const format = formatsByKind[getFileKind(file ?? '')];
      return format && serial !== undefined ? [{ format, serial }] : [];
    })
    .sort((a, b) => b.serial - a.serial);
  if (!newest) return [];
  const { format, serial } = newest;
  const render = async (feedback: Feedback): Promise<ArchiveFile> => {
    const letters = feedback.row.learner.name.match(/\p{L}/gu) ?? [];
    const prefix = account.startsWith('anon_') ? '' : `for-${letters.slice(0, 40).join('')}_`;
    return [
      `${prefix}${account}_${serial}_feedback.${format.extension}`,
      await format.render(feedback),
    ];
  };
  return [{ recipients, render }];
}
