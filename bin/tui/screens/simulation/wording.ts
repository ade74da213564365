import { msg, t } from '../../../../text/messages.ts';

/** The simulation screen's messages that have several forms or uses. */
export const messages = {
  runIsOver: msg('This run is over. Press ← to rewind, or s to start over.'),
  /** `hasReferenceParts` is whether any parts still use the reference solution. */
  learnerCode(parts: readonly string[], hasReferenceParts: boolean): string {
    if (parts.length === 0) return t('with::reference code');
    if (!hasReferenceParts) return t('with::your code');
    if (parts.length > 2) return t('with::{count} of your files', { count: parts.length });
    const [first = '', second] = parts.map((id) => id.split('/')[1]);
    return second
      ? t('with::your {first} and your {second}', { first, second })
      : t('with::your {files}', { files: first });
  },
  usesLearnerFiles: (parts: readonly string[]) =>
    parts.length === 1
      ? t('Running your {file}. Press w to use other code.', { file: parts[0]! })
      : t('The simulation uses {count} of your files. Press w to use other code.', {
          count: parts.length,
        }),
  moment: (position: number, last: number) =>
    position === last
      ? t('moment {position}', { position })
      : t('moment {position} of {last}, rewound', { position, last }),
} as const;
