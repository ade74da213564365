import type { Page } from '../../text/page.ts';

/** The state of the help overlay, which lists the current screen's keys. */
export interface HelpState {
  readonly kind: 'help';
  /** The first visible line. */
  readonly top: number;
  readonly page: Page;
}
