import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';

/** Creates the error for an archive that is damaged, or that no builder would produce. */
export function invalidArchiveError(reason: string, cause?: unknown): UsageError {
  return new UsageError(
    t("This image archive can't be loaded: {reason}", { reason }),
    t('Create it again with `docker save` or `podman save`, and check that it was copied in full.'),
    { cause },
  );
}
